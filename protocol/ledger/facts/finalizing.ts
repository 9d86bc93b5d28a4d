/** What the next finalization would name, and how it would differ from the one in force. */
import { isOverFor, newStandings, record, type Standings } from "../../contest/index.ts";
import type { Instant } from "../../model/index.ts";
import type { Figures, Findings } from "../../model/messages/facts.ts";
import { affectsRanking, compareDecisions } from "../../result/decisions.ts";
import type { Decision } from "../../result/facts.ts";
import { findingsOf } from "../../result/finalization.ts";
import { countedDecisions } from "../../result/result.ts";
import { openedOverride, overrideOf } from "../administration/overrides.ts";
import { describedTeamsOf } from "../administration/teams.ts";
import type { Ledger } from "../state.ts";
import { isSealed, judged, type LedgerSubmission, openedVerdict } from "../submission.ts";
import { rankedUnder, rulesUnder } from "./showing.ts";
import type { FactBook } from "./state.ts";

/** The decisions about the ranking that the finalization in force does not name. */
export function lateDecisions({ result, final }: FactBook): readonly Decision[] {
  if (final === null) return [];
  return countedDecisions(result).filter((decision) => {
    if (!affectsRanking(decision.action) || final.decisions.has(decision.id)) return false;
    // After finalizing, that command can only reset a login.
    return decision.action.type !== "teams" || compareDecisions(decision, final.finalization) < 0;
  });
}

/** Whether facts have arrived that only another finalization can include. */
export function hasLateFacts({ facts }: Ledger): boolean {
  return facts.late.size > 0 || lateDecisions(facts).length > 0;
}

/** Whether the submission is on the scoreboard, or would be after another finalization. */
export function mayCount({ practice, heldOut }: LedgerSubmission): boolean {
  return !practice || heldOut === "not-finalized";
}

export function nextFindings(ledger: Ledger, { result }: FactBook): readonly Findings[] {
  return findingsOf(result, describedTeamsOf(ledger), (id) => figuresOf(ledger.submissions.get(id)));
}

function figuresOf(submission: LedgerSubmission | undefined): Figures | undefined {
  if (submission === undefined || isSealed(submission)) return undefined;
  if (submission.verdict === null) return submission.finalFigures;
  const { verdict, scoreMicros, groupScoresMicros, costMax, memoryBytesMax, testValues } = submission.verdict.statement;
  return { verdict, scoreMicros, groupScoresMicros, costMax, memoryBytesMax, ...(testValues && { testValues }) };
}

/**
 * The standings after the next finalization.
 * @param keyOf the key of a frozen verdict, which only a sage has
 */
export function nextStandings(
  ledger: Ledger,
  { result }: FactBook,
  keyOf: (submission: LedgerSubmission) => Uint8Array | undefined,
): Standings {
  const { decided, timeline } = result;
  const teams = rankedUnder(decided, describedTeamsOf(ledger));
  const standings = newStandings(rulesUnder(ledger.basis, decided, timeline), teams);
  for (const [id, { status, at }] of result.outcomes) {
    const logged = ledger.submissions.get(id);
    if (status !== "counts" || logged === undefined) continue;
    const ruling = decided.inForce.get(`override/${id}`);
    const key = logged.sealed === true || ruling !== undefined ? keyOf(logged) : undefined;
    const submission: LedgerSubmission = {
      ...logged,
      at,
      afterEnd: isOverFor(timeline, logged.submitter, at),
      finalFigures: figuresOf(logged),
      ...(key && { resultKey: key, verdict: logged.verdict && openedVerdict(logged.verdict, key) }),
    };
    submission.override = ruling && rulingOf(ledger, submission, ruling);
    record(standings, judged(submission));
  }
  return standings;
}

export function rulingOf(
  ledger: Ledger,
  submission: LedgerSubmission,
  { id, by, at, action }: Decision,
): LedgerSubmission["override"] {
  if (action.type !== "override") return undefined;
  const order = { id, by, at: at as Instant };
  if (action.ruling.type === "open") return overrideOf(order, action.ruling);
  const { resultKey } = submission;
  return (
    resultKey &&
    openedOverride(ledger, { ...submission, sealedOverride: { ...order, box: action.ruling.box } }, resultKey)
  );
}
