/** Decides, for the setup page and for `contest check`, whether the estimate of cores needs a caveat. */
import type { ContestLoad } from "../../../protocol/contest/index.ts";

/** Counts the problems whose cost is guessed from the time limit. Timing them cannot lower an estimate of one core. */
export function guessedProblems({ problems }: ContestLoad, cores: number): number {
  return cores > 1 ? problems.filter(({ measuredMs }) => measuredMs === undefined).length : 0;
}
