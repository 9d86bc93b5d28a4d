/** An evaluator's result, without the task that it belongs to. */
import { equalBytes, type Statement } from "../../model/index.ts";

/** Whether two evaluators reached the same result. */
export function sameFinding(one: Statement, two: Statement): boolean {
  // One of two encrypted statements may have been opened already. Their ciphertexts tell.
  if (one.sealed !== undefined && two.sealed !== undefined)
    return one.digest === two.digest && equalBytes(one.sealed, two.sealed);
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
