import assert from "node:assert/strict";
import { test } from "node:test";
import { Randomness } from "../../../sim/index.ts";
import { SortedKeys } from "../../../sim/world/sorted-keys.ts";

test("simulator: thousands of keys that come and go in no order: read in order from any key on", () => {
  const random = new Randomness(7).stream(-1, "keys");
  const all = Array.from({ length: 3000 }, (_, index) => String(index));
  const [keys, model] = [new SortedKeys(), new Set<string>()];
  for (const change of ["add", "delete", "add"] as const) {
    for (const key of random.shuffle(all)) {
      keys[change](key);
      model[change](key);
      if (model.size % 100 !== 0) continue;
      for (const first of ["", key, "~"])
        assert.deepEqual([...keys.from(first)], [...model].filter((each) => each >= first).sort());
    }
  }
});
