/** Which verdicts an organizer's machine has vouched for, and which ones still wait for that. */
import { isFull, isScored, type JudgedSubmission } from "../../contest/index.ts";
import type { ConfirmationCounts } from "../../model/confirmation-counts.ts";
import { DISPUTE_PANEL, type NodeId, rule, TRUSTED } from "../../model/index.ts";
import { isErased } from "../administration/rejudging.ts";
import { hasLateFacts } from "../facts/finalizing.ts";
import { keepsSecrets } from "../secrecy/judges.ts";
import type { Ledger } from "../state.ts";
import { isSealed, type LedgerSubmission } from "../submission.ts";

/** Whether an organizer's machine has signed the verdict in force, or has run it again with the same result. */
export function isConfirmed(submission: LedgerSubmission): boolean {
  return isSignedAlone(submission) || wasRerun(submission);
}

/** Whether the verdict in force has the signature of one machine of the organizer's, and no majority's. */
export function isSignedAlone({ verdict }: LedgerSubmission): boolean {
  if (verdict === null) return false;
  const { cluster } = verdict.statement;
  // Only a trusted judge decides a dispute alone. A panel of peers needs at least three signatures.
  return cluster === TRUSTED || (cluster === DISPUTE_PANEL && verdict.voters.length === 1);
}

/** Whether a confirmation has upheld or produced the verdict in force. Peers can no longer overturn it. */
export function wasRerun({ verdict, confirmation }: LedgerSubmission): boolean {
  return verdict !== null && confirmation?.attempt === verdict.statement.attempt;
}

/** Whether the verdict may have won points. An encrypted one counts as such, so that no order of work reveals it. */
export function mayScore(submission: LedgerSubmission): boolean {
  const statement = submission.verdict?.statement;
  if (statement === undefined) return false;
  if (isSealed(submission) || statement.verdict === "AC" || statement.scoreMicros > 0) return true;
  // Nothing forces a liar's total to be the sum of its parts.
  const { groupScoresMicros, testValues = [] } = statement;
  return groupScoresMicros.some((score) => score > 0) || testValues.some((value) => value !== null);
}

/** Whether the submission can be run again, and its verdict can still change. */
export function isReviewable(ledger: Ledger, submission: LedgerSubmission): boolean {
  if (isErased(ledger, submission)) return false;
  if (ledger.administration.finalized !== null && !cameAfterFinalizing(ledger, submission)) return false;
  return submission.verdict !== null && submission.rejudging === null;
}

/**
 * Finalizing does not wait for Ann's second solution if her first one is confirmed. But if the organizer then rejects
 * the outage in which she sent the first, the next finalization rests on the second. Until then, the scoreboard keeps
 * the figures that were finalized. It has none for a verdict that was encrypted, so such a verdict is confirmed only if
 * a correction cannot change the finalized scoreboard.
 */
export function mayMatterAgain(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { id, finalFigures, verdict, rejudging } = submission;
  if (verdict === null || rejudging !== null || isConfirmed(submission)) return false;
  if (ledger.facts.final?.submissions.has(id) !== true || isErased(ledger, submission)) return false;
  return hasLateFacts(ledger) && (finalFigures !== undefined || !relevanceToStandings(ledger)(submission));
}

/** Such a verdict belongs to work from a room that was cut off, or was given again because a fork had lost it. */
function cameAfterFinalizing({ facts }: Ledger, { heldOut, practice, verdict }: LedgerSubmission): boolean {
  if (facts.final === null) return false;
  return heldOut === "not-finalized" || (!practice && (verdict?.block ?? 0) > facts.final.block);
}

export const awaitsConfirmation = rule((ledger: Ledger, submission: LedgerSubmission): boolean => {
  if (!isReviewable(ledger, submission)) return mayMatterAgain(ledger, submission);
  // This includes late submissions, because they can count in a grade.
  if (!isConfirmed(submission)) return true;
  // At a secret level the trusted judges hear every dispute anyway.
  if (keepsSecrets(ledger)) return false;
  // Liars can get an honest node excluded over any verdict, so every disagreement is decided.
  if (submission.testimony !== undefined) return true;
  // No panel can overturn it, so a dispute asks the organizer's machines for another run.
  return wasRerun(submission) && ledger.disputes.open.has(submission.id);
});

/**
 * Returns a test of whether another verdict for a submission could change a rank or a grade. Otherwise one team could
 * hold up the results for hours by resubmitting a slow solution. The test is valid until the ledger changes.
 */
export function createRelevanceTest(ledger: Ledger): (submission: LedgerSubmission) => boolean {
  // The standings are still those of the last finalization, so they do not show what the next one rests on.
  return hasLateFacts(ledger) ? () => true : relevanceToStandings(ledger);
}

function relevanceToStandings(ledger: Ledger): (submission: LedgerSubmission) => boolean {
  const { administration, standings } = ledger;
  const solutionsByTeam = new Map<NodeId, readonly JudgedSubmission[]>();
  return (submission) => {
    const { submitter, problem, at, index } = submission;
    if (administration.disqualified.has(submitter)) return false;
    if (standings.rules.withdrawn?.includes(problem) === true) return false;
    // The running time or memory counts even under an override, and a later solution can improve it.
    if (submission.measure !== undefined) return true;
    if (submission.override !== undefined) return false;
    const solutions = solutionsByTeam.get(submitter) ?? unbeatableSolutions(ledger, submitter);
    solutionsByTeam.set(submitter, solutions);
    return !solutions.some((each) => each.problem === problem && (each.at - at || each.index - index) < 0);
  };
}

/** The team's first confirmed solution of each problem in which later submissions cannot change its score. */
function unbeatableSolutions({ standings, submissions }: Ledger, team: NodeId): readonly JudgedSubmission[] {
  const { rules } = standings;
  if (rules.type === "ioi" && rules.scoreMode === "last") return [];
  const first = new Map<string, JudgedSubmission>();
  for (const each of standings.submissions.get(team) ?? []) {
    const problem = rules.problems.find(({ id }) => id === each.problem);
    const submission = submissions.get(each.id);
    if (problem === undefined || submission === undefined || first.has(problem.id)) continue;
    const canBeImproved = problem.fullScoreMicros === null || problem.optimization !== undefined;
    if (rules.type === "ioi" && canBeImproved) continue;
    if (isConfirmed(submission) && isScored(rules, each) && isFull(rules, problem, each)) first.set(problem.id, each);
  }
  return [...first.values()];
}

export function confirmationCounts(ledger: Ledger): ConfirmationCounts {
  const counts = { verdicts: 0, confirmed: 0, corrected: 0 };
  const isRelevant = createRelevanceTest(ledger);
  for (const submission of ledger.submissions.values()) {
    if (submission.verdict === null || submission.practice) continue;
    if (!isConfirmed(submission) && !isRelevant(submission)) continue;
    counts.verdicts += 1;
    if (isConfirmed(submission)) counts.confirmed += 1;
    if (wasRerun(submission) && submission.confirmation?.replaced !== undefined) counts.corrected += 1;
  }
  return counts;
}
