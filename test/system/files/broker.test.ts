/** Reading files for a confined process. Both ends run here, and a buffer stands in for the socket between them. */
import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { Duplex } from "node:stream";
import { test } from "node:test";
import { setEnvironmentData } from "node:worker_threads";
import { BROKER_VARIABLE, readPart, serveFiles } from "../../../system/files/index.ts";
import { writeFolder } from "../../support/folders.ts";

const [KIB, MIB] = [2 ** 10, 2 ** 20];

function requestOf(value) {
  const request = Buffer.from(`    ${typeof value === "string" ? value : JSON.stringify(value)}`);
  request.writeUInt32LE(request.length - 4);
  return request;
}

function replyOf(sizeBytes, content) {
  const head = Buffer.alloc(12);
  head.writeDoubleLE(sizeBytes);
  head.writeUInt32LE(content.length, 8);
  return Buffer.concat([head, Buffer.from(content)]);
}

/** Returns a function that sends pieces to a parent, and resolves with its reply or with "closed". */
function parent(mayRead = () => true) {
  let next;
  const socket = new Duplex({
    read() {},
    writev(parts, done) {
      next.resolve(Buffer.concat(parts.map(({ chunk }) => chunk)));
      done();
    },
  });
  serveFiles(
    socket.on("close", () => next.resolve("closed")),
    mayRead,
  );
  return (...pieces) => {
    next = Promise.withResolvers();
    for (const piece of pieces) socket.emit("data", piece);
    return next.promise;
  };
}

test("file broker: the parent answers with a file's size and the part that exists, or with an error's code", async () => {
  const large = Buffer.alloc(300 * KIB, "0123456");
  await using folder = await writeFolder({ small: "0123456789", large, secret: "x" });
  const at = (name) => path.join(folder.directory, name);
  const ask = parent((file) => file !== at("secret"));
  const request = requestOf(
    [
      ["small", 2, 3],
      ["small", 8, 5],
      ["small", 11, 1],
      ["secret", 0, 1],
      ["none", 0, 1],
      ["", 0, 1],
    ].map(([name, ...part]) => [at(name), ...part]),
  );
  const replies = [
    replyOf(10, "234"),
    replyOf(10, "89"),
    replyOf(10, ""),
    ...["EACCES", "ENOENT", "EISDIR"].map((code) => replyOf(-1, code)),
  ];
  assert.deepEqual(
    await ask(request.subarray(0, 3), request.subarray(3, -1), request.subarray(-1)),
    Buffer.concat(replies),
  );
  assert.ok(replyOf(large.length, large.subarray(1)).equals(await ask(requestOf([[at("large"), 1, 4 * MIB]]))));
  assert.deepEqual(readPart(at("small"), 7, 9), { sizeBytes: 10, bytes: new TextEncoder().encode("789") });
  assert.throws(() => readPart(at(""), 0, 1), { code: "EISDIR" });
});

const many = (count, length) => Array.from({ length: count }, () => ["a", 0, length]);
const padded = (bytes) => requestOf(JSON.stringify(many(1, 1)).padEnd(bytes - 4));

test("file broker: a request at each bound is answered", async () => {
  for (const request of [requestOf(many(32, 128 * KIB)), padded(16 * KIB), requestOf(many(1, 0))])
    assert.notEqual(await parent(() => false)(request), "closed");
});

for (const [what, ...pieces] of [
  ["is not JSON", requestOf("[")],
  ["is not a list", requestOf({})],
  [
    "names a file by a number",
    requestOf([
      ["a", 0, 1],
      [3, 0, 1],
    ]),
  ],
  ["has a negative position", requestOf([["a", -1, 1]])],
  ["has a fraction as its length", requestOf([["a", 0, 0.5]])],
  ["names too many files", requestOf(many(33, 1))],
  ["wants too many bytes", requestOf(many(2, 2 * MIB + 1))],
  ["is too long", padded(16 * KIB + 1)],
  ["comes before the last reply", requestOf(many(1, 1)), requestOf(many(1, 1))],
] as const) {
  test(`file broker: a request that ${what} closes the socket`, async () => {
    assert.equal(await parent(() => false)(...pieces), "closed");
  });
}

