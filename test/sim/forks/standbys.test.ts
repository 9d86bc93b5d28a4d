import assert from "node:assert/strict";
import { test } from "node:test";
import { doubtText } from "../../../protocol/model/doubts.ts";
import { standingDoubts } from "../../../sessions/index.ts";
import { boardOf } from "../../../sessions/view.ts";
import { begin, type Script } from "./script.ts";

/** Node 0 is the organizer's laptop, and node 1 its other machine. */
const withStandby = (options = {}) => begin({ sages: 2, appointed: { 1: "standby" }, durationMs: 400_000, ...options });
const withSuccessor = (atSecond: number, options = {}) =>
  withStandby({ appointed: { 1: "successor" }, lateJoiners: { 1: atSecond * 1000 }, ...options });

function finalize(s: Script, sage: number) {
  s.until(430);
  s.order({ type: "finalize", force: true }, sage);
  assert.equal(s.ledger(sage).excluded.size, 0);
}

test("standbys: the laptop dies before it has confirmed a new standby's log: no takeover is reported", () => {
  const s = withStandby({ participants: 0, guests: [{ comesMs: 0, submissions: [] }], lateJoiners: { 1: 60_000 } });
  const standby = () => s.contest.stateOf(s.world.hosts[1]);
  s.world.runWhile(() => standby()?.live == null, 90_000_000);
  s.world.crash(0);
  s.until(150);
  const [silent, unconfirmed] = standingDoubts(standby(), standby().live).map(doubtText);
  assert.match(silent, /does not answer/);
  assert.match(unconfirmed, /^this machine became a standby at/);
});

for (const participants of [1, 5]) {
  for (const [lost, left] of [
    [0, 1],
    [1, 0],
  ]) {
    test(`standbys: ${participants} nodes lose machine ${lost}: the other judges within a minute and finalizes`, () => {
      const s = withStandby({ participants, evaluators: "organizers" });
      const before = s.submit(2);
      s.until(40);
      s.world.crash(lost);
      const after = s.submit(2, "WA");
      s.until(100);
      assert.equal(s.describe(before, left), "AC at 20 s");
      assert.match(s.describe(after, left), /^WA at 4[01] s$/);
      finalize(s, left);
    });
  }

  test(`standbys: one is added to a contest of ${participants} nodes: it reveals frozen verdicts alone`, () => {
    const s = withStandby({ participants, evaluators: "solvers", lateJoiners: { 1: 60_000 } });
    s.order({ type: "freeze" });
    const frozen = s.submit(2);
    s.until(90);
    s.world.crash(0);
    s.until(410);
    assert.equal(s.describe(frozen, 2), "encrypted at 21 s");
    s.order({ type: "unfreeze", force: true }, 1);
    finalize(s, 1);
    assert.equal(s.describe(frozen, 2), "AC at 21 s");
  });

  test(`standbys: an empty machine takes ${participants} nodes over: the laptop steps down`, () => {
    const s = withSuccessor(60, { participants, evaluators: "organizers" });
    const before = s.submit(2);
    s.until(40);
    s.world.crash(0);
    s.until(70);
    const after = s.submit(2, "WA");
    s.until(120);
    assert.equal(s.describe(before, 1), "AC at 20 s");
    assert.match(s.describe(after, 1), /^WA at/);
    s.world.start(0);
    finalize(s, 1);
    assert.deepEqual(s.ledger(0).administration.seats.holders(), [s.id(1)]);
  });
}

test("standbys: both machines run a room for a long time: the merge keeps both rooms' submissions", () => {
  const s = withStandby({ participants: 2, evaluators: "organizers", sessionMs: 30_000 });
  s.cutUntil(300, [1, 3]);
  s.until(100);
  const ids = [s.submit(2), s.submit(3)];
  s.until(360);
  s.assertRepaired();
  assert.deepEqual(
    ids.map((id) => s.describe(id)),
    ["AC at 100 s", "AC at 100 s"],
  );
  finalize(s, 0);
});

test("standbys: the laptop was only cut off when it was replaced: it contributes its submissions", () => {
  const s = withSuccessor(60, { participants: 2, evaluators: "organizers" });
  s.cutUntil(200, [0, 2]);
  s.until(120);
  const ids = [s.submit(2), s.submit(3)];
  s.until(300);
  s.assertRepaired();
  assert.deepEqual(
    ids.map((id) => s.describe(id, 1)),
    ["AC at 120 s", "AC at 120 s"],
  );
  finalize(s, 1);
});

