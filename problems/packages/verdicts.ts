/** dikast's verdicts as the problem package format sees them. */
import { type Verdict, VERDICT_TABLE, VERDICTS } from "../../protocol/model/verdict.ts";

/** The format has four verdicts for a test. Null if no test can have this one. */
const IN_FORMAT: Readonly<Record<Verdict, "AC" | "WA" | "TLE" | "RTE" | null>> = {
  AC: "AC",
  WA: "WA",
  TLE: "TLE",
  MLE: "RTE",
  OLE: "RTE",
  RE: "RTE",
  CE: null,
  JE: null,
};

export const TEST_VERDICTS: readonly Verdict[] = VERDICTS.filter((verdict) => IN_FORMAT[verdict] !== null);
export const TEST_FAILURES: readonly Verdict[] = TEST_VERDICTS.filter((verdict) => verdict !== "AC");

/** The verdicts that this one of the format stands for, worst first. */
export function verdictsBehind(name: NonNullable<(typeof IN_FORMAT)[Verdict]>): readonly Verdict[] {
  const verdicts = VERDICTS.filter((verdict) => IN_FORMAT[verdict] === name);
  return verdicts.sort((a, b) => VERDICT_TABLE[b].rank - VERDICT_TABLE[a].rank);
}
