/** Who judges a round with the default level, and who takes over from solvers that cannot. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isConfirmed } from "../../../protocol/ledger/confirmation/status.ts";
import { solversOf } from "../../../protocol/ledger/secrecy/solvers.ts";
import { PANEL, TRUSTED } from "../../../protocol/model/index.ts";
import { FaultInjector } from "../../../sim/faults/injector.ts";
import { begin } from "../forks/script.ts";
import { lie, range, verdictOf, wait } from "./liars.ts";

const ROUND = { evaluators: "solvers", participants: 6, clusterSize: 5, problems: 2 };
const logged = (s, id) => s.ledger(1).submissions.get(id);
const clustersOf = (s, id) => logged(s, id).assignments.map(({ cluster }) => cluster);
const nodesOf = (s, ids) => ids.map((id) => s.contest.nodeOf.get(id)).toSorted((a, b) => a - b);
const juryOf = (s, id, attempt = 0) => nodesOf(s, logged(s, id).assignments[attempt].jury);
const waitedMs = (s, id) => logged(s, id).verdict.at - logged(s, id).loggedAt;

function judged(s, node, verdict = "AC", problem = "p0", withinSeconds = 5) {
  const id = s.submit(node, verdict, 50, problem);
  s.world.runWhile(() => !logged(s, id)?.verdict, s.world.now + withinSeconds * 1e6, 1e5);
  assert.equal(verdictOf(s, id), verdict);
  return id;
}

/** Returns once the organizer's machine has confirmed them all. */
function withSolvers(count, options = {}) {
  const s = begin({ ...ROUND, ...options });
  for (const node of range(1, count)) judged(s, node);
  wait(s, 5);
  assert.equal(solversOf(s.ledger(), "p0").length, count);
  return s;
}

function crash(s, node, downMs = 1e7) {
  const atMs = s.world.now / 1000 + 1;
  new FaultInjector(s.world, () => undefined).schedule([{ type: "crash", atMs, node, downMs }]);
  wait(s, 0.01);
  assert.equal(s.state(node), undefined);
}

function setEvaluator(s, nodes, change) {
  for (const node of nodes) s.world.hosts[node].evaluator = { ...s.world.hosts[node].evaluator, ...change };
}

const ABSTAINS = { outcome: () => ({ type: "abstained", reason: "no compiler" }) };

function assertByMajority(s, id) {
  const { verdict, assignments } = logged(s, id);
  const [{ cluster, jury }] = assignments;
  assert.deepEqual([cluster, verdict.statement.attempt], [PANEL, 1]);
  assert.ok(jury.length >= 3 && 2 * verdict.voters.length > jury.length);
}

test("solvers: six nodes solve every problem in turn: from the fourth on, a majority of contestants decides", () => {
  const s = begin(ROUND);
  const ids = [];
  for (const problem of ["p0", "p1"]) {
    for (const node of range(1, 6)) {
      const made = [judged(s, node, "WA", problem), judged(s, node, "AC", problem)];
      ids.push(...made);
      if (node <= 3)
        assert.deepEqual(
          made.map((id) => clustersOf(s, id)),
          [[TRUSTED], [TRUSTED]],
        );
      else for (const id of made) assertByMajority(s, id);
    }
  }
  wait(s, 5);
  assert.ok(ids.every((id) => isConfirmed(logged(s, id))));
  assert.deepEqual(juryOf(s, judged(s, 1, "WA")), range(2, 6));
});

test("solvers: the organizer's machine is off from the third solve on: they judge, and it confirms when it is back", () => {
  const s = begin(ROUND);
  for (const node of range(1, 3)) judged(s, node);
  wait(s, 1);
  crash(s, 0, 60_000);
  wait(s, 10);
  const ids = range(4, 6).flatMap((node) => [judged(s, node, "WA"), judged(s, node, "AC")]);
  for (const id of ids) assertByMajority(s, id);
  assert.deepEqual(nodesOf(s, solversOf(s.ledger(1), "p0")), range(1, 3));
  wait(s, 80);
  assert.deepEqual(nodesOf(s, solversOf(s.ledger(1), "p0")), range(1, 6));
});

