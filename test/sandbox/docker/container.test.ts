/** A container through the engine's API. A mock server replaces the engine, and its runner echoes what it receives. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, type Socket } from "node:net";
import { test, type TestContext } from "node:test";
import Docker from "dockerode";
import { Container } from "../../../sandbox/docker/container.ts";
import { Pool } from "../../../sandbox/docker/pool.ts";
import { eventually } from "../../support/eventually.ts";
import { freePort } from "../../support/ports.ts";

/** Frames of an attached stream, of a few bytes each. */
function framed(said: Buffer, bytes: number): Buffer {
  const frames: Buffer[] = [];
  for (let at = 0; at < said.length; at += bytes) {
    const piece = said.subarray(at, at + bytes);
    const head = Buffer.alloc(8);
    head[0] = 1;
    head.writeUInt32BE(piece.length, 4);
    frames.push(head, piece);
  }
  return Buffer.concat(frames);
}

/** The path suffixes of the requests that it refuses, and of those that it never answers. */
interface Faults {
  fails?: string;
  silent?: string;
}

async function engine(
  t: TestContext,
  faults: Faults = {},
): Promise<{ readonly docker: Docker; readonly attached: Socket[] }> {
  const attached: Socket[] = [];
  const server = createServer((request, response) => {
    const isAbout = (end: string | undefined): boolean =>
      end !== undefined && request.url?.split("?", 1)[0]?.endsWith(end) === true;
    if (isAbout(faults.silent)) return;
    if (request.method === "DELETE" || isAbout(faults.fails)) return void response.writeHead(500).end("{}");
    const isCreated = request.url?.includes("/create") === true;
    response.writeHead(isCreated ? 201 : 204, { "content-type": "application/json" });
    response.end(isCreated ? JSON.stringify({ Id: "c1" }) : undefined);
  });
  server.on("upgrade", (request, stream, body) => {
    const socket = stream as Socket;
    attached.push(socket);
    if (faults.fails === "/attach")
      return void socket
        .resume()
        .on("end", () => socket.end())
        .write("HTTP/1.1 409 Conflict\r\nContent-Length: 2\r\n\r\n{}");
    socket.write("HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n");
    // Podman passes a body on to the container.
    if (request.headers["content-length"] !== "0") socket.write(framed(Buffer.concat([body, Buffer.from("body")]), 4));
    socket.on("data", (said: Buffer) => faults.silent ?? socket.write(framed(said, 4))).on("error", () => undefined);
    socket.on("end", () => socket.end());
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    for (const socket of attached) socket.destroy();
    server.close();
  });
  return { docker: new Docker({ host: "127.0.0.1", port: (server.address() as AddressInfo).port }), attached };
}

test("docker: a container's replies in thousands of frames are whole; its connection ends with it, whatever the engine says", async (t) => {
  const { docker, attached } = await engine(t);
  const container = await Container.start(docker, { image: "none", memoryMiB: 16 });
  const parts = ["run", "x".repeat(40_000), "end"];
  for (let round = 0; round < 2; round += 1) assert.deepEqual((await container.ask(parts)).map(String), parts);
  await container.remove();
  await eventually("the connection has ended", () => attached.every(({ destroyed }) => destroyed));
  await assert.rejects(container.ask(parts), { code: "DIKAST_SANDBOX_RUNNER" });
});

test("docker: a container that does not start leaves no connection behind", async (t) => {
  for (const [fails, statusCode] of [
    ["/start", 500],
    ["/attach", 409],
  ]) {
    const { docker, attached } = await engine(t, { fails });
    await assert.rejects(Container.start(docker, { image: "none", memoryMiB: 16 }), { statusCode });
    await eventually("the connection has ended", () => attached.length === 1 && attached[0]?.destroyed === true);
  }
});

test("docker: a container that is refused its memory, or dies while it waits, is removed", async (t) => {
  const options = { image: "none", memoryMiB: 16 };
  const refusing = await engine(t, { fails: "/update" });
  await assert.rejects(new Pool(refusing.docker, options, 0).take(16), { statusCode: 500 });
  await eventually("its connection has ended", () => refusing.attached[0]?.destroyed === true);
  const { docker, attached } = await engine(t);
  const pool = new Pool(docker, options, 1);
  pool.fill();
  await eventually("one waits", () => attached.length === 1);
  const first = await pool.take(16);
  await eventually("the next one waits", () => attached.length === 2);
  attached[1]?.destroy();
  await eventually("it is replaced", async () => {
    const next = await pool.take(16);
    return next !== first && next.usable;
  });
  await pool.close();
  await eventually("no connection is left", () => attached.every(({ destroyed }) => destroyed));
});

test("docker: an engine that stalls at any moment: an error after the timeout, and no connection is left", async (t) => {
  const options = { image: "none", memoryMiB: 16 };
  for (const silent of ["/create", "/start"]) {
    const { docker, attached } = await engine(t, { silent });
    await assert.rejects(Container.start(docker, { ...options, timeoutMs: 200 }), { code: "DIKAST_SANDBOX_SILENT" });
    await eventually("no connection is left", () => attached.every(({ destroyed }) => destroyed));
  }
  // It stalls while a program runs.
  const { docker, attached } = await engine(t, { silent: "/json" });
  const container = await Container.start(docker, options);
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  const asking = container.ask(["run"]);
  for (const _wait of ["the interval of the check", "its timeout"]) t.mock.timers.tick(30_000);
  t.mock.timers.reset();
  await assert.rejects(asking, { code: "DIKAST_SANDBOX_RUNNER", message: /has not answered for 30 s/ });
  assert.equal(container.usable, false);
  await container.remove();
  await eventually("no connection is left", () => attached.every(({ destroyed }) => destroyed));
});

test("docker: an engine that restarts: the next container waits for it", async (t) => {
  const { docker } = await engine(t);
  const port = await freePort();
  const modem = docker.modem as unknown as { port: number };
  const back = modem.port;
  modem.port = port;
  const pool = new Pool(docker, { image: "none", memoryMiB: 16 }, 0);
  const taken = pool.take(16);
  let isTaken = false;
  taken.then(
    () => (isTaken = true),
    () => (isTaken = true),
  );
  await assert.rejects(docker.ping(), { code: "ECONNREFUSED" });
  assert.equal(isTaken, false);
  modem.port = back;
  assert.equal((await taken).usable, true);
  await pool.close();
});
