import assert from "node:assert/strict";
import { test } from "node:test";
import { oneRun } from "./one-run.ts";

for (const role of ["conspiring", "sabotaging"])
  test(`coalition: ${role}: false verdicts last only if no one runs them again, or their source is withheld`, () => {
    const keys = `${role}: 56 %, submissions: 3/s, warmUp: 3 s, duration: 4 s, patience: 5 min, sessionLength: 10 min`;
    const [unchecked, confirmed] = ["none", "all"].map((reruns) => oneRun(`${keys}, reruns: ${reruns}`).values);
    assert.ok(unchecked.wrongAtEnd > 0 && confirmed.wrongVerdicts > 0);
    assert.ok(unchecked.wrongRanks > 0);
    assert.ok(confirmed.wrongRanks === 0 || confirmed.withheld > 0);
    assert.equal(confirmed.wrongAtEnd, confirmed.withheld);
    assert.ok(confirmed.withheld < confirmed.wrongVerdicts);
  });
