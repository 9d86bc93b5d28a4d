import assert from "node:assert/strict";
import { test } from "node:test";
import { coresNeeded } from "../../../protocol/contest/index.ts";

function coresFor(measuredMs) {
  const problems = [{ tests: 2000, timeMs: 5000, measuredMs, hasPanels: true }];
  return coresNeeded({
    level: "organizers",
    teams: 100,
    durationMs: 3_600_000,
    clusterSize: 3,
    problems,
  });
}

test("cores for trusted judges: measured solutions replace the guess from the time limit", () => {
  assert.deepEqual([undefined, 1, 100, 4000].map(coresFor), [223, 2, 46, 223]);
});
