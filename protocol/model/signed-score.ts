import { SCORE_MICROS_MAX, type Statement } from "./messages/evaluation.ts";
import { type JudgeResult, SCORED_GROUPS_MAX } from "./verdict.ts";

/** The scores as an evaluator signs them. They are clamped, because packages can give negative or unbounded points. */
export function signedScoreOf(result: JudgeResult): Pick<Statement, "scoreMicros" | "groupScoresMicros"> {
  const { scoreMicros, groupScoresMicros = [], testValues } = result;
  const groups = groupScoresMicros.map(bounded);
  // An average of values is within bounds already.
  const score = testValues === undefined ? bounded(scoreMicros) : scoreMicros;
  return { scoreMicros: score, groupScoresMicros: groups.length > SCORED_GROUPS_MAX ? [] : groups };
}

function bounded(micros: number): number {
  return Math.min(SCORE_MICROS_MAX, Math.max(0, Math.round(micros)));
}
