/** The limits of a program that runs without a problem. */
import { earlierPricesIn } from "../../protocol/model/earlier-prices.ts";
import type { CompileLimits, RunLimits } from "../engine.ts";
import type { RunTask } from "../sandbox.ts";
import type { JudgeEngine } from "./engine.ts";

const MIB = 1024 * 1024;
/** The compiler's bounds; a judged submission's come from its problem. */
export const FREE_RUN_COMPILE_LIMITS: CompileLimits = { timeMs: 60_000, memoryMiB: 2048 };

export function freeLimits(task: RunTask, engine: Pick<JudgeEngine, "costMaxFor">): RunLimits {
  const outputBytesMax = task.outputLimitMiB * MIB;
  return {
    costMax: engine.costMaxFor(task.language, task.timeLimitMs),
    memoryBytesMax: task.memoryLimitMiB * MIB,
    stdoutBytesMax: outputBytesMax,
    stderrBytesMax: outputBytesMax,
    ...earlierPricesIn(task),
  };
}
