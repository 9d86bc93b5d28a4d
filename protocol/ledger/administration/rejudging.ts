/**
 * Rejudging: selects submissions and collects their new verdicts. The old ones stand until the organizer applies them.
 */
import { type Hash, type Instant, type NodeId, rule, type Selection, type Verdict } from "../../model/index.ts";
import { recordDone } from "../scheduling/scheduler.ts";
import { judgedRevision, revisionFor } from "../secrecy/tests.ts";
import type { Ledger } from "../state.ts";
import { isSealed, type LedgerSubmission, type LedgerVerdict, rescore } from "../submission.ts";
import type { Rejudging } from "./state.ts";

/** The maximum size of a rejudging, which leaves room in the queue for the live contest. */
const REJUDGED_MAX = 100_000;

/** The settled submissions that a selection means, in the order of their receipts. */
export function startRejudging(ledger: Ledger, selection: Selection): readonly LedgerSubmission[] {
  const one = selection.submission === null ? undefined : ledger.submissions.get(selection.submission);
  const from = selection.submission === null ? ledger.submissions.values() : one === undefined ? [] : [one];
  const found: LedgerSubmission[] = [];
  for (const submission of from) {
    if (found.length >= REJUDGED_MAX) break;
    if (isSelected(ledger, selection, submission)) found.push(submission);
  }
  return found;
}

/** Counts the submissions that could be rejudged, grouped by the fields that a selection can filter on. */
export function rejudgeable(
  ledger: Ledger,
): readonly (Pick<LedgerSubmission, "problem" | "language"> & { readonly verdict: Verdict; submissions: number })[] {
  const groups = new Map<string, ReturnType<typeof rejudgeable>[number]>();
  for (const submission of ledger.submissions.values()) {
    const verdict = submission.verdict?.statement.verdict;
    if (verdict === undefined || !isSelected(ledger, ALL, submission)) continue;
    const { problem, language } = submission;
    const key = `${problem} ${language} ${verdict}`;
    const group = groups.get(key) ?? { problem, language, verdict, submissions: 0 };
    group.submissions += 1;
    groups.set(key, group);
  }
  return [...groups.values()];
}

const ALL: Selection = { submission: null, problem: null, language: null, verdict: null };

/** Judging it again would wait for its source forever. */
export function isErased({ administration }: Ledger, { submitter }: LedgerSubmission): boolean {
  return administration.teams.get(submitter)?.erased === true;
}

/** Late work can count in a grade, so it needs the same tests as any other. */
export const followsTests = rule(({ administration }: Ledger, { practice, heldOut }: LedgerSubmission): boolean => {
  if (heldOut === "not-finalized") return true;
  return !practice || administration.finalized === null;
});

function isSelected(ledger: Ledger, selection: Selection, submission: LedgerSubmission): boolean {
  if (isErased(ledger, submission) || !followsTests(ledger, submission)) return false;
  const { verdict, dismissed, phase, rejudging } = submission;
  if (verdict === null || phase !== "settled" || dismissed || rejudging !== null) return false;
  return (
    (selection.problem === null || selection.problem === submission.problem) &&
    (selection.language === null || selection.language === submission.language) &&
    // An encrypted verdict may be the selected one.
    (selection.verdict === null || isSealed(submission) || selection.verdict === verdict.statement.verdict)
  );
}

/**
 * The submissions that still count with tests which an applied rejudging was meant to replace. Cheaters can cause that
 * without a verdict that a confirmation would correct, because a confirmation uses the verdict's own tests.
 */
export function missedByRejudgings(ledger: Ledger): readonly LedgerSubmission[] {
  const { rejudgings, revisions } = ledger.administration;
  const missed = new Set<LedgerSubmission>();
  for (const rejudging of rejudgings.values()) {
    // Final tests skip submissions on purpose, and are repeated for those that they miss.
    if (rejudging.status !== "applied" || ledger.secrecy.finalRuns.has(rejudging.id)) continue;
    for (const submission of candidatesOf(ledger, rejudging)) {
      const nextTests = revisions.get(submission.problem)?.[judgedRevision(submission) ?? 0];
      const hasOldTests = nextTests !== undefined && nextTests.at <= rejudging.at;
      if (hasOldTests && hasEscaped(ledger, rejudging, submission)) missed.add(submission);
    }
  }
  return [...missed];
}

export const candidatesOf = rule(
  (ledger: Ledger, { selection, submissions }: Rejudging): Iterable<LedgerSubmission> => {
    if (selection.submission === null) return ledger.submissions.values();
    // After a fork, the command may have been logged again before its submission had a verdict.
    const named = ledger.submissions.get(selection.submission);
    return named === undefined ? submissions : [named];
  },
);

function hasEscaped(ledger: Ledger, { selection, at, results }: Rejudging, submission: LedgerSubmission): boolean {
  // Its evaluators gave no verdict, so the old one stayed.
  if (results.has(submission.id)) return results.get(submission.id) === null && isSelected(ledger, ALL, submission);
  // It was not selected, because its verdict was false at the time, held back, or on the other side of a fork.
  return submission.at <= at && isSelected(ledger, selection, submission);
}

/** Whether a submission that a rejudging of many may mean is about to get a verdict from replaced tests. */
export function isJudgingOnOldTests(ledger: Ledger, selection: Selection, now: number): boolean {
  if (selection.submission !== null) return false;
  for (const submission of ledger.pending.values()) {
    const { problem, language, assignments, validFrom } = submission;
    if (problem !== (selection.problem ?? problem) || language !== (selection.language ?? language)) continue;
    const current = revisionFor(ledger, submission, now);
    const usesOldTests = assignments.slice(validFrom).some(({ revision }) => revision < current);
    if (usesOldTests && followsTests(ledger, submission)) return true;
  }
  return false;
}

