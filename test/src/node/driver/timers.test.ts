import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { test } from "node:test";
import type { Instant, TimerKey } from "../../../../protocol/model/index.ts";
import { Timers } from "../../../../src/node/driver/timers.ts";

const now = (): Instant => Date.now() as Instant;
const SILENT = "leader-silent" as TimerKey;
const WORK = "work" as TimerKey;

/** As a node that judges, or a laptop that was closed. */
function stall(ms: number): void {
  for (const end = performance.now() + ms; performance.now() < end; );
}

test("timers: after the process stalled: messages that arrived meanwhile come first, and can cancel a timer", async (t) => {
  const server = createServer((socket) => void socket.write("heartbeat"));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const happened: string[] = [];
  const worked = Promise.withResolvers<void>();
  const timers = new Timers(now, (timer) => {
    happened.push(timer);
    if (timer === WORK) worked.resolve();
  });
  const leader = connect((server.address() as AddressInfo).port, "127.0.0.1");
  t.after(() => {
    leader.destroy();
    server.close();
  });
  leader.once("data", (said) => {
    happened.push(String(said));
    timers.clear(SILENT);
  });
  await once(leader, "connect");
  timers.set(SILENT, (now() + 10) as Instant);
  timers.set(WORK, (now() + 10) as Instant);
  // The server's message is in flight once it has had its turn.
  await new Promise((resolve) => setImmediate(resolve));
  stall(100);
  await worked.promise;
  assert.deepEqual(happened, ["heartbeat", WORK]);
});