for (const participants of [2, 8]) {
  test(`standbys: each machine starts the contest for its half of ${participants} nodes: they become one contest`, () => {
    const half = Array.from({ length: participants / 2 }, (_, index) => 3 + 2 * index);
    const s = begin({ sages: 2, participants, durationMs: 400_000 }, (early) => {
      early.cutUntil(120, [1, ...half]);
      early.until(5);
      for (const sage of [0, 1]) early.command(sage, { type: "open-contest", inMs: 1000 + sage });
    });
    s.until(80);
    assert.notEqual(s.ledger(0).basis.rosterHash, s.ledger(1).basis.rosterHash);
    const ids = [s.submit(2, "WA"), s.submit(2), s.submit(3)];
    s.until(240);
    s.assertRepaired();
    assert.deepEqual(
      ids.map((id) => s.describe(id)),
      ["WA at 80 s", "AC at 80 s", "AC at 80 s"],
    );
    s.world.crash(1);
    s.world.start(1);
    finalize(s, 1);
  });
}

test("standbys: the later of two starts prevails: a window from the other room keeps its times", () => {
  const s = begin(
    { sages: 2, participants: 2, durationMs: 360_000, evaluators: "organizers", manifest: { windowMs: 120_000 } },
    (early) => {
      early.cutUntil(150, [1, 3]);
      early.until(5);
      early.command(0, { type: "open-contest", inMs: 1000 });
    },
  );
  s.until(45);
  s.command(2, { type: "start" });
  s.until(50);
  const id = s.submit(2);
  s.until(55);
  s.command(1, { type: "open-contest", inMs: 1000 });
  s.until(100);
  s.command(3, { type: "start" });
  s.until(102);
  for (const verdict of ["WA", "WA", "AC"]) s.submit(3, verdict);
  s.until(240);
  const { startsAt, starts } = s.ledger().administration.timeline;
  assert.ok(s.seconds(startsAt) > 60);
  assert.deepEqual([s.seconds(starts[s.id(2)]), s.describe(id)], [45, "AC at 50 s"]);
  finalize(s, 1);
  assert.equal(s.describe(id), "AC at 50 s");
});

for (const sageMajority of [false, true]) {
  test(`sages: one of two dies with sage_majority ${sageMajority}: the other ${sageMajority ? "waits" : "continues"}`, () => {
    const s = begin({ sages: 2, participants: 1, manifest: { sageMajority } });
    s.world.crash(1);
    const id = s.submit(2);
    s.until(300);
    assert.match(s.describe(id), sageMajority ? /not in the log/ : /^AC at 2[01] s/);
  });
}

test("standbys: a backup from before the start begins the contest again: the replaced laptop merges its own part", () => {
  const s = begin({ sages: 2, participants: 2, appointed: { 1: "successor" }, durationMs: 400_000 }, (early) => {
    early.cutUntil(150, [1, 3]);
    early.until(15);
    for (const sage of [0, 1]) early.command(sage, { type: "open-contest", inMs: 1000 });
  });
  s.until(100);
  assert.notEqual(s.ledger(0).basis.rosterHash, s.ledger(1).basis.rosterHash);
  const ids = [s.submit(3, "WA"), s.submit(3), s.submit(2)];
  s.until(300);
  assert.deepEqual(
    ids.map((id) => s.describe(id, 1)),
    ["WA at 100 s", "AC at 100 s", "AC at 100 s"],
  );
});

test("standbys: one sees the scoreboard of a contest with windows before the log names it", () => {
  const s = withStandby({
    participants: 3,
    evaluators: "organizers",
    manifest: { windowMs: 60_000 },
    lateJoiners: { 1: 30_000 },
  });
  for (let second = 30; s.state(1)?.live == null && second < 60; second += 0.001) s.until(second);
  assert.equal(s.ledger(1).administration.seats.isHolder(s.id(1)), false);
  assert.notEqual(boardOf(s.state(1)), null);
  assert.equal(boardOf(s.state(2)), null, "a contestant has to start first");
});
