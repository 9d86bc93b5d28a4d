/** An evaluator's result, without the task that it belongs to. */
import type { Statement } from "../../model/index.ts";

/** Whether two evaluators found the same. */
export function sameFinding(one: Statement, two: Statement): boolean {
  return (
    one.verdict === two.verdict &&
    one.digest === two.digest &&
    one.scoreMicros === two.scoreMicros &&
    one.groupScoresMicros.length === two.groupScoresMicros.length &&
    one.groupScoresMicros.every((score, group) => score === two.groupScoresMicros[group]) &&
    one.costMax === two.costMax &&
    one.memoryBytesMax === two.memoryBytesMax &&
    one.testsDone === two.testsDone
  );
}
