/** Whether a scoreboard is final, and how old it is. Every scoreboard and export states this. */
import { type Instant, secondText } from "./time.ts";

export interface ResultsAge {
  readonly final: boolean;
  /** The time of the finalization, or else of the last change that this machine has heard of. */
  readonly asOf: Instant;
  /** Work has arrived that only another finalization can include. */
  readonly hasLateFacts?: true;
}

export const LATE_FACTS_TEXT = "work has arrived that the final results do not include";

/** A table that adds up several contests is final only if all of them are, and as old as the oldest other one. */
export function combinedAge(ages: readonly ResultsAge[]): ResultsAge | undefined {
  const sorted = ages.toSorted((a, b) => a.asOf - b.asOf);
  return sorted.find(({ final }) => !final) ?? sorted.at(-1);
}

/** For example "not final, as of 2026-03-05 14:07:31 UTC". A frozen scoreboard may well show another winner. */
export function resultsAgeText({ final, asOf }: ResultsAge, isFrozen = false): string {
  if (final && isFrozen) return `not final; the final results of ${secondText(asOf)} are still hidden`;
  return `${final ? "final" : "not final"}, as of ${secondText(asOf)}`;
}
