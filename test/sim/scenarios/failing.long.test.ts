/**
 * The worlds that are known to fail, by the seed from which each was shrunk. Each row also names what limits the harm.
 * A test here fails when its world no longer does. If you have fixed it, move it to `fixes.ts`.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { runScenario } from "../../../sim/index.ts";
import * as harm from "./harm.ts";
import { variationsOf } from "./stored.ts";

const FAILING = [
  [71200250, "a cut-off machine reclaims its seat", /signs unfreeze without/, harm.askedEveryKnownHolder],
] as const;

function firstFailure(seed) {
  for (const scenario of variationsOf(`seed-${seed}`)) {
    let context;
    const spy = (given) => {
      context = given;
      return { name: "spy", kinds: [], survivesForks: true };
    };
    const { failure } = runScenario(scenario, { spy });
    if (failure !== undefined) return { contest: context.contest, history: context.history, what: failure.what };
  }
  return assert.fail("this world no longer fails");
}

for (const [seed, situation, expected, assertLimit] of FAILING) {
  test(`known failure: seed ${seed}: ${situation}`, () => {
    const failed = firstFailure(seed);
    assert.match(failed.what, expected);
    assertLimit(failed);
  });
}
