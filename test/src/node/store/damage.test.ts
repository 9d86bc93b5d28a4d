/** The reader of LevelDB's files, against what LevelDB itself writes and reads. */
import assert from "node:assert/strict";
import { appendFileSync, globSync, readFileSync, statSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { nextInteger, randomFrom } from "../../../../protocol/model/index.ts";
import { KEY_END, openStore, salvageStore } from "../../../../src/node/store/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

/** Each opening turns the log into a table, and the fifth table starts a compaction. */
async function filled(t, openings, bytesMax) {
  const directory = await temporaryDirectory(t);
  const random = randomFrom(1n);
  const below = (bound) => nextInteger(random, bound);
  let records;
  for (let opening = 0; opening < openings; opening += 1) {
    const store = await openStore(directory);
    for (let count = 0; count < 8; count += 1) {
      const noise = Uint8Array.from({ length: 1 + below(400) }, () => below(256));
      const value = new Uint8Array(Buffer.alloc(below(bytesMax), noise));
      await store.write([
        { key: `a/${below(30)}`, value },
        { key: `a/${below(90)}`, value: undefined },
      ]);
    }
    records = new Map((await store.read({ from: "", to: KEY_END })).map(({ key, value }) => [key, value]));
    await store.close();
  }
  return {
    directory,
    records,
    below,
    filesLike: (pattern) => globSync(pattern, { cwd: directory }).map((name) => path.join(directory, name)),
  };
}

test("store files: compressed tables, compactions and records that span blocks: read as LevelDB reads them", async (t) => {
  const { directory, records } = await filled(t, 8, 90_000);
  assert.deepEqual(await salvageStore(directory), { faults: [], sequence: 128, records });
});

test("store files: one changed bit anywhere: every record is recovered", async (t) => {
  const { directory, records, below, filesLike } = await filled(t, 2, 60);
  for (const file of filesLike("{*.log,*.ldb,MANIFEST-*,CURRENT}")) {
    const bytes = readFileSync(file);
    for (let at = 0; at < bytes.length; at += 1 + below(13)) {
      writeFileSync(file, bytes.with(at, bytes[at] ^ (1 << below(8))));
      const found = await salvageStore(directory);
      assert.deepEqual(found.records, records, `${file} at ${at}`);
      const isPadding = file.endsWith(".ldb") && at >= bytes.length - 48 && bytes[at] === 0;
      assert.deepEqual(
        found.faults.map(({ isLossy }) => isLossy),
        isPadding ? [] : [false],
        `${file} at ${at}`,
      );
    }
    writeFileSync(file, bytes);
  }
});

test("store files: a crash leaves half a record and half a table: no damage", async (t) => {
  const { directory, filesLike } = await filled(t, 2, 500);
  const [log] = filesLike("*.log");
  appendFileSync(log, readFileSync(log).subarray(0, 20));
  writeFileSync(path.join(directory, "000099.ldb"), "half");
  await (await openStore(directory)).close();
});

test("store files: the log loses its last byte: the store does not open, and the log is kept", async (t) => {
  const { directory, filesLike } = await filled(t, 2, 500);
  const [log] = filesLike("*.log");
  const size = statSync(log).size - 1;
  truncateSync(log, size);
  await assert.rejects(openStore(directory), { code: "DIKAST_STORE_DAMAGED", message: /\.log has lost its end/ });
  assert.equal(statSync(log).size, size);
});
