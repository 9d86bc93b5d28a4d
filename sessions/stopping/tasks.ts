/** A node that stops finishes the tasks that it has begun, because another would start over, and returns the rest. */
import { isDecidedAlone } from "../../protocol/ledger/secrecy/route.ts";
import { DISPUTE_PANEL, type Task } from "../../protocol/model/index.ts";
import { addToBatch } from "../batching/lists.ts";
import { send } from "../effects.ts";
import { hasRetired } from "../election/central-scope.ts";
import type { Live, Machine } from "../state.ts";
import { dropWaitingTask } from "../evaluation/changes.ts";

/** Until the log has a member as absent, its cluster keeps getting tasks that count on it. */
function mayDecline(m: Machine, live: Live, { cluster }: Task): boolean {
  return isDecidedAlone(live.ledger, cluster) || hasRetired(m, live);
}

export function returnWaitingTasks(m: Machine, live: Live): void {
  for (const [id, { task, leader, run }] of live.evaluator.queue) {
    if (run !== undefined || !mayDecline(m, live, task)) continue;
    dropWaitingTask(live, id);
    // A trusted judge's next report lacks the task, which tells the leader enough.
    if (!isDecidedAlone(live.ledger, task.cluster))
      send(m, leader, "abstention", { ...task, reason: "this machine is stopping", busy: true });
  }
}

function isOpen({ ledger }: Live, { submission, cluster }: Task): boolean {
  if (cluster === DISPUTE_PANEL) return ledger.disputes.open.has(submission);
  return ledger.pending.has(submission) || !ledger.submissions.has(submission);
}

/** A task is finished when its verdict is logged. Until then this node may have to reveal or resend its result. */
export function hasUnfinishedTasks(m: Machine, live: Live): boolean {
  const { queue, running, unsigned, done } = live.evaluator;
  const tasks = [
    ...[...queue.values(), ...running.values(), ...live.tasks.values()].map(({ task }) => task),
    ...[...unsigned.values()].map(({ job }) => job.task),
    ...[...done.values()].map(({ statement }) => statement),
  ];
  return tasks.some((task) => isOpen(live, task) && mayDecline(m, live, task));
}

/** A trusted judge's verdict may have gone to a leader that has resigned. Its successor would have it judged again. */
export function resendVerdicts(m: Machine, live: Live): void {
  if (live.leader === null) return;
  for (const done of live.evaluator.done.values())
    if (isDecidedAlone(live.ledger, done.statement.cluster) && isOpen(live, done.statement))
      addToBatch(m, live.leader.leader, "own-verdict", done);
}
