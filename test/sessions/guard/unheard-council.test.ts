import assert from "node:assert/strict";
import { test } from "node:test";
import { silentCouncil } from "../../../sessions/guard/unheard-council.ts";
import { idsOf, MEMBERS, SAGE, STANDBY } from "../../protocol/ledger/support/log.ts";
import { loggedNode } from "../support/logged-node.ts";

const WITHIN_MS = 5_000;

function silentAmong(council, heard, laterMs = 0) {
  const { m, live, log, hear } = loggedNode(SAGE);
  log.addStandby();
  hear(...idsOf(heard));
  log.now += laterMs;
  return silentCouncil(m, { ...live, ledger: { ...live.ledger, council: idsOf(council) } }, WITHIN_MS)?.count;
}

for (const [size, majority] of [
  [1, 1],
  [3, 2],
  [4, 3],
  [5, 3],
])
  test(`silent council: of ${size}: a bare majority could have given receipts, and one member fewer could not`, () => {
    const council = MEMBERS.slice(0, size);
    assert.equal(silentAmong(council, council.slice(majority)), majority);
    assert.equal(silentAmong(council, council.slice(majority - 1)), undefined);
  });

test("silent council: a silent standby does not count, and a member counts only once its time has passed", () => {
  const [ann, bob, cat] = MEMBERS;
  assert.equal(silentAmong([ann, bob, STANDBY], [ann]), undefined);
  assert.equal(silentAmong([ann, bob, cat], [ann, bob], WITHIN_MS), undefined);
  assert.equal(silentAmong([ann, bob, cat], [ann, bob], WITHIN_MS + 1), 3);
});
