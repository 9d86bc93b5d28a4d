/** The property that the quick and the long test share: a change of a rank never goes unseen. */
import assert from "node:assert/strict";
import { isClaim, isUnexplained } from "../../../../protocol/contest/index.ts";
import { compareResults } from "../../../../protocol/ledger/comparison/compare.ts";
import { resultCheckFor } from "../../../../src/api/handlers/result-check.ts";
import { dice } from "../../../support/dice.ts";
import { LEVELS, play, TRICKS } from "./rigging.ts";

const NAMES = Object.keys(TRICKS);

/** Returns the level and the trick of each case that changed a rank. */
export async function checkRiggedContests(count) {
  const cases = [];
  for (let seed = Number(process.env.DIKAST_TEST_SEED ?? 1); cases.length < count; seed += 1) {
    const level = LEVELS[seed % LEVELS.length];
    const honest = play(dice(seed), level);
    assert.deepEqual(
      compareResults(honest.log.ledger).differences.filter((each) => !isClaim(each)),
      [],
      `seed ${seed}`,
    );
    for (const name of dice(seed + 2 ** 32)
      .shuffled(NAMES)
      .slice(0, 6)) {
      const trick = TRICKS[name];
      const { m, log, victim, ranks, claimsOldLog } = play(dice(seed), level, trick);
      if (ranks === honest.ranks) continue;
      const what = `seed ${seed}, ${level}, ${name}`;
      const namesIt = ({ team, submission }) =>
        trick.of === "all" || (team === victim.submitter && (trick.of === "team" || submission === victim.id));
      const { check } = await resultCheckFor(m, victim.submitter);
      for (const { differences } of [compareResults(log.ledger), check]) {
        assert.ok(
          differences.some((each) => !isClaim(each) && namesIt(each)),
          `${what} is not named`,
        );
        // An organizer who was cut off would also lack the end of the log.
        const mayPass =
          trick.edit === undefined || (claimsOldLog && differences.some(({ basis }) => basis === "unseen"));
        assert.ok(mayPass || differences.some(isUnexplained), `${what} passes`);
      }
      cases.push({ level, name });
    }
  }
  return cases;
}
