/** What the product expects of `node:net` and `fetch`; run on Node's own and on those of a world. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { connect, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { isPipe, socketIn } from "../../system/platform/index.ts";
import { temporaryDirectory } from "../support/directories.ts";

const LOOPBACK = "127.0.0.1";

async function portOf(t, server) {
  await once(server.listen(0, LOOPBACK), "listening");
  t.after(() => server.close().closeAllConnections?.());
  return server.address().port;
}

async function answer(request, response) {
  const body = await text(request);
  if (request.url === "/moved") response.writeHead(307, { location: "/" }).end();
  else if (request.url === "/stream") response.write("first");
  else if (request.url === "/broken") response.destroy();
  else response.writeHead(201, { "content-encoding": "gzip" }).end(gzipSync(body));
}

export function systemCompliance(name) {
  test(`sockets ${name}: bytes arrive in order, and each direction ends on its own`, async (t) => {
    const server = createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket));
    const port = await portOf(t, server);
    const socket = connect(port, LOOPBACK);
    socket.write("one ");
    await once(socket, "connect");
    assert.deepEqual([socket.remoteAddress, socket.remotePort], [LOOPBACK, port]);
    assert.equal(await text(socket.end("two")), "one two");
  });

  test(`sockets ${name}: a port has one listener, which closes after its last connection`, async (t) => {
    const server = createServer((socket) => socket.resume());
    const port = await portOf(t, server);
    await assert.rejects(once(createServer().listen(port, LOOPBACK), "listening"), { code: "EADDRINUSE" });
    const socket = connect(port, LOOPBACK);
    await once(server, "connection");
    const closed = once(server.close(), "close").then(() => socket.destroyed);
    await assert.rejects(once(connect(port, LOOPBACK), "connect"), { code: "ECONNREFUSED" });
    await once(socket.setTimeout(5), "timeout");
    socket.destroy();
    assert.equal(await closed, true);
  });

  test(`sockets ${name}: a local socket has a file for as long as it listens`, async (t) => {
    const address = socketIn(await temporaryDirectory(t), "a.sock");
    const server = createServer((socket) => socket.end("hello"));
    await once(server.listen(address), "listening");
    assert.ok(isPipe(address) || existsSync(address));
    assert.equal(await text(connect(address)), "hello");
    await once(server.close(), "close");
    await assert.rejects(once(connect(address), "connect"), { code: "ENOENT" });
  });

  test(`fetch ${name}: bodies, compression, redirects, failures and aborted streams`, async (t) => {
    const server = createHttpServer((request, response) => void answer(request, response));
    const origin = `http://${LOOPBACK}:${await portOf(t, server)}`;
    const echoed = await fetch(`${origin}/moved`, { method: "POST", body: new TextEncoder().encode("sent") });
    assert.deepEqual([echoed.status, await echoed.text()], [201, "sent"]);
    assert.equal((await fetch(`${origin}/moved`, { redirect: "manual" })).headers.get("location"), "/");
    await assert.rejects(fetch(`${origin}/broken`), TypeError);

    const stop = new AbortController();
    const reader = (await fetch(`${origin}/stream`, { signal: stop.signal })).body.getReader();
    assert.equal(new TextDecoder().decode((await reader.read()).value), "first");
    stop.abort();
    await assert.rejects(reader.read(), { name: "AbortError" });
  });
}
