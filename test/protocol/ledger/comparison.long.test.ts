/** A dishonest organizer changes stamps, decisions and finalizations at random. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkRiggedContests } from "./support/rigged-contests.ts";
import { LEVELS, TRICKS } from "./support/rigging.ts";

test("comparison: 1,000 rigged contests with another rank: the audit and the team's node name each change", async () => {
  const cases = await checkRiggedContests(1000);
  assert.deepEqual(new Set(cases.map(({ name }) => name)), new Set(Object.keys(TRICKS)));
  for (const level of LEVELS) assert.ok(cases.filter((each) => each.level === level).length > 250, level);
});
