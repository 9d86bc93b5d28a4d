/** The workload of a whole contest: twelve problems, from one that nearly every team solves to one that none does. */
import type { PlannedSubmission, Randomness } from "../../index.ts";

/** The share of the teams that solve each problem. */
export const SOLVED_SHARES = [0.95, 0.85, 0.7, 0.55, 0.4, 0.28, 0.18, 0.1, 0.06, 0.03, 0.01, 0] as const;
/** This many more teams try a problem without success, as a share of all teams. */
const FAILING_SHARE = 0.1;
/** The chance of one more rejected submission. With it, a team submits about twelve times. */
const REJECTION_CHANCE = 0.55;

interface ProblemSetOptions {
  readonly nodes: readonly number[];
  readonly fromMs: number;
  readonly toMs: number;
  readonly costMs: number;
}

export function problemSetWorkload(
  random: ReturnType<Randomness["stream"]>,
  { nodes, fromMs, toMs, costMs }: ProblemSetOptions,
): PlannedSubmission[] {
  const planned: PlannedSubmission[] = [];
  for (const node of nodes) {
    for (const [problem, share] of SOLVED_SHARES.entries()) {
      const isSolved = random.chance(share);
      if (!isSolved && !random.chance(FAILING_SHARE / (1 - share))) continue;
      // Easy problems are solved in the first third of the contest, hard ones in the second half.
      const first = 0.5 * (1 - share);
      const last = Math.min(1, first + 0.25 + (1 - share));
      let progress = first + ((last - first) * random.integer(1_000_000)) / 1_000_000;
      let verdict: PlannedSubmission["verdict"] = isSolved ? "AC" : "WA";
      do {
        planned.push({ atMs: fromMs + Math.max(0, progress) * (toMs - fromMs), node, problem, verdict, costMs });
        progress -= 0.02;
        verdict = "WA";
      } while (random.chance(REJECTION_CHANCE));
    }
  }
  return planned.sort((a, b) => a.atMs - b.atMs);
}
