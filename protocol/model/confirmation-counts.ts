/** How many verdicts the organizer's machines vouch for. */
import { counted } from "./words.ts";

export interface ConfirmationCounts {
  /** The verdicts of the contest, except unconfirmed ones that cannot affect a rank or a grade. */
  readonly verdicts: number;
  /** Those that an organizer's machine has signed or run again. */
  readonly confirmed: number;
  /** Those of the confirmed ones that replaced a different verdict of the peers. */
  readonly corrected: number;
}

export function confirmationsText({ verdicts, confirmed, corrected }: ConfirmationCounts): string {
  const corrections = corrected === 0 ? "" : `, ${corrected} of them after a correction`;
  return `${confirmed} of ${counted(verdicts, "verdict")} confirmed by the organizer's machines${corrections}`;
}
