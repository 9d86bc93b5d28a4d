/** The parameters of a refusal. They travel beside its code, so that the page can say them in any language. */
import type { Language } from "./language.ts";
import type { ReasonToWait, GuardedStep } from "./doubts.ts";

export interface ErrorDetails {
  readonly step?: GuardedStep;
  readonly doubts?: readonly ReasonToWait[];
  /** Verdicts are unconfirmed only because the machine that confirmed the others has stopped. */
  readonly lacksOnlyJudge?: true;
  readonly bytesMax?: number;
  readonly charactersMax?: number;
  readonly filesMax?: number;
  /** For one problem. */
  readonly submissionsMax?: number;
  /** How long to wait before trying again. */
  readonly waitSeconds?: number;
  /** The languages that are allowed instead. */
  readonly languages?: readonly Language[];
  readonly filename?: string;
  /** The organizers' own words. */
  readonly pausedFor?: string;
}
