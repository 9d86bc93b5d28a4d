/** What the organizer's machines may believe after one of them has taken the contest over. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { attempt, copyLaptop, ROOMS } from "./rooms.ts";
import { begin } from "./script.ts";

for (const protocol of [5, 6]) {
  test(`takeover: protocol ${protocol}: the standby is as old as the backup: neither starts the final tests`, () => {
    const appointed = { 1: "standby", 2: "successor" };
    const s = begin({ ...ROOMS, protocol, sages: 3, finalTests: true, appointed, lateJoiners: { 2: 90_000 } });
    copyLaptop(s, 2);
    s.world.crash(1);
    s.until(70);
    s.order({ type: "extend", byMs: 220_000 });
    const end = s.end();
    s.world.crash(0);
    s.cutUntil(230, [1, 2]);
    s.until(85);
    s.world.start(1);
    s.until(229);
    assert.equal(s.ledger(2).secrecy.finalRuns.size, 0);
    s.until(end + 90);
    assert.equal(s.end(3), end);
    assert.ok(s.ledger(3).secrecy.finalRuns.size > 0, "they start once the members have confirmed the log");
  });

  test(`takeover: protocol ${protocol}: a node that joins afterwards is no witness`, () => {
    const lateJoiners = { 1: 30_000, 3: 80_000, 4: 80_000 };
    const s = begin({ ...ROOMS, protocol, participants: 3, appointed: { 1: "successor" }, lateJoiners });
    copyLaptop(s, 1);
    for (const node of [0, 2]) s.world.crash(node);
    s.until(130);
    assert.equal(s.ledger(1).maps.members.size, 3);
    assert.equal(attempt(s, "finalize", 1), "restored");
    s.world.start(2);
    s.until(170);
    assert.equal(attempt(s, "finalize", 1), "ordered");
  });
}

test("takeover: most members had stopped cleanly: they cannot confirm the backup without the one that stayed", () => {
  const s = begin({ ...ROOMS, participants: 3, appointed: { 1: "successor" }, lateJoiners: { 1: 50_000 } });
  copyLaptop(s, 1);
  for (const node of [2, 3]) s.command(node, { type: "hand-over" });
  s.until(35);
  for (const node of [2, 3]) s.world.crash(node);
  const id = s.submit(4);
  s.until(40);
  for (const node of [0, 4]) s.world.crash(node);
  for (const node of [2, 3]) s.world.start(node);
  s.until(130);
  assert.equal(attempt(s, "finalize", 1), "restored");
  s.world.start(4);
  s.until(180);
  assert.deepEqual([attempt(s, "finalize", 1), s.describe(id, 1)], ["ordered", "AC at 35 s"]);
});

function continueBackup(side) {
  const s = begin({ ...ROOMS, appointed: { 1: "successor" }, lateJoiners: { 1: 40_000 } });
  copyLaptop(s, 1);
  s.cutUntil(200, side);
  s.until(90);
  return s;
}

test("takeover: a backup is continued offline: the laptop's final results stand", () => {
  const s = continueBackup([1]);
  s.order({ type: "extend", byMs: 40_000 });
  s.until(130);
  const id = s.submit(2);
  s.until(170);
  assert.equal(attempt(s, "finalize"), "ordered");
  const { finalized } = s.ledger().administration;
  s.until(300);
  s.assertRepaired();
  assert.deepEqual([s.ledger(1).administration.finalized, s.describe(id, 1)], [finalized, "AC at 130 s"]);
  s.order({ type: "notice", problem: null, text: "The successor is in charge." }, 1);
});

test("takeover: the contest has moved to the successor: the old laptop cannot finalize it", () => {
  const s = continueBackup([0]);
  const id = s.submit(2);
  s.until(130);
  s.order({ type: "finalize", force: true });
  s.until(300);
  s.assertRepaired();
  assert.deepEqual([s.ledger(2).administration.finalized, s.describe(id, 2)], [null, "AC at 90 s"]);
});

test("takeover: the laptop reclaims its seat twice: each time it waits for the members", () => {
  const s = begin({ participants: 3 });
  for (const second of [20, 120]) {
    s.until(second);
    s.order({ type: "freeze" });
    s.command(0, { type: "transfer", to: s.id(1), addresses: [] });
    s.until(second + 10);
    s.cutUntil(second + 40, [0]);
    s.until(second + 15);
    s.command(0, { type: "reclaim", addresses: [] });
    s.until(second + 16);
    assert.equal(attempt(s, "unfreeze"), "restored");
    s.until(second + 70);
    assert.equal(attempt(s, "unfreeze"), "ordered");
  }
});
