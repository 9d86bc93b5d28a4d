import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { KEY_END, openStore, salvageStore, StoreError } from "../../../../src/node/store/index.ts";
import { storeCompliance } from "../../../compliance/store.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { MemoryStore } from "../../../support/memory-store.ts";
import { openWorld } from "../../../support/world/index.ts";

storeCompliance("in memory", async () => new MemoryStore());
storeCompliance("of Level", async (context) => openStore(path.join(await temporaryDirectory(context), "store")));
storeCompliance("of a world", async (context) => await openStore((await openWorld(context)).at("store")));

test("store of a world: its files are those of Level, before and after a purge", async (context) => {
  const folder = (await openWorld(context)).at("store");
  // These sizes end records on every side of the edge of a block.
  const records = [...Array.from({ length: 12 }, (_, at) => 32_730 + at), 0, 100_000].map((size, at) => ({
    key: `é${String(at).padStart(2, "0")}`,
    value: new Uint8Array(size).fill(at),
  }));
  for (const [at, record] of records.entries()) {
    const store = await openStore(folder);
    await store.write([record, { key: "gone", value: Buffer.from("erased text") }]);
    await store.write([{ key: "gone", value: undefined }]);
    const salvaged = await salvageStore(folder);
    assert.deepEqual([salvaged.faults, salvaged.records.size], [[], at + 1]);
    if (at === records.length - 1) await store.purge();
    await store.close();
  }
  for (const name of readdirSync(folder)) assert.ok(!readFileSync(path.join(folder, name)).includes("erased"), name);
  const store = await openStore(folder);
  assert.deepEqual(await store.read({ from: "", to: "ÿ" }), records);
  await store.close();
});

test("store of Level: closed and opened again: everything is still there", async (context) => {
  const directory = path.join(await temporaryDirectory(context), "store");
  const first = await openStore(directory);
  void first.write([{ key: "k", value: new Uint8Array([1, 2]) }]);
  await first.close();
  const second = await openStore(directory);
  assert.deepEqual(await second.read({ from: "", to: KEY_END }), [{ key: "k", value: new Uint8Array([1, 2]) }]);
  await second.close();
});

test("store of Level: opened twice: the second is refused with a code", async (context) => {
  const directory = path.join(await temporaryDirectory(context), "store");
  const first = await openStore(directory);
  await assert.rejects(
    openStore(directory),
    (error) => error instanceof StoreError && error.code === "DIKAST_STORE_LOCKED",
  );
  await first.close();
});
