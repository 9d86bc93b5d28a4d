/** An entry that does not have its section's shape would be ignored, so every stored one must have it. */
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { LwwMap, sectionOfKey } from "../../src/node/desk/index.ts";
import { openStore, section } from "../../src/node/store/index.ts";
import { RELEASED_COMMITS, releasedSample } from "../support/released.ts";

test("released desks: every entry of every release belongs to a section, and has its shape", async () => {
  const read = new Set();
  for (const commit of RELEASED_COMMITS) {
    using sample = releasedSample(commit);
    for (const file of globSync("**/store/CURRENT", { cwd: sample.directory })) {
      const store = await openStore(path.join(sample.directory, path.dirname(file)));
      const desk = new LwwMap(section(store, "desk/"), () => {});
      await desk.load();
      await store.close();
      for (const { key, value } of desk.entries()) {
        const declared = sectionOfKey(key);
        assert.ok(declared && (value === "" || declared.shape.read(value) !== undefined), `${commit}: ${key} ${value}`);
        read.add(declared.name);
      }
    }
  }
  assert.ok(read.has("mark") && read.has("forum"), [...read].join());
});
