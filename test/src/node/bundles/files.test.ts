/** Bundles on disk: complete, damaged and half fetched. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { codec, hashOf } from "../../../../protocol/model/index.ts";
import { BundleFiles, chunkLength, openIndex } from "../../../../src/node/bundles/index.ts";
import { BUNDLE_CHUNK_BYTES as CHUNK } from "../../../../src/node/network/limits.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

const UNKNOWN = "0".repeat(64);
const contentOf = (length) => Buffer.alloc(length, "0123456");
const chunkOf = (content, chunk) => content.subarray(chunk * CHUNK, (chunk + 1) * CHUNK);

async function stored(t, length) {
  const directory = path.join(await temporaryDirectory(t), "new", "bundles");
  const [files, content] = [new BundleFiles(directory), contentOf(length)];
  const id = await files.add([content.subarray(0, 3), content.subarray(3)]);
  const names = () =>
    readdirSync(directory)
      .map((name) => name.replace(id, ""))
      .sort();
  return { files, content, id, names };
}

for (const [size, length] of [
  ["small", 2 * CHUNK],
  ["large", 16 * CHUNK + 1],
] as const) {
  test(`bundle files: a ${size} bundle is read whole or in part, and a changed byte or a lost end is noticed`, async (t) => {
    const { files, content, id, names } = await stored(t, length);
    const read = (...part) => Array.fromAsync(files.chunks(id, ...part));
    const last = Math.ceil(length / CHUNK) - 1;
    assert.deepEqual(names(), [".bundle", ".index"]);
    assert.ok(Buffer.concat(await read()).equals(content));
    for (const [from, count] of [
      [0, 1],
      [1, 1],
      [last, 5],
    ])
      assert.deepEqual(
        (await read(from, count)).map((chunk) => chunkOf(content, from).equals(chunk)),
        [true],
      );
    assert.equal(await files.verify(id), true);
    writeFileSync(files.pathOf(id), "x", { flag: "r+" });
    assert.deepEqual([await files.isComplete(id), await files.verify(id)], [true, false]);
    truncateSync(files.pathOf(id), length - 1);
    assert.deepEqual(
      [await files.isComplete(id), await files.verify(id), await files.holding(id)],
      [false, false, undefined],
    );
    await files.remove(id);
    assert.deepEqual([names(), await read(), await files.verify(id)], [[], [], false]);
  });
}

async function* failing() {
  yield contentOf(1);
  throw new Error("unreadable");
}

test("bundle files: a source that fails leaves nothing behind", async (t) => {
  const directory = await temporaryDirectory(t);
  await assert.rejects(new BundleFiles(directory).add(failing()), /unreadable/);
  assert.deepEqual(readdirSync(directory), []);
});

test("bundle files: a damaged bundle needs only its bad chunks again, and serves the others meanwhile", async (t) => {
  const { files, content, id, names } = await stored(t, 2 * CHUNK + 5);
  const { encoded, index } = await files.index(id);
  assert.deepEqual(index, {
    id,
    length: content.length,
    chunkHashes: [0, 1, 2].map((chunk) => hash("sha256", chunkOf(content, chunk))),
  });
  assert.deepEqual(
    [1, 2].map((chunk) => chunkLength(index, chunk)),
    [CHUNK, 5],
  );
  writeFileSync(files.pathOf(id), "x", { flag: "r+" });
  truncateSync(files.pathOf(id), 2 * CHUNK);
  for (const each of [id, UNKNOWN]) await files.markIncomplete(each);
  assert.equal(await files.resume(UNKNOWN, encoded), undefined);

  const first = await files.resume(id, encoded);
  assert.equal(await files.holding(id), first);
  assert.deepEqual(
    [0, 1, 2, 3].map((chunk) => first.has(chunk)),
    [false, true, false, false],
  );
  assert.ok(chunkOf(content, 1).equals(await first.read(1)));
  const puts = [
    [0, 1],
    [1, 1],
    [2, 2],
    [2, 2],
  ].map(([chunk, from]) => first.put(chunk, chunkOf(content, from)));
  assert.deepEqual([await Promise.all(puts), [...first.missing]], [[false, true, true, true], [0]]);
  await first.close();
  assert.deepEqual([names(), await files.holding(id)], [[".bundle.partial", ".index"], undefined]);

  const second = await files.resume(id, encoded);
  assert.deepEqual([...second.missing], [0]);
  await second.put(0, chunkOf(content, 0));
  await second.close();
  assert.ok(readFileSync(files.pathOf(id)).equals(content));
  const whole = await files.holding(id);
  assert.deepEqual(
    [whole.has(2), whole.encodedIndex, Buffer.from(await whole.read(2))],
    [true, encoded, chunkOf(content, 2)],
  );
  await files.markIncomplete(id);
  await files.remove(id);
  assert.deepEqual(names(), []);
});

test("bundle files: an index must hash to its id, and have exactly one hash for each chunk", () => {
  const shape = codec.struct({ length: codec.integer(0, 2 ** 31), chunks: codec.bytes(2 ** 20) });
  const isValid = (length, hashes, id) => {
    const encoded = codec.encode(shape, { length, chunks: new Uint8Array(32 * hashes) });
    return openIndex(id ?? hashOf(encoded), encoded) !== undefined;
  };
  const LONGEST = 2 ** 30 + CHUNK;
  assert.deepEqual([isValid(CHUNK, 1), isValid(CHUNK + 1, 2), isValid(LONGEST, 4097)], [true, true, true]);
  assert.deepEqual(
    [isValid(CHUNK, 1, UNKNOWN), isValid(CHUNK, 2), isValid(CHUNK + 1, 1), isValid(0, 0), isValid(LONGEST + 1, 4098)],
    Array(5).fill(false),
  );
});
