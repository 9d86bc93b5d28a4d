/** The log cannot show that most members are gone, because a council can record fewer than half as absent. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { attempt, ROOMS } from "./rooms.ts";
import { begin } from "./script.ts";

function endedContest(cutOffOf) {
  const s = begin({
    ...ROOMS,
    protocol: 6,
    sages: 1,
    appointed: {},
    participants: 8,
    councilSize: 3,
    evaluators: "all",
  });
  s.cutUntil(600, cutOffOf(s));
  s.until(130);
  return s;
}

test("protocol 6: finalizing asks first if the sage has the council, but most members are cut off", () => {
  const s = endedContest(({ near }) => near);
  assert.equal(attempt(s, "finalize"), "members");
});

test("protocol 6: finalizing does not ask if a minority is cut off", () => {
  const s = endedContest(({ near }) => near.slice(0, 3));
  assert.ok(s.ledger().attendance.absent.size >= 2);
  assert.equal(attempt(s, "finalize"), "ordered");
});
