/**
 * The worlds that are known to fail, by the seed from which each was shrunk. Each row also names what limits the harm.
 * A test here fails when its world no longer does. If you have fixed it, move it to `fixes.ts`.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { runScenario } from "../../../sim/index.ts";
import { sized } from "../../support/forms.ts";
import * as harm from "./harm.ts";
import { variationsOf } from "./stored.ts";

const LATE = [/counts only from/, harm.acceptingRestores];
const SWAPPED = [/before the team's previous one/, harm.acceptingRestores];
const END_MOVES = [/no commands give/, harm.earlierWorkCounts];

const FAILING = [
  [93140180, "both sides of a split start the contest, and a machine is destroyed", ...LATE],
  [93501929, "most members strike while the sage is cut off", ...LATE],
  [93501926, "a machine is locked out, the sages are cut off, and all machines crash", ...SWAPPED],
  [93502487, "both sides of a split start the contest, and the later one ends it", ...END_MOVES],
  [71200152, "the council strikes after a fork, and delays practice", /counts only from/, harm.wasSentAfterEnd],
  [71100013, "a Start is delayed into a pause that its room never hears of", /was in time/, harm.hadWholeWindow],
  [71200250, "a cut-off machine reclaims its seat", /signs unfreeze without/, harm.askedEveryKnownHolder],
  [93601454, "cheaters accept what no one can judge, and the jury never rules", /^7-|pretests/, harm.rulingFinalizes],
  [93601535, "a disqualified cheater hides its source", /has AC instead of/, harm.isOffScoreboard],
  // A council takes no receipt without its source, so the winning log never gets the submission that was ruled on.
  // Protocol 8 needs this rule: a dropped branch's receipt is logged from its header, and keeps its ruling.
  [41700638, "a cheater hides the source of a ruled submission on a dropped branch", /ruling on/, harm.rulingIsKept],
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

/** The small form has one world for each command that repairs the harm. */
const REPAIRED = [harm.acceptingRestores, harm.rulingFinalizes].map((repair) =>
  FAILING.find((row) => row[3] === repair),
);

for (const [seed, situation, expected, assertLimit] of sized(REPAIRED, FAILING)) {
  test(`known failure: seed ${seed}: ${situation}`, async (t) => {
    const failed = firstFailure(seed);
    assert.match(failed.what, expected);
    await assertLimit(harm.aftermathOf(t, failed));
  });
}
