/** Who counts as dead or absent, and the council's own roll call (protocol.md §8). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { peerOf } from "../../sessions/liveness/state.ts";
import { termOf } from "../../protocol/model/index.ts";
import { onShortage, shortageMessage, shortageText } from "../../sessions/evaluation/shortage.ts";
import { onRollTimer, onSuspects } from "../../sessions/liveness/attendance.ts";
import { isClusterLost, isDead, isHeardWithin } from "../../sessions/liveness/dead-nodes.ts";
import { beginDetail } from "../../sessions/submissions/details.ts";
import { idsOf } from "../support/signers.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const [SELF, PEER, LEADER, ANN, BOB, CID] = idsOf(MEMBERS);
const TERM = termOf(0, 0);

function councillor() {
  const node = loneNode(MEMBERS[0]);
  const { m, live, sent } = node;
  live.ledger.council = [SELF, PEER, LEADER];
  live.leader = { cluster: null, session: 0, round: 0, leader: LEADER, votes: [] };
  /** Returns what this node tells the leader after the roll call. */
  const callRoll = (nodes, answering) => {
    m.now += 1;
    onSuspects(m, live, { term: termOf(0, live.leader.round), nodes }, LEADER);
    for (const id of answering) peerOf(m, id).heardAt = m.now;
    onRollTimer(m, live);
    return sent().flatMap((message) => (message.to === LEADER ? [message.nodes ?? message.kind] : []));
  };
  return { ...node, callRoll };
}

test("roll call: a council member greets the leader's suspects itself, one report at a time", () => {
  const { m, live, sent, take } = councillor();
  const hear = (signer, term = TERM) => onSuspects(m, live, { term, nodes: [ANN, SAGES[0].id] }, signer).code;
  assert.deepEqual([hear(PEER), hear(LEADER, TERM + 1)], ["not-the-leader", "not-the-leader"]);
  assert.deepEqual([hear(LEADER), hear(LEADER)], ["ok", "busy"]);
  assert.deepEqual(
    sent().map(({ to, kind }) => [to, kind]),
    [[ANN, "hello"]],
  );
  assert.deepEqual(take("set-timer"), [{ type: "set-timer", timer: "attendance/roll", at: 2500 }]);
  live.leader = { ...live.leader, round: 1 };
  onRollTimer(m, live);
  assert.deepEqual(sent(), [], "a new leader has not asked");
  live.ledger.council = [PEER, LEADER];
  assert.equal(hear(LEADER, TERM + 1), "not-a-member");
});

test("roll call: only those that stay silent are confirmed as absent", () => {
  const { callRoll } = councillor();
  assert.deepEqual(callRoll([SELF, ANN, BOB, CID], [BOB]), [[ANN, CID]]);
  assert.deepEqual(callRoll([BOB], []), [[BOB]]);
  assert.deepEqual(callRoll([BOB], [BOB]), []);
});

test("roll call: a leader is given up after three reports in its term in which most suspects answered", () => {
  const { live, callRoll } = councillor();
  const falseReport = () => callRoll([ANN], [ANN]);
  assert.deepEqual([falseReport(), falseReport(), callRoll([ANN, BOB], [ANN])], [[], [], [[BOB]]]);
  live.leader = { ...live.leader, round: 1 };
  assert.deepEqual([falseReport(), falseReport(), falseReport()], [[], [], ["distrust"]]);
});

const ledBy = (leader) => [{ drawn: { map: { clusterOf: new Map([[ANN, 0]]) } }, leaders: new Map([[0, { leader }]]) }];

test("dead nodes: a disconnected node is dead after 2.5 s of silence, unless its cluster's leader reports on it", () => {
  const { m, live } = councillor();
  assert.equal(isDead(m, live, ANN), false, "it was never heard");
  peerOf(m, ANN).heardAt = m.now;
  m.now += 2500;
  assert.deepEqual([isDead(m, live, ANN), isHeardWithin(m, ANN, 2500)], [false, true]);
  m.now += 1;
  assert.deepEqual([isDead(m, live, ANN), isHeardWithin(m, ANN, 2500)], [true, false]);
  for (const [leader, agoMs, expected] of [
    [BOB, 2500, false],
    [BOB, 2501, true],
    [ANN, 0, true],
    [SELF, 0, true],
  ] as const) {
    live.sessions = ledBy(leader);
    live.clusterNotified.set(leader, m.now - agoMs);
    assert.equal(isDead(m, live, ANN), expected);
  }
  peerOf(m, ANN).connected = true;
  assert.equal(isDead(m, live, ANN), false);
  for (const node of [ANN, SELF]) live.reportedDead.set(node, m.now);
  assert.deepEqual([isDead(m, live, ANN), isDead(m, live, SELF)], [true, false]);
});

test("dead nodes: a cluster is lost 7.5 s after the central leader last heard of its leader", () => {
  const { m, live } = councillor();
  const isLostAfter = (ms) => isClusterLost({ ...m, now: m.now + ms }, live, 0);
  assert.equal(isLostAfter(60_000), false, "only the central leader can tell");
  live.leading = { openedAt: m.now };
  assert.deepEqual([7500, 7501].map(isLostAfter), [false, true]);
  live.ledger.leaders.set(0, { leader: ANN });
  peerOf(m, ANN).heardAt = m.now + 2000;
  assert.deepEqual([9500, 9501].map(isLostAfter), [false, true]);
  live.clusterNotified.set(ANN, m.now + 1000);
  assert.deepEqual([8500, 8501].map(isLostAfter), [false, true]);
  live.ledger.leaders.set(0, { leader: SELF });
  assert.equal(isLostAfter(60_000), false);
});

test("shortage: the submitter is told when the numbers change, and shows the leader's report for twenty seconds", () => {
  const { m, live, notices } = councillor();
  const hear = (there, needed, signer = LEADER) => {
    const { code } = onShortage(m, live, { submission: "own", there, needed }, signer);
    return notices()[0]?.reason.match(/it takes .*;/)[0] ?? code;
  };
  beginDetail(m, "own", SELF);
  assert.equal(hear(0, 2), "not-mine");
  m.outbox.set("own", { message: { signer: SELF, body: [] } });
  assert.deepEqual(
    [hear(0, 2, PEER), hear(0, 2), hear(0, 2), hear(0, 3), hear(1, 3), hear(2, 3)],
    [
      "not-leading",
      "it takes 2 others to judge it, and none is there;",
      "ok",
      "it takes 3 others to judge it, and none is there;",
      "it takes 3 others to judge it, and 1 is there;",
      "it takes 3 others to judge it, and 2 are there;",
    ],
  );
  const isShownAfter = (ms) => shortageMessage({ now: m.now + ms }, m.details.get("own").shortage) !== null;
  assert.deepEqual([19_999, 20_000].map(isShownAfter), [true, false]);
  assert.match(shortageText({ trusted: true }), /^no trusted judge can be reached; the submission keeps its time/);
});
