/** A device's submissions for one problem count in the order in which they were made. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";

function inScoringOrder(s) {
  return [...s.ledger().submissions.values()].sort((a, b) => a.at - b.at || a.index - b.index).map(({ id }) => id);
}

for (const restarts of [false, true]) {
  test(`order: a team is offline${restarts ? " and restarts" : ""}: its submissions keep their order`, () => {
    const s = begin({ participants: 4, councilSize: 3 });
    const [team] = s.near;
    s.cutUntil(45, [team]);
    const made = [22, 25, 29, 34, 34, 34].map((second) => (s.until(second), s.submit(team)));
    s.until(36);
    if (restarts) {
      s.world.crash(team);
      s.world.start(team);
    }
    s.until(70);
    assert.deepEqual(inScoringOrder(s), made);
  });
}

test("order: the log stalls: submissions are attested one after the other, and keep their times", () => {
  const s = begin({ participants: 4, councilSize: 3 });
  s.cutUntil(45);
  s.until(25);
  const made = Array.from({ length: 6 }, () => s.submit(s.near[0]));
  s.until(80);
  assert.deepEqual(inScoringOrder(s), made);
  assert.deepEqual(new Set(made.map((id) => s.describe(id))), new Set(["AC at 26 s"]));
});
