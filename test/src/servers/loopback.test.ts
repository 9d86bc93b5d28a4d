/** Linux never lets two programs share a port. `reusePort` makes it behave as macOS and Windows do. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { Server } from "node:net";
import { test } from "node:test";
import { GuestServers } from "../../../src/servers/guests/index.ts";
import { HttpServer } from "../../../src/servers/http/server.ts";
import { freePort } from "../../support/ports.ts";

const client = { files: async () => ({ directory: "", script: "main.js", imports: [], styles: [], files: [] }) };

const handle = async (_, __, response) => void response.end("dikast");

/** A listener may share its port with one on another address. Returns the open listeners by address and port. */
function allowSharedPorts(t) {
  const listeners = new Map();
  const listen = Reflect.get(Server.prototype, "listen");
  t.mock.method(Server.prototype, "listen", function (...given) {
    const options = typeof given[0] === "object" ? given[0] : { port: given[0], host: given[1] };
    const place = `${options.host}:${options.port}`;
    const reusePort = process.platform === "linux" && !listeners.has(place);
    this.once("listening", () =>
      listeners.set(
        place,
        this.once("close", () => listeners.delete(place)),
      ),
    );
    return listen.call(this, { ...options, reusePort }, ...given.filter((part) => typeof part === "function"));
  });
  return listeners;
}

test("ports: another program answers on 127.0.0.1: the guests' server takes the next port, or fails", async (t) => {
  const [taken, next] = [await freePort(), await freePort()];
  allowSharedPorts(t);
  const other = createServer((_, response) => response.end("private"));
  await once(other.listen(taken, "127.0.0.1"), "listening");
  t.after(() => other.close().closeAllConnections());

  const contest = { service: { contest: "c".repeat(64), addresses: [], others: () => [] }, token: null };
  for (const address of [undefined, "0.0.0.0"]) {
    const attach = async (ports) => await new GuestServers().attach(contest, { address, client }, ports);
    await assert.rejects(attach([taken]), { code: "EADDRINUSE" });
    const attachment = await attach([taken, next]);
    await attachment.detach();
    assert.equal(attachment.port, next);
  }
});

test("ports: a server listens on all addresses: no later program gets 127.0.0.1 until it closes", async (t) => {
  const port = await freePort();
  const listeners = allowSharedPorts(t);
  const limits = { connections: 10, headersMs: 60_000, requestMs: 60_000 };
  const server = new HttpServer({ address: "0.0.0.0", port, limits, handle });
  await server.listen();
  try {
    const later = createServer().listen(port, "127.0.0.1").unref();
    await assert.rejects(once(later, "listening"), { code: "EADDRINUSE" });
    assert.equal(await (await fetch(`http://127.0.0.1:${port}/`)).text(), "dikast");
  } finally {
    await server.close();
  }
  assert.deepEqual([...listeners.keys()], []);
});
