/** Shows a submission's result as the jury has overridden it. Nodes and guests' browsers both use this. */
import type { Instant, Verdict } from "../model/index.ts";
import { scoreFor } from "./cell.ts";
import type { ScoredProblem } from "./rules.ts";

export interface OverrideView {
  readonly at: Instant;
  readonly reason: string;
  /** Null under ICPC rules. */
  readonly pointsMicros: number | null;
  /** What the judges found. */
  readonly judged: { readonly verdict: Verdict; readonly scoreMicros: number };
}

interface Result {
  readonly verdict: Verdict | null;
  readonly scoreMicros: number | null;
  readonly override?: OverrideView;
}

export function withOverride<Shown extends Result>(
  result: Shown,
  problem: ScoredProblem | undefined,
  ruling: (Omit<OverrideView, "judged"> & { readonly verdict: Verdict | null }) | undefined,
): Shown {
  if (ruling?.verdict == null || problem === undefined || result.verdict === null) return result;
  const { at, reason, verdict, pointsMicros } = ruling;
  const judged = { verdict: result.verdict, scoreMicros: result.scoreMicros ?? 0 };
  const scoreMicros = scoreFor(problem, pointsMicros ?? (verdict === "AC" ? problem.pointsMicros : 0));
  return { ...result, verdict, scoreMicros, override: { at, reason, pointsMicros, judged } };
}
