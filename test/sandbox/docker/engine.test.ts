/** What the Docker sandbox does about engines and their streams, without an engine. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { fc } from "../../support/properties.ts";
import { connectEngine, isOrphan, ownerLabel } from "../../../sandbox/docker/engine-client.ts";
import { encodeMessage, MessageReader, OutputReader } from "../../../sandbox/docker/messages.ts";
import { SandboxError } from "../../../sandbox/sandbox.ts";

test("docker: a message in any pieces: the parts that were sent", () => {
  const cuts = fc.array(fc.nat(60), { maxLength: 12 });
  fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 40 }), { maxLength: 6 }), cuts, (parts, lengths) => {
      const reader = new MessageReader(10_000);
      for (let round = 0; round < 2; round += 1) {
        let rest = Buffer.from(encodeMessage(parts));
        let read: readonly Buffer[] | undefined;
        for (const length of [...lengths, rest.length]) {
          if (read !== undefined) break;
          read = reader.add(rest.subarray(0, length));
          rest = rest.subarray(length);
        }
        assert.deepEqual(
          read?.map((part) => [...part]),
          parts.map((part) => [...part]),
        );
      }
    }),
    { seed: 1 },
  );
});

test("docker: a large output in small pieces: each byte is copied once, not with every piece", () => {
  const all = Buffer.from(encodeMessage(["exited", 0, Buffer.alloc(4 * 2 ** 20)]));
  const reader = new MessageReader(2 ** 30);
  const copied = Buffer.concat.bind(Buffer);
  let bytes = 0;
  Buffer.concat = (list, length) => {
    const made = copied(list, length);
    bytes += made.length;
    return made;
  };
  try {
    let read: readonly Buffer[] | undefined;
    for (let at = 0; at < all.length; at += 32_768) read = reader.add(all.subarray(at, at + 32_768));
    assert.equal(read?.[2]?.length, 4 * 2 ** 20);
  } finally {
    Buffer.concat = copied;
  }
  assert.ok(bytes < 1.1 * all.length, `${bytes} bytes were copied for ${all.length}`);
});

/** As an engine frames what a container says. */
function frame(output: number, text: string): Buffer {
  const head = Buffer.alloc(8);
  head[0] = output;
  head.writeUInt32BE(text.length, 4);
  return Buffer.concat([head, Buffer.from(text)]);
}

test("docker: thousands of small frames in one piece, and frames in any pieces: each output is whole", () => {
  const stream = Buffer.concat(
    Array.from({ length: 20_000 }, (_, index) => frame(1 + (index % 2), `${index % 20 < 2 ? "" : index},`)),
  );
  const heard = (pieceBytes: number): Readonly<Record<string, string>> => {
    const said: Record<string, string> = { stdout: "", stderr: "" };
    const reader = new OutputReader((from, piece) => (said[from] += piece.toString()));
    for (let at = 0; at < stream.length; at += pieceBytes) reader.add(stream.subarray(at, at + pieceBytes));
    return said;
  };
  const whole = heard(stream.length);
  assert.match(whole["stdout"] ?? "", /^,2,4,6,.*,19998,$/);
  assert.deepEqual(heard(7), whole);
  assert.throws(() => new OutputReader(() => undefined).add(Buffer.from("plain text of a terminal")), /attached/);
});

test("docker: an engine that accepts and never answers: a sentence after seconds", async (context) => {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => void sockets.add(socket.resume().on("error", () => undefined)));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const before = process.env["DOCKER_HOST"];
  process.env["DOCKER_HOST"] = `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
  context.after(() => {
    if (before === undefined) delete process.env["DOCKER_HOST"];
    else process.env["DOCKER_HOST"] = before;
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const refused = assert.rejects(connectEngine(), {
    code: "DIKAST_SANDBOX_NO_ENGINE",
    message: `no Docker engine answers at ${process.env["DOCKER_HOST"]}: start one, or set DOCKER_HOST, or use --sandbox wasm, which needs no engine`,
    cause: new SandboxError("DIKAST_SANDBOX_SILENT", "the container engine has not answered for 10 s"),
  });
  await once(server, "connection");
  context.mock.timers.tick(10_000);
  context.mock.timers.reset();
  await refused;
  await eventually("no connection is left", () => [...sockets].every(({ destroyed }) => destroyed));
});

test("docker: containers on a shared engine: only those of dead processes of this machine are orphans", () => {
  const dead = 2 ** 22 + 1;
  assert.equal(isOrphan(ownerLabel(dead)), true);
  assert.equal(isOrphan(ownerLabel()), false);
  assert.equal(isOrphan(`0123456789abcdef/${dead}`), false);
  // As 85cd43f labelled them: whose they are is not known.
  assert.equal(isOrphan(`${dead}`), false);
});
