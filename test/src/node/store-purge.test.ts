import assert from "node:assert/strict";
import { test } from "node:test";
import { openStore } from "../../../src/node/store/index.ts";
import { inspectStore } from "../../../src/node/store/inspect.ts";
import { temporaryDirectory } from "../../support/directories.ts";

test("store: purged: no file has a deleted or overwritten value, and the store opens again", async (t) => {
  const directory = await temporaryDirectory(t);
  for (let start = 0; start < 3; start += 1) {
    const store = await openStore(directory);
    await store.write(["a", "b"].map((key) => ({ key, value: Buffer.from("old") })));
    await store.write([
      { key: "a", value: Buffer.from("new") },
      { key: "b", value: undefined },
    ]);
    await store.purge();
    await store.close();
    const values = [];
    const { faults } = await inspectStore(
      directory,
      ({ value }) => value && values.push(Buffer.from(value).toString()),
    );
    assert.deepEqual([values, faults], [["new"], []]);
  }
});
