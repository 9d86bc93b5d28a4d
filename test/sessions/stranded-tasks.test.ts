/** The leader moves a task out of a cluster that has lost its majority, without waiting for the task's timeout. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { moveStrandedTasks } from "../../sessions/evaluation/dispatch.ts";
import { ANN, SAGE } from "../protocol/ledger/support/log.ts";
import { loggedNode } from "./support/logged-node.ts";

function leaderWithTask() {
  const { m, live, log, lead } = loggedNode(SAGE, { clusterSize: 3 });
  const submission = log.submit(ANN);
  log.assign(submission);
  const leading = lead();
  function proposals() {
    moveStrandedTasks(m, live, leading);
    return leading.queue.splice(0);
  }
  const { id, assignments } = submission;
  return { m, live, leading, id, members: assignments[0].members, proposals };
}

test("stranded tasks: the cluster's members are absent: the task moves, unless its verdict is about to be logged", () => {
  const { live, leading, id, members, proposals } = leaderWithTask();
  assert.deepEqual(proposals(), []);
  for (const member of members) live.ledger.attendance.absent.set(member, 0);
  assert.deepEqual(proposals(), [{ type: "assign", id, after: 1 }]);
  leading.settling.add(id);
  assert.deepEqual(proposals(), []);
});

test("stranded tasks: no cluster has a majority: the task moves only once an organizer's machine can judge it", () => {
  const { m, live, id, proposals } = leaderWithTask();
  for (const member of live.ledger.maps.members.keys()) live.dead.add(member);
  assert.deepEqual(proposals(), []);
  m.secrets.judges.set(SAGE.id, { at: m.now, languages: ["cpp"], locked: [] });
  assert.deepEqual(proposals(), [{ type: "assign", id, after: 1 }]);
});
