/**
 * The jury's overrides. The judges' certified verdict stays in the ledger, so disputes and audits still check it. An
 * override counts instead of it until the jury removes the override, even after a rejudging.
 */
import type { Action } from "../../model/index.ts";
import type { Ruling } from "../../model/messages/jury.ts";
import { openRuling } from "../../model/sealed-ruling.ts";
import { problemOf } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import { isSealed, type LedgerSubmission, type Override, rescore } from "../submission.ts";
import type { LoggedAdminCommand } from "./state.ts";
import { hasMaximum } from "../../contest/index.ts";

type OverrideAction = Extract<Action, { readonly type: "override" }>;

export type OverrideError = "unknown-submission" | "not-judged" | "not-overridden" | "bad-points" | "wrongly-sealed";

export function validateOverride(
  ledger: Ledger,
  { submission: id, ruling }: OverrideAction,
): OverrideError | undefined {
  const submission = ledger.submissions.get(id);
  if (submission === undefined) return "unknown-submission";
  if (submission.verdict === null && submission.lacksSource !== true) return "not-judged";
  // An encrypted ruling may arrive just after the unfreeze. An open one must never reveal a frozen verdict.
  if (ruling.type === "sealed") return submission.sealed === true ? undefined : "wrongly-sealed";
  return isSealed(submission) ? "wrongly-sealed" : validateRuling(ledger, submission, ruling);
}

export function validateRuling(
  ledger: Ledger,
  submission: LedgerSubmission,
  ruling: Ruling,
): OverrideError | undefined {
  if (ruling.verdict === null) return submission.override === undefined ? "not-overridden" : undefined;
  if (ledger.basis.manifest.rules.type === "icpc") return ruling.pointsMicros === null ? undefined : "bad-points";
  const problem = problemOf(ledger, submission.problem);
  const max = problem !== undefined && !hasMaximum(problem) ? Number.POSITIVE_INFINITY : (problem?.pointsMicros ?? 0);
  return ruling.pointsMicros !== null && ruling.pointsMicros <= max ? undefined : "bad-points";
}

export function applyOverride(ledger: Ledger, { id, by, at }: LoggedAdminCommand, action: OverrideAction): void {
  const submission = ledger.submissions.get(action.submission) as LedgerSubmission;
  const { ruling } = action;
  if (ruling.type === "open") {
    submission.override = overrideOf({ id, by, at }, ruling);
    if (submission.sealedOverride !== undefined) submission.sealedOverride = undefined;
  } else {
    submission.sealedOverride = { id, by, at, box: ruling.box.slice() };
    if (submission.resultKey !== undefined) openOverride(ledger, submission, submission.resultKey);
  }
  rescore(ledger.standings, submission);
}

/** Called when the result key is logged. A ruling that does not decrypt, or is invalid, counts as no override. */
export function openOverride(ledger: Ledger, submission: LedgerSubmission, resultKey: Uint8Array): void {
  if (submission.sealedOverride === undefined) return;
  submission.override = openedOverride(ledger, submission, resultKey);
  submission.sealedOverride = undefined;
}

export function openedOverride(
  ledger: Ledger,
  submission: LedgerSubmission,
  resultKey: Uint8Array,
): Override | undefined {
  if (submission.sealedOverride === undefined) return submission.override;
  const { box, ...order } = submission.sealedOverride;
  const ruling = openRuling(box, resultKey);
  const isValid = ruling !== undefined && validateRuling(ledger, submission, ruling) === undefined;
  return isValid ? overrideOf(order, ruling) : undefined;
}

export function overrideOf(order: Pick<Override, "id" | "by" | "at">, ruling: Ruling): Override | undefined {
  const { verdict, pointsMicros, reason } = ruling;
  return verdict === null ? undefined : { ...order, verdict, pointsMicros, reason };
}
