import assert from "node:assert/strict";
import { test } from "node:test";
import { results } from "../../../sim/checkers/results.ts";
import { runScenario } from "../../../sim/index.ts";
import { ATTACKS } from "./attacks.ts";
import { runPassing } from "./passing.ts";

const failureOf = (scenario) => runScenario(scenario, { checkers: [results] }).failure;

for (const [attack, [promise, scenario]] of Object.entries(ATTACKS)) {
  test(`judge of results: protocol 6: ${attack}: caught, but not without the attack`, () => {
    const older = { ...scenario, protocol: 6 };
    const failure = failureOf(older);
    assert.equal(failure?.invariant.replace("21-results/", ""), promise, failure?.what);
    assert.equal(failureOf({ ...older, plot: undefined, faults: [] }), undefined);
  });
}

for (const [attack, [, scenario]] of Object.entries(ATTACKS)) {
  test(`judge of results: protocol 7: ${attack}: no longer`, () => {
    const { faults } = runPassing(scenario);
    for (const { type } of [...(scenario.plot?.attacks ?? []), ...scenario.faults])
      assert.ok(faults[type] > 0, `${type} did not occur, only ${Object.keys(faults).join()}`);
  });
}
