/** Protocol 7: two sides of a split exchange their facts. Node 0 is the laptop, and node 1 the standby. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { conflictsOf, finalizationsOf } from "../../../protocol/ledger/facts/reports.ts";
import { hasLateFacts, heldCommandsOf, outagesOf, ownOutages, reviewOf } from "../../../sessions/index.ts";
import { attempt, copyLaptop, ROOMS } from "./rooms.ts";
import { begin } from "./script.ts";

const ONE_SAGE = { ...ROOMS, sages: 1, appointed: {}, participants: 6, councilSize: 3 };

function twoRooms() {
  const s = begin(ROOMS);
  s.cutUntil(200, [1, 3]);
  s.until(80);
  return s;
}

test("facts: both rooms extend the contest: the later decision is in force, and the other is shown", () => {
  const s = twoRooms();
  const end = s.end();
  const first = s.order({ type: "extend", byMs: 300_000 });
  s.order({ type: "extend", byMs: 200_000 }, 1);
  const ids = [s.submit(2), s.submit(3)];
  s.until(260);
  s.assertRepaired();
  assert.deepEqual([s.end(), ...ids.map((id) => s.describe(id))], [end + 200, "AC at 82 s", "AC at 82 s"]);
  assert.deepEqual([s.merges(), conflictsOf(s.ledger()).map(({ overruled }) => overruled[0].id)], [[], [first]]);
  s.order({ type: "extend", byMs: 100_000 });
  assert.deepEqual([s.end(), conflictsOf(s.ledger())], [end + 300, []]);
});

test("facts: the hall is finalized without the other room: a second finalization includes its work", () => {
  const s = twoRooms();
  s.order({ type: "freeze" });
  const id = s.submit(3);
  s.until(130);
  assert.deepEqual([attempt(s, "finalize"), attempt(s, "unfreeze")], ["ordered", "silent"]);
  const { board } = s.ledger().administration.finalized;
  s.until(280);
  s.assertRepaired();
  assert.deepEqual([s.ledger(3).administration.finalized.board, hasLateFacts(s.ledger(3))], [board, true]);
  assert.equal(s.ledger().submissions.get(id).heldOut, "not-finalized");
  const { displayName } = s.ledger().maps.members.get(s.id(3));
  const [{ at, ...late }] = reviewOf(s.state()).late.submissions.items;
  assert.deepEqual([late, s.seconds(at)], [{ submission: id, displayName, problem: "p0", change: "added" }, 81]);
  assert.deepEqual([attempt(s, "finalize"), attempt(s, "unfreeze")], ["ordered", "ordered"]);
  assert.deepEqual([s.describe(id, 3), hasLateFacts(s.ledger(3))], ["AC at 81 s", false]);
  assert.deepEqual(finalizationsOf(s.ledger(3)).at(-1).added, [id]);
  assert.equal(attempt(s, "finalize"), "failed");
});

test("facts: the scoreboard is unfrozen between two finalizations: the second changes no frozen verdict", () => {
  const s = twoRooms();
  s.order({ type: "freeze" });
  const [, late] = [s.submit(2), s.submit(3)];
  s.until(130);
  assert.equal(attempt(s, "finalize"), "ordered");
  s.until(280);
  assert.deepEqual([attempt(s, "unfreeze"), attempt(s, "finalize")], ["ordered", "ordered"]);
  const { added, changed } = finalizationsOf(s.ledger()).at(-1);
  assert.deepEqual({ added, changed }, { added: [late], changed: [] });
});

test("facts: both rooms are finalized: one more finalization has the work of both", () => {
  const s = twoRooms();
  const ids = [s.submit(2), s.submit(3)];
  s.until(130);
  for (const sage of [0, 1]) s.order({ type: "finalize", force: true }, sage);
  s.until(280);
  s.assertRepaired();
  assert.equal(attempt(s, "finalize"), "ordered");
  for (const id of ids) assert.equal(s.describe(id), "AC at 80 s");
  assert.equal(finalizationsOf(s.ledger()).length, 3);
});

test("facts: the council is cut off past the finalization: its work rests on an outage, which can be rejected", () => {
  const s = begin(ONE_SAGE);
  s.cutUntil(240);
  s.until(80);
  const id = s.submit(s.far[0]);
  s.until(180);
  assert.equal(attempt(s, "finalize"), "ordered");
  s.until(320);
  assert.deepEqual([attempt(s, "finalize"), s.describe(id)], ["ordered", "AC at 80 s"]);
  const { machine, from, submissions } = outagesOf(s.ledger()).find((each) => each.submissions.length > 0);
  assert.deepEqual(submissions, [id]);
  s.order({ type: "reject-outage", machine, from, out: true, reason: "They only pretended." });
  assert.equal(s.describe(id), "AC at 80 s");
  assert.equal(attempt(s, "finalize"), "ordered");
  assert.match(s.describe(id), /practice$/);
});

test("facts: the sage is off until after the end: it signs the outage, and the council's times count", () => {
  const s = begin(ONE_SAGE);
  s.world.crash(0);
  s.until(60);
  const id = s.submit(s.near[0]);
  s.until(150);
  s.world.start(0);
  const [off] = ownOutages(s.state());
  assert.ok(s.seconds(off.from) >= 15 && s.seconds(off.from) <= 20 && s.seconds(off.until) === 150);
  s.until(180);
  assert.deepEqual([attempt(s, "finalize"), s.describe(id), ownOutages(s.state())], ["ordered", "AC at 60 s", []]);
  assert.deepEqual(
    outagesOf(s.ledger()).map((each) => [each.off.length, each.submissions]),
    [[1, [id]]],
  );
});

test("facts: a backup is continued offline while the laptop extends the contest: no work is lost", () => {
  const s = begin({ ...ROOMS, appointed: { 1: "successor" }, lateJoiners: { 1: 40_000 } });
  copyLaptop(s, 1);
  s.cutUntil(200, [1]);
  s.until(90);
  const extension = s.order({ type: "extend", byMs: 40_000 });
  const end = s.end();
  s.until(130);
  const id = s.submit(2);
  s.until(300);
  s.assertRepaired();
  assert.deepEqual([s.describe(id, 1), heldCommandsOf(s.state(1))[0].id], ["AC at 130 s", extension]);
  s.command(1, { type: "decide-held", command: extension, decision: "confirm" });
  s.until(305);
  assert.equal(s.end(2), end);
});

test("facts: the losing room's branch comes in several parts, and its standby is lost: all its work counts", () => {
  const s = twoRooms();
  s.state(3).config.buggify = (site) => site === "small-branch-parts";
  const ids = [1, 2, 3, 4].map((each) => {
    s.until(80 + 5 * each);
    return s.submit(3);
  });
  s.order({ type: "extend", byMs: 300_000 });
  s.until(110);
  s.world.crash(1, "wipe");
  s.until(300);
  assert.deepEqual(
    ids.map((id) => s.describe(id)),
    [85, 90, 95, 100].map((second) => `AC at ${second} s`),
  );
});
