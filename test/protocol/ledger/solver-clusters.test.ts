/** How the fold divides a problem's solvers, and checks which of their clusters the leader chooses. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { placementOf } from "../../../protocol/ledger/scheduling/placement.ts";
import { PANEL, TRUSTED } from "../../../protocol/model/index.ts";
import { ANN, GUS, idsOf, MEMBERS, newLog, outcomes, SAGE, secretLevel } from "./support/log.ts";

function solve(log, team, problem = "a") {
  const submission = log.submit(team, { problem });
  log.assign(submission, { cluster: TRUSTED });
  log.settle(submission, "AC");
}

/** The first `count` members have solved the problems a and b. */
function withSolvers(count, overrides = {}) {
  const level = secretLevel("solvers");
  const problems = ["a", "b"].map((id) => ({ ...level.problems[0], id, label: id.toUpperCase() }));
  const log = newLog({ ...level, problems, clusterSize: 3, ...overrides }, 12).at(1);
  for (const team of MEMBERS.slice(0, count)) for (const { id } of problems) solve(log, team, id);
  return log;
}

function assigned(log, team = GUS, problem = "a") {
  const submission = log.submit(team, { problem });
  log.assign(submission);
  return submission;
}

const lastOf = ({ assignments }) => assignments.at(-1);
const clustersOf = (log) => log.ledger.scheduler.solvers.get("a").map.clusters;

test("solvers' clusters: the third solver beside the author is enough, and their majority decides", () => {
  const log = withSolvers(2);
  assert.equal(lastOf(assigned(log)).cluster, TRUSTED);
  solve(log, MEMBERS[2]);
  assert.equal(lastOf(assigned(log, ANN)).cluster, TRUSTED);
  const submission = assigned(log);
  const { cluster, jury } = lastOf(submission);
  assert.deepEqual([cluster, jury.toSorted()], [PANEL, idsOf(MEMBERS.slice(0, 3)).toSorted()]);
  assert.deepEqual(
    [[SAGE.id], jury.slice(2), jury.slice(1)].flatMap((voters) => outcomes(log.settle(submission, "AC", {}, voters))),
    ["foreign-evaluator", "no-majority", "settled"],
  );
});

test("solvers' clusters: a task of one problem makes its judges busy for the other, until its verdict", () => {
  const log = withSolvers(6);
  const first = assigned(log);
  const placed = () => placementOf(log.ledger, { submitter: GUS.id, language: "cpp", problem: "b" }, log.now, false);
  assert.ok(placed().jury.every((node) => !lastOf(first).jury.includes(node)));
  log.settle(first, "WA");
  assert.deepEqual([placed().jury, log.ledger.scheduler.solverLoads.size], [lastOf(first).jury, 0]);
});

test("solvers' clusters: a leader that names another than the least loaded is excluded", () => {
  const log = withSolvers(6);
  const { solverCluster } = lastOf(assigned(log));
  const changes = log.assign(log.submit(GUS), { cluster: PANEL, solverCluster });
  assert.equal(outcomes(changes)[0], "not-least-loaded");
});

test("solvers' clusters: a new solver keeps the load of their tasks, and a new session draws them again", () => {
  const log = withSolvers(8);
  const { jury } = lastOf(assigned(log));
  solve(log, MEMBERS[8]);
  const { clusters, map } = log.ledger.scheduler.solvers.get("a");
  assert.deepEqual(
    clusters.map(({ load }) => load > 0),
    map.clusters.map((members) => members.some((node) => jury.includes(node))),
  );
  const before = clustersOf(log);
  log.beginSession(1);
  assert.notDeepEqual(clustersOf(log), before);
  assert.deepEqual(clustersOf(log).flat().toSorted(), before.flat().toSorted());
});

test("solvers' clusters: an absent member gets no task, and a minority is too few", () => {
  const log = withSolvers(4);
  const juries = MEMBERS.slice(0, 2).map(({ id }) => {
    log.ledger.attendance.absent.set(id, 0);
    return lastOf(assigned(log)).jury?.toSorted();
  });
  assert.deepEqual(juries, [idsOf(MEMBERS.slice(1, 4)).toSorted(), undefined]);
});

test("solvers' clusters: one of only three is absent: the other two are their majority, and one alone is not", () => {
  const log = withSolvers(3);
  const juries = MEMBERS.slice(0, 2).map(({ id }) => {
    log.ledger.attendance.absent.set(id, 0);
    return lastOf(assigned(log)).jury?.toSorted();
  });
  assert.deepEqual(juries, [idsOf(MEMBERS.slice(0, 3)).toSorted(), undefined]);
});

test("solvers' clusters: only a minority has the language: the author cannot choose these few as her judges", () => {
  const log = withSolvers(7, { clusterSize: 5 });
  const { members } = log.ledger.maps;
  const sizes = MEMBERS.slice(0, 4).map(({ id }) => {
    const member = members.get(id);
    members.set(id, { ...member, capabilities: { ...member.capabilities, languages: [] } });
    return lastOf(assigned(log)).jury?.length;
  });
  assert.deepEqual(sizes, [6, 5, 4, undefined]);
});

test("solvers' clusters: a submission that is frozen within its assignment's block goes to the trusted judges", () => {
  const log = withSolvers(3);
  const receipt = log.receipt(GUS);
  const { submission: id } = receipt;
  const assignment = { type: "assignment", submission: id, attempt: 1, session: 0, cluster: PANEL, solverCluster: 0 };
  log.commit({ type: "order", message: log.command({ type: "freeze" }) }, receipt, assignment);
  const { sealed, assignments } = log.ledger.submissions.get(id);
  assert.deepEqual([sealed, assignments[0].cluster, log.ledger.excluded.size], [true, TRUSTED, 0]);
});

test("solvers' clusters: in protocol 7, an assignment that names one is void", () => {
  const log = withSolvers(3, { protocol: 7 });
  const submission = log.submit(GUS);
  log.assign(submission, { cluster: PANEL, solverCluster: 0 });
  assert.deepEqual(submission.assignments, []);
});
