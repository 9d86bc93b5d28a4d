/** Runs inside the namespace of `distant-server.long.test.ts`, and prints what each kind of client achieves. */
import { createServer } from "node:http";
import { generateKeyPair } from "@libp2p/crypto/keys";
import { request, tunnel } from "../../../system/http-client/index.ts";
import { directSteps } from "../../../src/node/network/dialer.ts";
import { createHost } from "../../../src/node/network/host.ts";
import { listenWebSocket } from "../../../src/node/network/websocket.ts";

async function started(listen) {
  const host = await createHost({ privateKey: await generateKeyPair("Ed25519"), listen, topic: "test" });
  await host.start();
  return host;
}

const [server, client] = [await started(["/ip4/192.0.2.1/tcp/9000"]), await started([])];
const websockets = await listenWebSocket(server, { host: "192.0.2.1", port: 9_001 });
const web = createServer((_, response) => response.end()).listen(8_000, "192.0.2.1");
web.on("connect", (_, socket) => socket.end("HTTP/1.1 200 OK\r\n\r\n"));

const outcome = (work) => work.then(() => "ok").catch(({ code, message }) => code ?? message);
const get = (url, ms = 30_000) =>
  outcome(request(url, { signal: AbortSignal.timeout(ms) }).then((got) => got.resume()));
const { upgrader } = client.services.components();
const dial = (address) =>
  outcome(directSteps(client, undefined, [address])[0].dial({ signal: AbortSignal.timeout(30_000), upgrader }));
const reach = async (name) => ({
  http: await get(`http://${name}:8000`),
  proxy: await outcome(
    tunnel(new URL(`http://${name}:8000`), "a.test:1", AbortSignal.timeout(30_000)).then((socket) => socket.resume()),
  ),
  tcp: await dial(`/dns/${name}/tcp/9000`),
  websocket: await dial(`/dns/${name}/tcp/9001/ws`),
});

const [far, half, closed, silent] = await Promise.all([
  reach("far.test"),
  reach("half.test"),
  get("http://far.test:1"),
  get("http://silent.test:8000", 500),
]);
console.log(JSON.stringify({ far, half, closed, silent }));
web.close();
await websockets.close();
await Promise.all([client.stop(), server.stop()]);