test("solvers: three friends solve first and lie: the verdict is corrected, and they judge no more", () => {
  const s = withSolvers(3);
  lie(s, range(1, 3));
  const id = s.submit(4, "WA");
  wait(s, 8);
  assert.deepEqual([logged(s, id).confirmation.replaced.statement.verdict, verdictOf(s, id)], ["AC", "WA"]);
  assert.deepEqual(clustersOf(s, judged(s, 5, "AC", "p0", 20)), [TRUSTED]);
});

test("solvers: a submission of the freeze goes to the trusted judges", () => {
  const s = withSolvers(3);
  s.order({ type: "freeze" });
  const id = s.submit(4);
  wait(s, 3);
  assert.deepEqual([clustersOf(s, id), s.describe(id).split(" ")[0]], [[TRUSTED], "encrypted"]);
});

test("solvers: they abstain: the organizer's machine takes over at once", () => {
  const s = withSolvers(3);
  setEvaluator(s, range(1, 3), ABSTAINS);
  const id = judged(s, 4);
  assert.deepEqual(clustersOf(s, id), [PANEL, TRUSTED]);
  assert.ok(waitedMs(s, id) < 1500, `${waitedMs(s, id)} ms`);
});

test("solvers: they are far too slow: the organizer's machine judges too, within seconds", () => {
  const s = withSolvers(3);
  setEvaluator(s, range(1, 3), { costMicros: () => 300e6 });
  assert.deepEqual(clustersOf(s, judged(s, 4, "AC", "p0", 10)), [PANEL, TRUSTED]);
});

test("solvers: they are slow, and the organizer's machine is off: they keep the task", () => {
  const s = withSolvers(3);
  crash(s, 0);
  wait(s, 20);
  setEvaluator(s, range(1, 3), { costMicros: () => 100e6 });
  assert.deepEqual(clustersOf(s, judged(s, 4, "AC", "p0", 110)), [PANEL]);
});

test("solvers: a cluster abstains while the organizer's machine is off: the next one takes over at once", () => {
  const s = withSolvers(6, { participants: 7, clusterSize: 3 });
  crash(s, 0);
  wait(s, 20);
  const home = juryOf(s, judged(s, 7, "WA"));
  setEvaluator(s, home, ABSTAINS);
  const id = judged(s, 7);
  assert.deepEqual([juryOf(s, id), juryOf(s, id, 1)], [home, range(1, 6).filter((node) => !home.includes(node))]);
});

test("solvers: all abstain while the organizer's machine is off: the task waits for it, and is not given up", () => {
  const s = withSolvers(3);
  crash(s, 0, 120_000);
  wait(s, 20);
  setEvaluator(s, range(1, 3), ABSTAINS);
  assert.deepEqual(clustersOf(s, judged(s, 4, "AC", "p0", 130)), [PANEL, PANEL, PANEL, TRUSTED]);
});

test("solvers: the organizer's machine goes off with a task from before the third solve: they take it over", () => {
  const s = begin({ ...ROUND, machines: { 0: { slots: 2 } } });
  const id = s.submit(4, "AC", 10_000);
  for (const node of range(1, 3)) judged(s, node);
  wait(s, 1);
  crash(s, 0);
  wait(s, 50);
  assert.deepEqual([clustersOf(s, id), verdictOf(s, id)], [[TRUSTED, PANEL], "AC"]);
});

test("solvers: the leader fails while they judge: the next leader collects their results", () => {
  const s = withSolvers(5);
  crash(s, 0);
  wait(s, 20);
  const leader = s.contest.nodeOf.get(s.state(1).live.leader.leader);
  const submitter = leader === 6 ? 5 : 6;
  const id = s.submit(submitter, "AC", 3000);
  wait(s, 1);
  crash(s, leader);
  wait(s, 20);
  const { statement } = s.ledger(submitter).submissions.get(id).verdict;
  assert.deepEqual([statement.cluster, statement.verdict], [PANEL, "AC"]);
});
