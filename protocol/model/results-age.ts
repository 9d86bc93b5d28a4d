/** Whether a scoreboard is final, and how old it is. Every scoreboard and export states this. */
import { type Instant, utcText } from "./time.ts";

export interface ResultsAge {
  readonly final: boolean;
  /** The time of the finalization, or else of the last change that this machine has heard of. */
  readonly asOf: Instant;
}

/** For example "not final, as of 2026-03-05 14:07:31 UTC". */
export function resultsAgeText({ final, asOf }: ResultsAge): string {
  const time = utcText(asOf).replace(/T(.{8}).*/, " $1 UTC");
  return `${final ? "final" : "not final"}, as of ${time}`;
}
