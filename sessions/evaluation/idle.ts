/**
 * Idle work runs in the sandbox's free slots, outside the evaluator's queue. It is stopped as soon as a task needs its
 * slot, and its owner starts it again later.
 */
import type { EvaluationRequest, TaskId } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";
import { isHostInRush } from "../submissions/rush.ts";

/** Stopping a run costs the sandbox a process, so none is started while tasks follow each other this closely. */
const QUIET_MS = 500;

export function hasIdleSlot(m: Machine, live: Live): boolean {
  if (isHostInRush(m, live)) return false;
  const { queue, running, idle, taskStartedAt } = live.evaluator;
  // The clock may have been set back since.
  if (queue.size > 0 || Math.abs(m.now - taskStartedAt) < QUIET_MS) return false;
  return running.size + idle.size < m.slots;
}

export function startIdleRun(m: Machine, { evaluator }: Live, request: EvaluationRequest): void {
  evaluator.idle.set(request.task, { startedAt: m.now, aliveAt: m.now });
  m.effects.push({ type: "evaluate", request });
}

export function stopIdleRun(m: Machine, { evaluator }: Live, task: TaskId): void {
  if (evaluator.idle.delete(task)) m.effects.push({ type: "cancel-evaluation", task });
}

/** Call this before a task starts. The newest run gives way, because it loses the least work. */
export function makeRoomForTask(m: Machine, live: Live): void {
  const { running, idle } = live.evaluator;
  live.evaluator.taskStartedAt = m.now;
  if (idle.size === 0 || running.size + idle.size < m.slots) return;
  stopIdleRun(m, live, [...idle.keys()].at(-1) as TaskId);
}
