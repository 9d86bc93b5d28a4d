import assert from "node:assert/strict";
import { test } from "node:test";
import { applyPatch, patchBetween } from "../../../protocol/model/json-patch.ts";

const SEED = 7;

test(`json patch: any two values: the patch turns the first into the second (seed ${SEED})`, () => {
  let state = SEED;
  const below = (bound) => (state = (state * 48_271) % 0x7f_ff_ff_ff) % bound;
  const pick = (choices) => choices[below(choices.length)];
  function valueOf(depth) {
    const kind = depth === 0 ? 0 : below(5);
    if (kind === 0) return pick([null, 0, 1, "list", "a", false]);
    const items = Array.from({ length: below(5) }, () => valueOf(depth - 1));
    return kind < 3 ? items : Object.fromEntries(items.map((item) => [pick(["id", "length", "__proto__"]), item]));
  }
  for (let round = 0; round < 3000; round += 1) {
    const [before, after] = [valueOf(3), valueOf(3)];
    const copy = JSON.parse(JSON.stringify(before));
    const patch = patchBetween(before, after);
    assert.deepEqual(patch === undefined ? before : applyPatch(before, JSON.parse(JSON.stringify(patch))), after);
    assert.deepEqual([before, patchBetween(before, copy)], [copy, undefined]);
  }
});

test("json patch: a row moves to the top: only its change is sent", () => {
  const rows = Array.from({ length: 100 }, (_, at) => ({ team: `t${at}`, solved: 0 }));
  const patch = patchBetween(rows, [{ team: "t50", solved: 1 }, ...rows.toSpliced(50, 1)]);
  assert.equal(JSON.stringify(patch), '["list",[[50,{"solved":[1]}],[0,50],[51,49]]]');
});
