/** A node answers, but its sandbox never does (protocol.md §6.8). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { costOf } from "../../../protocol/ledger/state.ts";
import { begin } from "../forks/script.ts";

/** Makes the node's next evaluations hang. Returns the tasks that did. */
function hang(s, node, count = Number.POSITIVE_INFINITY) {
  const host = s.world.hosts[node];
  const { evaluator } = host;
  const hung = [];
  const costMicros = (request, random) =>
    hung.length < count && hung.push(request.task) ? 1e15 : evaluator.costMicros(request, random);
  host.evaluator = { ...evaluator, costMicros };
  return hung;
}

function waitedMs(s, id) {
  const { verdict, at } = s.ledger().submissions.get(id);
  return (verdict?.at ?? Number.POSITIVE_INFINITY) - at;
}

function assertJudgedInTime(s, submitters) {
  const boundMs = 2 * costOf(s.ledger(), { problem: "p0", language: "cpp" }) + 10_000;
  const ids = submitters.map((node) => s.submit(node, "WA"));
  s.until(s.world.now / 1e6 + 20);
  for (const id of ids) assert.ok(waitedMs(s, id) <= boundMs, `${waitedMs(s, id)} ms, at most ${boundMs}`);
  assert.equal(s.ledger().excluded.size, 0);
  return ids;
}

test("hung judge: one of two trusted judges: the other takes its tasks, and gets the next one at once", () => {
  const s = begin({ sages: 2, participants: 4, evaluators: "organizers" });
  const hung = hang(s, 1);
  assertJudgedInTime(s, [2, 3, 4, 5]);
  assert.ok(hung.length > 0);
  for (const id of assertJudgedInTime(s, [2, 3])) assert.ok(waitedMs(s, id) < 2000);
});

for (const participants of [3, 5]) {
  test(`hung judge: a member of a cluster of ${participants}: the delay is bounded and does not grow`, () => {
    const s = begin({ participants, clusterSize: participants });
    const hung = hang(s, 1);
    for (let round = 0; round < 5; round += 1)
      for (const id of assertJudgedInTime(s, [2, 3])) assert.ok(waitedMs(s, id) < 12_000);
    assert.ok(hung.length > 0);
  });
}

test("hung judge: a solver: its timed reports do not count as work", () => {
  const s = begin({ participants: 10, evaluators: "solvers", sessionMs: 120_000 });
  for (let node = 1; node <= 9; node += 1) s.submit(node);
  s.until(140);
  const [probe] = assertJudgedInTime(s, [10]);
  const hung = hang(s, s.contest.nodeOf.get(s.ledger().submissions.get(probe).verdict.voters[0]));
  assertJudgedInTime(s, [10]);
  assert.ok(hung.length > 0);
});

test("hung judge: the only trusted judge: it starts the run over, and a slow run still ends", () => {
  const s = begin({ participants: 3, evaluators: "organizers" });
  hang(s, 0, 1);
  const first = s.submit(1);
  s.until(100);
  assert.ok(waitedMs(s, first) < 75_000);
  const slow = s.submit(1, "AC", 330_000);
  s.until(600);
  assert.equal(s.describe(slow), "AC at 100 s");
});

test("hung judge: every submission is slow and none hangs: two busy judges do not run them all twice", () => {
  const s = begin({ sages: 2, participants: 3, evaluators: "organizers" });
  const ids = Array.from({ length: 20 }, (_, index) => s.submit(2 + (index % 3), "WA", 20_000));
  s.until(320);
  for (const id of ids) assert.ok(waitedMs(s, id) < 300_000);
  assert.ok(s.notices.filter(({ type }) => type === "evaluation-started").length <= 24);
});
