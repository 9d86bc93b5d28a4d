/** The worlds that were known to fail under protocol 7, mostly by moving an honest time. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { runScenario } from "../../../sim/index.ts";
import { variationsOf } from "./stored.ts";

// The others are in `fixes.ts`, because undoing a single expression breaks each of them again.
const WORLDS = [
  [61900896, "a machine is locked out, the sages are cut off, and the leader clings to its office"],
  [10390, "a council member runs twice, so both sides of a split have a majority"],
  [71100397, "the leader is cut off with a minority for five seconds, and keeps its office"],
  [93501926, "a machine is locked out, the sages are cut off, and all machines crash"],
  [71200152, "the council strikes after a fork, and delays practice"],
  [61900294, "a council backdates by five seconds of a sage's slow clock"],
  [71100013, "a Start is delayed into a pause that its room never hears of"],
  [93601454, "cheaters accept what no one can judge, and the jury never rules"],
] as const;

for (const [seed, situation] of WORLDS)
  test(`once failing: seed ${seed}: ${situation}: every promise holds`, () => {
    assert.equal(runScenario(variationsOf(`seed-${seed}`)[0]).failure, undefined);
  });