const DESCRIPTOR = 1_000_000;

const replyTo = (files, [name, at, length]) =>
  name in files ? replyOf(files[name].length, files[name].subarray(at, at + length)) : replyOf(-1, "ENOENT");

/** A second copy of the module, loaded as in a confined process. Its parent has these files and answers at once. */
async function confined(t, files) {
  process.env[BROKER_VARIABLE] = `${DESCRIPTOR}`;
  // The fragment makes it another module, and its extension lets loader hooks recognize it.
  const broker = await import(new URL("../../../system/files/broker.ts#confined.ts", import.meta.url).href);
  delete process.env[BROKER_VARIABLE];
  setEnvironmentData(BROKER_VARIABLE, undefined);
  const requests = [];
  let unread = Buffer.alloc(0);
  const { readSync, writeSync } = fs;
  t.mock.method(fs, "writeSync", (descriptor, bytes, ...rest) => {
    if (descriptor !== DESCRIPTOR) return writeSync(descriptor, bytes, ...rest);
    const parts = JSON.parse(bytes.subarray(4, 4 + bytes.readUInt32LE(0)));
    requests.push(parts.map((part) => part.join(" ")));
    unread = parts[0][0] === "silent" ? Buffer.alloc(3) : Buffer.concat(parts.map((part) => replyTo(files, part)));
    return bytes.length;
  });
  t.mock.method(fs, "readSync", (descriptor, bytes, offset, length, position) => {
    if (descriptor !== DESCRIPTOR || position !== null) return readSync(descriptor, bytes, offset, length, position);
    const count = unread.copy(bytes, offset, 0, Math.min(length, MIB));
    unread = unread.subarray(count);
    return count;
  });
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.reset();
    syncBuiltinESMExports();
  });
  return { ...broker, requests };
}

test("file broker: a confined process reads a large part in pieces, and gets errors as from the file system", async (t) => {
  const large = Buffer.alloc(4 * MIB + 10, "0123456");
  const child = await confined(t, { large });
  const { sizeBytes, bytes } = child.readPart("large", 1, 8 * MIB);
  assert.deepEqual([sizeBytes, large.subarray(1).equals(bytes)], [large.length, true]);
  assert.deepEqual(child.requests, [[`large 1 ${4 * MIB}`], [`large ${4 * MIB + 1} 9`]]);
  assert.throws(() => child.readPart("none", 0, 1), { code: "ENOENT", message: "ENOENT: cannot read none" });
  assert.throws(() => child.readPart("silent", 0, 1), /the evaluator has stopped/);
});

test("file broker: expected files come 32 at a time, and each small one is handed out once without a request", async (t) => {
  const names = Array.from({ length: 34 }, (_, number) => `${number}`);
  const child = await confined(t, {
    ...Object.fromEntries(names.map((name) => [name, Buffer.from(name)])),
    2: Buffer.alloc(32 * KIB + 1),
  });
  /** The length that was read, and the number of files in each request that it took. */
  const read = (name, at = 0, length = 32 * KIB) => [
    child.readPart(name, at, length).bytes.length,
    ...child.requests.splice(0).map((files) => files.length),
  ];
  child.expectFiles(names);
  assert.deepEqual(
    [read("0", 1), read("0", 0, 9), read("0"), read("31"), read("31")],
    [[0, 1], [1, 1], [1, 32], [2], [2, 1]],
  );
  assert.deepEqual(
    [read("2", 0, MIB), read("32"), read("3")],
    [
      [32 * KIB + 1, 1],
      [2, 2],
      [1, 31],
    ],
  );
  child.expectFiles([]);
  assert.deepEqual(read("4"), [1, 1]);
  child.expectFiles(["5", "x".repeat(16 * KIB)]);
  assert.deepEqual(read("5"), [1, 1]);
});
