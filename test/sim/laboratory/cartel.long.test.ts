import assert from "node:assert/strict";
import { test } from "node:test";
import { oneRun } from "./one-run.ts";

const KEYS =
  "cartel: 56 %, submissions: 0.1/s, duration: 4 min, patience: 5 min, heartbeat: 1 s, suspect: 3 s, dead: 6 s";

for (const attack of ["misdating", "inventing", "withholding", "censoring"])
  test(`cartel: ${attack}: it happens, and the ranking is that of the same contest without it`, () => {
    const { values, incomplete } = oneRun(`${KEYS}, cartelAttack: ${attack}`);
    assert.ok(attack === "withholding" ? values.wrongVerdicts > 0 : values.cartelAttacks > 0);
    assert.deepEqual([values.wrongRanks, values.wrongTimes, incomplete.includes("wrongRanks")], [0, 0, false]);
  });

test("cartel: pretending to be cut off: a solution gains time within that outage, and the measure shows it", () => {
  assert.ok(oneRun(`${KEYS}, cartelAttack: pretending`).values.wrongTimes > 0);
});
