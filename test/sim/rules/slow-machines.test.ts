/** Peers measure that a machine is slow, and work around it. The timing is the product's default. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { submissionOf } from "../../../sessions/index.ts";
import { sendLists } from "../../../sessions/batching/sending.ts";
import { queueWaitMs, measureOpenWait, measureWait } from "../../../sessions/submissions/retries.ts";
import { onSubmission } from "../../../sessions/submissions/intake.ts";
import { begin } from "../forks/script.ts";
import { onSlowLeader } from "../../../sessions/congestion.ts";
import { deposeClusterLeader } from "../../../sessions/election/cluster-election.ts";

const LINE = { upBitsPerSecond: 20e6, downBitsPerSecond: 100e6, delayMicros: 10_000 };

function onLines(thin) {
  const lines = Array.from({ length: 7 }, (_, node) => (node === thin ? { ...LINE, upBitsPerSecond: 500_000 } : LINE));
  const s = begin({ participants: 6, clusterSize: 5, timing: {}, lines });
  const wait = (seconds) => s.until(s.world.now / 1e6 + seconds);
  function isJudgedWithin(seconds, node) {
    const id = s.submit(node);
    wait(seconds);
    return s.describe(id, node).startsWith("AC");
  }
  return { ...s, wait, isJudgedWithin, others: [1, 2, 3, 4, 5, 6].filter((node) => node !== s.leader()) };
}

test("slow machines: a judge's processor: a spare is asked once, and then the slow one is asked last", () => {
  const s = onLines();
  const [slow, ...others] = s.others;
  const host = s.world.hosts[slow];
  host.evaluator = { ...host.evaluator, costMicros: () => 3e6 };
  for (const node of others) assert.ok(s.isJudgedWithin(1, node));
  assert.equal(s.notices.filter(({ type, seenBy }) => type === "evaluation-started" && seenBy === slow).length, 1);
});

test("slow machines: a slow judge has several tasks at once: each of them gets a spare", () => {
  const s = onLines();
  const [slow, ...others] = s.others;
  const host = s.world.hosts[slow];
  host.evaluator = { ...host.evaluator, costMicros: () => 10e6 };
  const ids = others.map((node) => s.submit(node));
  s.wait(2);
  for (const id of ids) assert.match(s.describe(id), /^AC/);
});

test("slow machines: the majority needs a very slow judge: the sage judges too", () => {
  const s = begin({ participants: 3, timing: {}, lines: Array.from({ length: 4 }, () => LINE) });
  const host = s.world.hosts[3];
  host.evaluator = { ...host.evaluator, costMicros: () => 10e6 };
  const id = s.submit(1);
  s.until(23);
  assert.match(s.describe(id), /^AC/);
});

test("slow machines: the majority needs a judge that is under a second behind: the sage is not asked", () => {
  const s = begin({ participants: 3, timing: {}, lines: Array.from({ length: 4 }, () => LINE) });
  const host = s.world.hosts[3];
  host.evaluator = { ...host.evaluator, costMicros: () => 800_000 };
  const id = s.submit(1);
  s.until(23);
  assert.match(s.describe(id), /^AC/);
  assert.equal(s.ledger().submissions.get(id).assignments.length, 1);
});

test("slow machines: a slow judge has needed the sage for a long task: the cluster judges a short one alone", () => {
  const s = begin({ participants: 3, timing: {}, lines: Array.from({ length: 4 }, () => LINE) });
  const host = s.world.hosts[3];
  const attempts = [5e6, 400_000].map((micros, turn) => {
    host.evaluator = { ...host.evaluator, costMicros: () => micros };
    const id = s.submit(1);
    s.until(25 + 5 * turn);
    return s.state().live.ledger.submissions.get(id).assignments.length;
  });
  assert.deepEqual(attempts, [2, 1]);
});

function successor(thin) {
  const s = onLines(thin);
  s.world.crash(s.leader());
  s.wait(4);
  return s.leader();
}

test("slow machines: the leader dies: the next in line does not succeed it if its own line is thin", () => {
  const usual = successor();
  assert.notEqual(successor(usual), usual);
});

const isComplaint = ({ type, message }) =>
  type === "line-measured" || ["slow-leader", "distrust"].includes(message?.kind);

for (const isStubborn of [false, true])
  test(`slow machines: the leader's router fills up gradually: it is replaced${isStubborn ? " against its will" : ""}`, () => {
    const s = onLines();
    const slow = s.leader();
    if (isStubborn)
      s.world.hosts[slow].interceptors = [
        { name: "stubborn", inbound: (event) => (isComplaint(event) ? undefined : event) },
      ];
    for (let step = 1; step <= 12; step += 1) {
      s.world.network.lines.fillQueue(slow, 50_000 * step, Infinity);
      s.isJudgedWithin(1, s.others[step % 5]);
    }
    s.wait(4);
    assert.notEqual(s.leader(), slow);
    assert.ok(s.isJudgedWithin(1, s.others[0]));
  });

test("slow machines: only its cluster has replaced a slow leader: the council's complaints still depose it", () => {
  const s = onLines();
  const m = s.state(s.leader());
  Object.assign(m, { effects: [], pending: [] });
  deposeClusterLeader(m, m.live, m.self);
  for (const voter of m.live.ledger.council) onSlowLeader(m, m.live, { leader: m.self, at: m.now }, voter);
  assert.ok(m.live.leading === null);
});

test("slow machines: voters call a fast leader slow: only a majority of them deposes it", () => {
  const s = onLines();
  const leader = s.leader();
  const stays = [2, 3].map((count) => {
    for (const node of s.others.slice(0, count))
      for (const to of [leader, ...s.others].filter((each) => each !== node))
        s.world.send(
          s.world.hosts[node],
          s.id(to),
          s.sign(node, "slow-leader", { leader: s.id(leader), at: s.state(node).now }),
        );
    s.wait(3);
    return s.leader() === leader;
  });
  assert.deepEqual(stays, [true, false]);
});

test("slow machines: a late joiner submits before it has the log: the submission is kept, and judged", () => {
  const s = begin({ participants: 4, joining: "sages", lateJoiners: { 4: 21_000 } });
  s.world.hosts[4].interceptors = [
    {
      name: "slow",
      inbound: (event) => (["log-range", "committed"].includes(event.message?.kind) ? undefined : event),
    },
  ];
  s.until(25);
  const id = s.submit(4);
  assert.match(submissionOf(s.state(4), id).waits, /catching up/);
  s.world.hosts[4].interceptors = [];
  s.until(45);
  assert.match(s.describe(id, 4), /^AC at 2[56] s/);
});

test("retries: the expected wait is the measured one, if it persists, and no leader's claim changes it", () => {
  const m = begin({ participants: 3 }).state(1);
  const after = (waitMs) => {
    measureWait(m, { at: m.now, entries: [{ type: "receipt", at: m.now - waitMs }] });
    return queueWaitMs(m);
  };
  m.outbox.queueAnnouncedAt = m.now;
  assert.deepEqual([3000, 100, 2000, 3000, 60_000, 60_000].map(after), [0, 0, 0, 2000, 3000, 5000]);
  m.now += 15_000;
  assert.equal(queueWaitMs(m), 0);
});

test("retries: a queue lasts, and a logged submission comes again: its sender is told only after four waits", () => {
  const s = begin({ participants: 3 });
  const node = 1 + (s.leader() % 3);
  const id = s.submit(node);
  const { message, submission } = s.state(node).outbox.get(id);
  s.until(22);
  const m = s.state(s.leader());
  m.outbox.receiptWaits = { earlierMs: 1000, lastMs: 1000, at: m.now };
  const replies = [0, 3000].map((laterMs) => {
    Object.assign(m, { effects: [], pending: [], now: m.now + laterMs });
    onSubmission(m, m.live, submission, message.signer, message.signer, message);
    sendLists(m, m.batching.stepLists);
    return m.effects.map((effect) => effect.message.kind);
  });
  assert.deepEqual(replies, [[], ["bearings"]]);
});

test("retries: no receipt comes: four waiting submissions show a queue, and three do not", () => {
  const m = begin({ participants: 3 }).state(1);
  const waitsMs = ["a", "b", "c", "d"].map((id) => {
    m.outbox.set(id, { message: null, delivery: { status: "in-flight" }, attempts: 1, since: m.now - 900 });
    measureOpenWait(m, m.live, "own");
    return queueWaitMs(m);
  });
  assert.deepEqual(waitsMs, [0, 0, 0, 900]);
});

test("slow machines: a leader has only one other voter: that one cannot depose it", () => {
  const s = begin({ participants: 3 });
  const m = s.state(s.leader());
  Object.assign(m, { effects: [], pending: [] });
  const liar = m.live.ledger.council.find((voter) => voter !== m.self);
  m.live.ledger.council = [m.self, liar];
  onSlowLeader(m, m.live, { leader: m.self, at: m.now }, liar);
  assert.ok(m.live.leading !== null);
});
