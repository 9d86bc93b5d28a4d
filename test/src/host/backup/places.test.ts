import assert from "node:assert/strict";
import { test } from "node:test";
import { restoredName } from "../../../../src/host/backup/places.ts";

test("restoring: a folder and a file in it were both renamed: the nearest renaming says where a name is", () => {
  const renamed = [
    { name: "a?", restoredAs: "a_" },
    { name: "a?/b?", restoredAs: "a_/b_" },
  ];
  assert.deepEqual(
    ["a?/b?", "a?/b?/c", "a?/d", "a?e"].map((name) => restoredName(name, renamed)),
    ["a_/b_", "a_/b_/c", "a_/d", "a?e"],
  );
});
