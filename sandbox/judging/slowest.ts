/** Measures the accepted submissions, to derive a time limit for a package that states none. */
import type { JudgeResult } from "../../protocol/model/verdict.ts";
import type { JudgeTask, Sandbox } from "../sandbox.ts";

/** No accepted submission of a sensible problem takes longer for one test; problemtools uses the same five minutes. */
export const MEASURING_LIMIT_MS = 300_000;

/** The slowest test, in virtual milliseconds. */
export function virtualMsMax(result: Pick<JudgeResult, "tests">, costPerVirtualMs: number): number {
  return result.tests.reduce((most, test) => Math.max(most, test.cost), 0) / costPerVirtualMs;
}

/** The same task with a very generous time limit, for measuring. */
export function measuringTask(task: JudgeTask): JudgeTask {
  const { problem } = task;
  return {
    ...task,
    problem: { ...problem, timeFactors: {}, limits: { ...problem.limits, timeMs: MEASURING_LIMIT_MS } },
  };
}

/**
 * Judges each task without a time limit and returns the slowest test of those that were accepted, in virtual
 * milliseconds; undefined if none was. Each time is divided by the time factor of its language.
 * @throws the signal's reason when cancelled.
 */
export async function slowestAcceptedMs(
  sandbox: Pick<Sandbox, "judge" | "profile">,
  tasks: readonly JudgeTask[],
  signal?: AbortSignal,
): Promise<number | undefined> {
  let slowestMs: number | undefined;
  for (const task of tasks) {
    const result = await sandbox.judge(measuringTask(task), signal === undefined ? {} : { signal });
    if (result.verdict !== "AC") continue;
    const factor = task.problem.timeFactors?.[task.language] ?? 1;
    slowestMs = Math.max(slowestMs ?? 0, virtualMsMax(result, sandbox.profile.costPerVirtualMs) / factor);
  }
  return slowestMs;
}
