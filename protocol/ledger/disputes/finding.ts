/** An evaluator's result, without the task that it belongs to. */
import { equalBytes, type ProblemEntry, SCORE_MICROS_MAX, type Statement } from "../../model/index.ts";
import { hasTestValues } from "../../model/messages/manifest.ts";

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
    one.testValues?.join() === two.testValues?.join() &&
    one.costMax === two.costMax &&
    one.memoryBytesMax === two.memoryBytesMax &&
    one.testsDone === two.testsDone
  );
}

/** Only output-only and optimization problems have test values, and only their average exceeds the usual scores. */
export function fitsProblem(problem: ProblemEntry | undefined, { testValues, scoreMicros }: Statement): boolean {
  if (problem?.optimization !== undefined) return true;
  return scoreMicros <= SCORE_MICROS_MAX && (testValues === undefined || hasTestValues(problem));
}
