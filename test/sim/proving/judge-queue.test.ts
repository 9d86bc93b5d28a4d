/** Trusted judges serve submitters in turn, and handing out a task does not depend on the length of the queue. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { feedJudges } from "../../../sessions/secrecy/judge-queue.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";

const submitted = (node, atMs) => ({ atMs, node, problem: 0, verdict: "WA", costMs: 1000 });

function flooded(...others) {
  const workload = [...Array.from({ length: 50 }, () => submitted(1, 5000)), ...others];
  const scenario = plainScenario({ participants: 3, evaluators: "organizers", sessionMs: 600_000, workload });
  const contest = new ContestWorld(scenario, idealKeys(1));
  contest.begin();
  contest.world.runUntil(14_000_000);
  return contest.world.hosts.map((host) => contest.stateOf(host)).find(({ live }) => live.leading !== null);
}

test("trusted judges: one contestant floods the queue: another waits only for the tasks that the judge holds", () => {
  const { submissions, pending } = flooded(submitted(2, 8500)).live.ledger;
  const all = [...submissions.values()];
  assert.ok(pending.size > 20);
  assert.notEqual(all.find(({ submitter }) => submitter !== all[0].submitter).verdict, null);
});

test("trusted judges: a judge gets room: it is sent a task without a pass over the backlog", () => {
  const leader = flooded();
  const { queue, judges } = leader.secrets;
  const held = queue.tasks.size;
  for (const report of judges.values()) report.slots += 1;
  const read = new Set();
  for (const submission of leader.live.ledger.pending.values()) {
    const { assignments } = submission;
    Object.defineProperty(submission, "assignments", { get: () => read.add(submission) && assignments });
  }
  feedJudges({ ...leader, effects: [] }, leader.live);
  assert.equal(queue.tasks.size, held + 1);
  assert.equal(read.size, held + 1);
});
