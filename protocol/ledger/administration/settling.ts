/** The commands with which an organizer gives up on work that would otherwise keep the contest from being finalized. */
import { isOverForAll } from "../../contest/index.ts";
import { type Hash, type Instant, rule } from "../../model/index.ts";
import { mayHaveDisputePanel } from "../disputes/panel.ts";
import type { Heard, Hearing } from "../disputes/state.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import type { Rejudging } from "./state.ts";

export const maySettle = rule(({ administration }: Ledger, at: number): boolean => {
  return isOverForAll(administration.timeline, at);
});

export function dismissible(ledger: Ledger, id: Hash, at: number): LedgerSubmission | undefined {
  const pending = maySettle(ledger, at) ? ledger.pending.get(id) : undefined;
  return pending?.verdict === null ? pending : ledger.administration.deadLetters.get(id);
}

/** The open disputes that finalizing waits for. */
export const awaitedDisputes = rule((ledger: Ledger): readonly Hearing[] => {
  const open = [...ledger.disputes.open.values()];
  // A dispute holds nothing up once the machines that could hear it have left.
  return open.filter(
    (hearing) => !isRuledOn(ledger, hearing.submission) && mayHaveDisputePanel(ledger, hearing, "present"),
  );
});

/** Whether the jury has decided what the submission counts for, so that no further verdict is needed. */
export const isRuledOn = rule(({ administration }: Ledger, submission: LedgerSubmission): boolean => {
  const isOverridden = (submission.override ?? submission.sealedOverride) !== undefined;
  return isOverridden || administration.disqualified.has(submission.submitter);
});

/** The final results show a later ruling only after the next finalization. */
export function isRuledOnByNow(ledger: Ledger, submission: LedgerSubmission): boolean {
  const action = ledger.facts.result.decided.inForce.get(`override/${submission.id}`)?.action;
  const ruling = action?.type === "override" ? action.ruling : undefined;
  return isRuledOn(ledger, submission) || (ruling?.type === "open" && ruling.verdict !== null);
}

export function closeDisputes({ disputes }: Ledger, at: Instant): void {
  for (const { submission, before, by, reason, dissents, at: openedAt } of disputes.open.values()) {
    const hearing = { submission: submission.id, by, reason, dissenters: [...dissents.keys()], openedAt, before };
    const heard: Heard = { ...hearing, at, after: null, outcome: "undecided", liars: [] };
    disputes.heard.push(heard);
    disputes.decided.set(before, heard);
  }
  disputes.open.clear();
}

/** A rejudging need not wait for a team that hides its source, once that submission is ruled on. */
export const mayApply = rule((ledger: Ledger, { status, submissions, results }: Rejudging): boolean => {
  if (status !== "judging") return status === "judged";
  return submissions.every((each) => results.has(each.id) || (isStuck(each) && isRuledOn(ledger, each)));
});

/** A leader that had the source may have assigned it, and its successor cannot do that again. */
function isStuck({ phase, lacksSource }: LedgerSubmission): boolean {
  return phase === "accepted" || lacksSource === true;
}

/** The reason of a ruling that is given without having seen the program, and removed if that arrives. */
export const SOURCE_WITHHELD = "The team's machine did not deliver the source, so its verdict cannot be checked.";

/**
 * Whether this override is for a withheld source. The log marks that only by its reason, so the sentence must not
 * change.
 */
export function isForWithheldSource(override: LedgerSubmission["override"]): boolean {
  return override?.reason === SOURCE_WITHHELD;
}
