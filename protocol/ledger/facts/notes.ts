/** The public notes of a ledger's scoreboard. */
import { type FinalizationSummary, type ResultNotes, resultNotes } from "../../contest/index.ts";
import { leftOpenIn } from "../administration/left-open.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { type FinalizationRecord, finalizationsOf, outagesOf, restingOnCouncil } from "./reports.ts";

/** Every submission rests on the council until the organizer's stamp is logged, which normally takes a moment. */
const STAMPED_WITHIN_MS = 15_000;

/** The submissions on the scoreboard whose times rest on a council's stamp alone. */
export function councilTimed(ledger: Ledger, now: number): readonly LedgerSubmission[] {
  const isFinal = ledger.administration.finalized !== null;
  return restingOnCouncil(ledger).flatMap(({ fact, time }) => {
    const submission = ledger.submissions.get(fact.id);
    if (submission === undefined || submission.practice) return [];
    return time.source === "council" && !isFinal && now - submission.loggedAt < STAMPED_WITHIN_MS ? [] : [submission];
  });
}

/** A quick test. If it is false, the notes are empty. */
export function mayHaveNotes(ledger: Ledger, now: number): boolean {
  const { facts, submissions } = ledger;
  const { marked, unstamped, decided } = facts.result;
  if (
    marked.size + decided.rejections.length > 0 ||
    decided.finalizations.length > 1 ||
    leftOpenIn(ledger) !== undefined
  )
    return true;
  const [oldest] = unstamped;
  if (oldest === undefined) return false;
  return facts.final !== null || now - (submissions.get(oldest)?.loggedAt ?? 0) >= STAMPED_WITHIN_MS;
}

export function summaryOf({
  finalization,
  added,
  removed,
  changed,
  decisions,
}: FinalizationRecord): FinalizationSummary {
  const counts = { added: added.length, removed: removed.length, changed: changed.length };
  return { at: finalization.at, ...counts, decisions: decisions.length };
}

export function resultNotesOf(ledger: Ledger, now: number): ResultNotes {
  const { rules, teams } = ledger.standings;
  const notes = resultNotes(rules.problems, teams, councilTimed(ledger, now), finalizationsOf(ledger).map(summaryOf));
  const leftOpen = leftOpenIn(ledger);
  return {
    ...notes,
    ...(notes.councilTimed > 0 && wasAsleep(ledger) && { wasAsleep: true }),
    ...(leftOpen !== undefined && { leftOpen }),
  };
}

/** Whether the organizer's machine was off in every outage that a time rests on. */
export function wasAsleep(ledger: Ledger): boolean {
  // A rejected time stays on a final scoreboard until the next finalization.
  const outages = outagesOf(ledger).filter(({ submissions, isRejected }) => isRejected || submissions.length > 0);
  return outages.length > 0 && outages.every(({ off }) => off.length > 0);
}
