import assert from "node:assert/strict";
import { test } from "node:test";
import { doubtsAbout } from "../../../sessions/guard/doubts.ts";
import { ordersOf } from "../../../sessions/organizing-view.ts";
import { peersOf } from "../../../sessions/view.ts";
import { judgesView } from "../../../sessions/secrecy/view.ts";
import { fleet, range, stoppable } from "./script.ts";

const listed = (s) =>
  judgesView(s.state())
    .judges.map(({ node }) => s.contest.nodeOf.get(node))
    .sort((a, b) => a - b);

test("judges: they come and go, cleanly or killed: no key, row or doubt is left", () => {
  const s = stoppable({ ...fleet(18, (judge) => 1 + Math.floor(judge / 6) * 40_000), degree: 20 });
  for (const wave of range(0, 3)) {
    const judges = range(2 + 6 * wave, 6);
    s.until(20 + 40 * wave);
    assert.deepEqual(listed(s), [0, ...judges]);
    s.stop(judges.slice(3));
    for (const node of judges.slice(0, 3)) s.world.crash(node, "wipe");
    s.wait(2);
    assert.deepEqual(listed(s), [0, ...judges.slice(0, 3)]);
    assert.equal(peersOf(s.state()).length, 1);
    s.wait(14);
    assert.deepEqual(listed(s), [0]);
  }
  assert.equal(s.ledger().secrecy.sourceKeys.size, 0);
  assert.deepEqual(doubtsAbout(s.state(), s.state().live, "finalize", s.state().now), []);
});

test("judges: most members were jurors, and have stopped cleanly: the guard does not wait for them", () => {
  const s = stoppable({ participants: 1, jurors: 3 });
  s.stop([2, 3, 4]);
  s.wait(3);
  assert.deepEqual(doubtsAbout(s.state(), s.state().live, "finalize", s.state().now), []);
});

test("judges: 1,100 are approved and never report: each still finds a place", () => {
  const s = stoppable({ participants: 1, evaluators: "organizers" });
  s.order({ type: "freeze" });
  for (const judge of range(0, 1100)) {
    const { id: node } = s.contest.keys.signer(100 + judge);
    s.command(0, { type: "order", wish: { type: "judge", node, trusted: true, name: `judge ${judge}` } });
    s.wait(0.02);
  }
  s.wait(12);
  assert.equal(s.ledger().secrecy.judges.size, 1100);
  assert.equal(ordersOf(s.state()).at(-1).order, "freeze");
  assert.deepEqual(listed(s), [0]);
});

test("judges: one that has left is removed: it cannot come back, and the source key changes", () => {
  const s = stoppable(fleet(1));
  s.stop([2]);
  s.wait(3);
  s.order({ type: "judge", node: s.id(2), trusted: false, name: "judge" });
  s.world.start(2);
  s.wait(10);
  assert.equal(judgesView(s.state()).judges.at(-1).state, "removed");
  assert.equal(s.ledger().secrecy.sourceKeys.get("p0"), 1);
});

test("judges: a contest without secrets: an invited judge confirms verdicts while the sage is offline", () => {
  const s = stoppable({ participants: 4, jurors: 1, invitesJudges: true, lateJoiners: { 5: 1 }, reruns: undefined });
  s.world.crash(0);
  const id = s.submit(1);
  s.wait(30);
  assert.notEqual(s.ledger(1).submissions.get(id).confirmation, undefined);
});
