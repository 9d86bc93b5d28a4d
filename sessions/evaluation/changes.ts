/** The changes that other modules may make to the tasks that this node leads or runs. */
import type { Hash, NodeId, TaskId } from "../../protocol/model/index.ts";
import type { Leading, Live, Machine } from "../state.ts";
import { retimePlaying } from "./running.ts";

/**
 * The clock has stepped. Running jobs continue with new timeouts, and the central leader sends the other tasks again.
 */
export function restartTasks({ now }: Machine, live: Live): void {
  const { evaluator } = live;
  live.tasks.clear();
  live.deputyTasks.clear();
  evaluator.revealed.clear();
  evaluator.workedAt.clear();
  for (const job of [...evaluator.queue.values(), ...evaluator.running.values()]) {
    job.progressAt = now;
    retimePlaying(job, now);
    if (job.run !== undefined) job.run = { ...job.run, turnAt: now, aliveAt: now };
    if (job.pause !== undefined) job.pause = { ...job.pause, at: now };
  }
}

export function dropWaitingTask({ evaluator }: Live, task: TaskId): void {
  evaluator.queue.delete(task);
}

/** That judge is asked last until it finishes a task. */
export function markHung({ evaluator }: Live, judge: NodeId): void {
  evaluator.hung.add(judge);
}

/** Returns when the run began, or undefined if it was not an idle run. */
export function endIdleRun({ evaluator }: Live, task: TaskId): number | undefined {
  const startedAt = evaluator.idle.get(task)?.startedAt;
  evaluator.idle.delete(task);
  return startedAt;
}

/** A judge that is merely busy must not make the submission a dead letter. */
export function noteJudgeAbstained(leading: Leading, submission: Hash, reason: string, isBusy: boolean): void {
  leading.noVerdictReasons.set(submission, reason);
  if (isBusy) leading.stillJudged.add(submission);
  else leading.stillJudged.delete(submission);
}

/** The verdict has left the leader's queue without being logged, so another one may settle the submission. */
export function abandonVerdict(leading: Leading, submission: Hash): void {
  leading.settling.delete(submission);
}
