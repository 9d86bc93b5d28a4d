/**
 * Tells a contest where another program has the port for itself, then where it has let go: prints how often it said why
 * it cannot.
 */
import { createSocket } from "node:dgram";
import { setTimeout as delay } from "node:timers/promises";
import { MDNS_PORT } from "../../src/node/nearby/records.ts";
import { MdnsResponder } from "../../src/node/nearby/responder.ts";

const EVERY_MS = 20;

const other = createSocket("udp4");
await new Promise<void>((resolve) => other.bind({ port: MDNS_PORT, address: "0.0.0.0", exclusive: true }, resolve));
const faults: string[] = [];
const telling = new MdnsResponder({
  listen: ["/ip4/0.0.0.0/tcp/4000"],
  contest: () => undefined,
  onFault: ({ message }) => faults.push(message),
  everyMs: EVERY_MS,
});
await delay(20 * EVERY_MS);
const taken = faults.length;
other.close();
await delay(10 * EVERY_MS);
const free = faults.length - taken;
telling.close();
console.log(JSON.stringify({ taken, free }));
