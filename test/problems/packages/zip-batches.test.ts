/** An export of 100,000 submissions must not compress them all at once. */
import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { ZipFile } from "yazl";
import { zipFiles } from "../../../problems/packages/archive/index.ts";

const filesOf = (count) =>
  Array.from({ length: count }, (_, index) => ({ path: `${index}.txt`, bytes: Buffer.from("x".repeat(index)) }));

test("zip: batches give the bytes that yazl gives for all files at once", async () => {
  for (const count of [0, 1, 31, 32, 33, 64, 200]) {
    const zip = new ZipFile();
    const options = { mtime: new Date(2000, 0, 1), mode: 0o100644, forceDosTimestamp: true };
    for (const { path, bytes } of filesOf(count)) zip.addBuffer(bytes, path, options);
    zip.end();
    assert.deepEqual(await buffer(zipFiles(filesOf(count))), await buffer(zip.outputStream), `${count} files`);
  }
});

test("zip: it writes before it has taken all files", async () => {
  const files = filesOf(200).values();
  await zipFiles(files).next();
  assert.ok(files.toArray().length > 150);
});

const holdsFile = (entry) => Object.values(entry).some((field) => typeof field === "function");

test("zip: it lets go of the files that it has written", async (t) => {
  const { mock } = t.mock.method(ZipFile.prototype, "end");
  await buffer(zipFiles(filesOf(70)));
  assert.equal(mock.calls[0].this.entries.filter(holdsFile).length, 6);
});
