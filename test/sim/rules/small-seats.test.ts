/** Seats in a contest that is too small to record any member as absent. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { mandateStatus } from "../../../sessions/index.ts";
import { presentCount } from "../../../protocol/ledger/clusters/attendance.ts";
import { begin } from "../forks/script.ts";

/** Node 1 has the first team's mandate, and the last node is that team's spare. */
function contest(teams: number, signsInMs: number) {
  const all = Array.from({ length: teams }, (_, guest) => guest);
  const holders = Object.fromEntries(all.map((guest) => [guest + 1, { guest, signsInMs: 500 }]));
  const s = begin({
    participants: teams + 1,
    guests: all.map(() => ({ comesMs: 0, enrolled: true, submissions: [] })),
    teamNodes: { ...holders, [teams + 1]: { guest: 0, signsInMs } },
    agenda: { steps: [], requests: [], closesMs: null },
    safetyMs: 600_000,
  });
  return { ...s, seats: () => [1, teams + 1].map((node) => mandateStatus(s.state(node))) };
}

for (const teams of [2, 3]) {
  test(`seats: ${teams} teams: the spare replaces a dead holder, which returns without a seat`, () => {
    const s = contest(teams, 15_000);
    s.world.crash(1);
    s.until(70);
    s.world.start(1);
    s.until(90);
    assert.deepEqual(s.seats(), ["taken", "holder"]);
    assert.equal(presentCount(s.ledger()), teams);
  });
}

test("seats: a silent holder that returns before a spare signs in keeps its seat", () => {
  const s = contest(3, 90_000);
  s.world.crash(1);
  s.until(70);
  s.world.start(1);
  s.until(110);
  assert.deepEqual(s.seats(), ["holder", "taken"]);
});