export function requeue(
  ledger: Ledger,
  order: {
    readonly id: Hash;
    readonly by: NodeId;
    readonly at: Instant;
    readonly selection: Selection;
    readonly reason: string;
  },
  submissions = startRejudging(ledger, order.selection),
): void {
  const before = new Map<Hash, LedgerVerdict>();
  for (const submission of submissions) {
    if (submission.verdict !== null) before.set(submission.id, submission.verdict);
    submission.phase = "accepted";
    submission.rejudging = order.id;
    submission.triesFrom = submission.assignments.length;
    submission.validFrom = submission.assignments.length;
    ledger.pending.set(submission.id, submission);
    ledger.administration.waiting.set(submission.id, submission);
  }
  ledger.administration.rejudgings.set(order.id, {
    ...order,
    submissions,
    before,
    results: new Map(),
    status: "judging",
  });
}

/** Records a new verdict, or null if no cluster could produce one. */
export function recordRejudged(ledger: Ledger, submission: LedgerSubmission, verdict: LedgerVerdict | null): void {
  const rejudging =
    submission.rejudging === null ? undefined : ledger.administration.rejudgings.get(submission.rejudging);
  submission.phase = "settled";
  submission.rejudging = null;
  if (rejudging?.status !== "judging") return;
  rejudging.results.set(submission.id, verdict);
  if (rejudging.results.size === rejudging.submissions.length) rejudging.status = "judged";
  if (rejudging.status === "judged" && rejudging.isApproved === true) applyRejudging(ledger, rejudging.id);
}

export function applyRejudging(ledger: Ledger, id: Hash): void {
  const rejudging = ledger.administration.rejudgings.get(id);
  if (rejudging === undefined) return;
  for (const submission of rejudging.submissions) {
    const verdict = rejudging.results.get(submission.id);
    if (verdict === undefined || verdict === null || isOutdated(ledger, submission, verdict)) continue;
    submission.verdict = verdict;
    ledger.verdicts.push(verdict);
    rescore(ledger.standings, submission);
  }
  // Final tests can be applied before they have finished, and so can a rejudging that only lacks a hidden source.
  if (rejudging.status === "judging") cancelRejudging(ledger, id);
  rejudging.status = "applied";
  dropOutdatedResults(ledger);
}

/** Whether a later rejudging, on newer tests, has been applied since this result. */
export const isOutdated = rule(
  (_ledger: Ledger, submission: LedgerSubmission, { statement }: LedgerVerdict): boolean => {
    const current = submission.verdict?.statement.attempt ?? 0;
    if (current <= statement.attempt) return false;
    const revisionOf = (attempt: number): number => submission.assignments[attempt - 1]?.revision ?? 0;
    return revisionOf(statement.attempt) < revisionOf(current);
  },
);

/** The previews of the open rejudgings must not show changes that applying them would skip. */
function dropOutdatedResults(ledger: Ledger): void {
  for (const { status, submissions, before, results } of ledger.administration.rejudgings.values()) {
    if (status !== "judging" && status !== "judged") continue;
    for (const submission of submissions) {
      const { id } = submission;
      const result = results.get(id);
      if (result != null && isOutdated(ledger, submission, result)) results.set(id, before.get(id) ?? null);
    }
  }
}

export function cancelRejudging(ledger: Ledger, id: Hash): void {
  const rejudging = ledger.administration.rejudgings.get(id);
  if (rejudging === undefined) return;
  for (const submission of rejudging.submissions) {
    if (submission.rejudging !== id) continue;
    submission.rejudging = null;
    submission.phase = "settled";
    stopJudging(ledger, submission.id);
  }
  rejudging.status = "cancelled";
}

export function stopJudging({ scheduler, pending, administration }: Ledger, submission: Hash): void {
  recordDone(scheduler, submission);
  pending.delete(submission);
  administration.waiting.delete(submission);
  administration.inWork.delete(submission);
}

/** The verdicts that a rejudging would change. */
export function changedBy(rejudging: Rejudging): readonly {
  readonly submission: LedgerSubmission;
  readonly before: LedgerVerdict;
  readonly after: LedgerVerdict;
}[] {
  return rejudging.submissions.flatMap((submission) => {
    const before = rejudging.before.get(submission.id);
    const after = rejudging.results.get(submission.id);
    if (before === undefined || after === undefined || after === null) return [];
    const same =
      before.statement.verdict === after.statement.verdict &&
      before.statement.scoreMicros === after.statement.scoreMicros;
    return same ? [] : [{ submission, before, after }];
  });
}

/** Selects one dead letter, or all of them. */
export function replayable(ledger: Ledger, submission: Hash | null): readonly LedgerSubmission[] {
  const { deadLetters } = ledger.administration;
  if (submission === null) return [...deadLetters.values()];
  const found = deadLetters.get(submission);
  return found === undefined ? [] : [found];
}

/** Puts a dead letter back into the queue with a fresh set of attempts. */
export function revive({ administration, pending }: Ledger, submission: LedgerSubmission): void {
  administration.deadLetters.delete(submission.id);
  submission.phase = "accepted";
  submission.triesFrom = submission.assignments.length;
  pending.set(submission.id, submission);
  administration.waiting.set(submission.id, submission);
}
