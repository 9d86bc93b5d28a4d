/** Whether a scoreboard is final, and how old it is. Every scoreboard and export states this. */
import { type Instant, secondText } from "./time.ts";

export interface ResultsAge {
  readonly final: boolean;
  /** The time of the finalization, or else of the last change that this machine has heard of. */
  readonly asOf: Instant;
}

/** For example "not final, as of 2026-03-05 14:07:31 UTC". */
export function resultsAgeText({ final, asOf }: ResultsAge): string {
  return `${final ? "final" : "not final"}, as of ${secondText(asOf)}`;
}
