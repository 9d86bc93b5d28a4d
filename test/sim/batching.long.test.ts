/** Few random worlds are busy enough for rounds, so here every message waits for one. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { steadyScenario, runScenario } from "../../sim/index.ts";
import { sized } from "../support/forms.ts";

test("batching: random faults and liars while every node works in cycles: all invariants hold", () => {
  for (let seed = 1; seed <= sized(2, 30); seed += 1) {
    const scenario = steadyScenario(seed, "basic");
    const { failure } = runScenario({ ...scenario, timing: { ...scenario.timing, busyLoad: 0 } });
    assert.equal(failure, undefined, `seed ${seed}: ${failure?.what}`);
  }
});
