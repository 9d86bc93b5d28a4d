/**
 * A submission has only `ATTEMPTS_MAX` attempts, and a correction needs one. The fold rations them,
 * because a dishonest leader could otherwise use them all up (protocol.md §7, "Confirmation").
 */
import { rule } from "../model/index.ts";
import { ATTEMPTS_MAX } from "../model/messages/evaluation.ts";
import type { Ledger } from "./state.ts";
import type { LedgerSubmission } from "./submission.ts";

/** A leader may retry as often as it likes up to here. The rest is for panels, replays and rejudgings. */
export const FREE_ATTEMPTS_MAX = 900;
/** More than one, because a rejudging that is applied after a correction can need another. */
const RESERVED_FOR_CORRECTIONS = 10;

/** Whether the remaining attempts belong to corrections. */
export const isOutOfAttempts = rule((_ledger: Ledger, { assignments }: LedgerSubmission): boolean => {
  return assignments.length >= ATTEMPTS_MAX - RESERVED_FOR_CORRECTIONS;
});

export const mayAssignAgain = rule((ledger: Ledger, submission: LedgerSubmission): boolean => {
  const { assignments, triesFrom } = submission;
  if (assignments.length < FREE_ATTEMPTS_MAX) return true;
  if (isOutOfAttempts(ledger, submission)) return false;
  return assignments.length - triesFrom < ledger.basis.manifest.attemptsMax;
});
