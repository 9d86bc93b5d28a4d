/** Ends the verification of a package's own submission once its outcome is certain. */
import type { TestResult, Verdict } from "../../protocol/model/verdict.ts";

export interface EarlyStop {
  /** The outcome is certain once a test gets one of the verdicts that are listed under its id. */
  readonly verdicts: Readonly<Record<string, readonly Verdict[]>>;
  /** A group must also have given points. */
  readonly needsPoints?: boolean;
  /** Judging continues until the tests have cost this much, so that a quick submission still gets its score. */
  readonly costMin: number;
}

/** Unwinds the walk over the groups. */
export class StoppedEarly extends Error {
  override readonly name = "StoppedEarly";
}

/** The points of the groups of `secret` that have ended. */
export function earnedMicros(points: ReadonlyMap<string, number>): number {
  return [...points].reduce((sum, [id, micros]) => sum + (id.startsWith("secret/") ? micros : 0), 0);
}

export function isCertain(
  stop: EarlyStop,
  results: readonly TestResult[],
  points: ReadonlyMap<string, number>,
): boolean {
  return (
    results.some(({ id, verdict }) => Object.hasOwn(stop.verdicts, id) && stop.verdicts[id]?.includes(verdict)) &&
    results.reduce((sum, { cost }) => sum + cost, 0) >= stop.costMin &&
    (stop.needsPoints !== true || earnedMicros(points) > 0)
  );
}
