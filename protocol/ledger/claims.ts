/** Which claimed times await a decision. The organizer's list and the team's own view both follow this rule. */
import { boardOf, isPending } from "../contest/index.ts";
import type { Action, NodeId } from "../model/index.ts";
import { timeToAccept, validateTime } from "./attestation.ts";
import { overtakenSubmissions } from "./facts/overtaken.ts";
import { boardFrom, isOnTime } from "./grading.ts";
import { problemsWithPretests } from "./secrecy/final-tests.ts";
import { isPretested, problemOf } from "./secrecy/tests.ts";
import type { Ledger } from "./state.ts";
import { judged, type LedgerSubmission } from "./submission.ts";
import { submissionsBy } from "./submission-index.ts";
import { supposing } from "./supposing.ts";

export interface Claim {
  readonly submission: LedgerSubmission;
  readonly at: number;
  /** Only the order of the team's attempts is at stake. */
  readonly isOvertaken?: true;
}

export type Acceptance = Extract<Action, { readonly type: "accept-time" }>;

/** No time is promised more exactly than this. A shorter delay is listed only if it has missed the end. */
const DELAY_MS_MIN = 5_000;

/** The times that can still be accepted, of everyone or of one team for one problem. Oldest first. */
export function claimsIn(ledger: Ledger, only?: Pick<LedgerSubmission, "submitter" | "problem">): readonly Claim[] {
  const isWanted = ({ id, problem, dismissed }: LedgerSubmission): boolean => {
    if (dismissed || (only !== undefined && problem !== only.problem)) return false;
    // After a finalization, a submission keeps its old time even though the claim has been accepted.
    return ledger.facts.result.outcomes.get(id)?.time.source !== "accepted";
  };
  const claims = new Map<string, Claim>();
  const offer = (claim: Claim): void => {
    if (validateTime(ledger, claim.submission, claim.at) === undefined) claims.set(claim.submission.id, claim);
  };
  for (const each of overtakenSubmissions(ledger, only?.submitter))
    if (isWanted(each.submission)) offer({ ...each, isOvertaken: true });
  // The team's own time restores the order too, so it replaces the other claim.
  for (const submission of delayedSubmissions(ledger, only?.submitter).filter(isWanted)) {
    const at = timeToAccept(ledger, submission, DELAY_MS_MIN);
    if (at !== undefined) offer({ submission, at });
  }
  return [...claims.values()].sort((a, b) => a.at - b.at);
}

function delayedSubmissions(ledger: Ledger, team: NodeId | undefined): readonly LedgerSubmission[] {
  const { claims } = ledger.administration;
  if (team !== undefined) return submissionsBy(ledger, team).filter(({ id }) => claims.has(id));
  return [...claims].flatMap((id) => ledger.submissions.get(id) ?? []);
}

export function acceptanceOf({ submission, at }: Claim, reason = ""): Acceptance {
  return { type: "accept-time", submission: submission.id, at, reason };
}

/** Whether the claims of one team for one problem could change a result. */
export function claimsMatter(ledger: Ledger, team: NodeId, claims: readonly Claim[], now: number): boolean {
  const isUnknown = ({ submission }: Claim): boolean => {
    if (!submission.practice) return false;
    return lacksResult(ledger, submission) || problemOf(ledger, submission.problem)?.optimization !== undefined;
  };
  if (!ledger.standings.teams.has(team)) return false;
  if (claims.some(isUnknown)) return true;
  if (claims.every((claim) => isHarmless(ledger, claim))) return false;
  const actions = claims.map((claim) => acceptanceOf(claim));
  return changesScore(ledger, team, actions, now);
}

export function changesScore(ledger: Ledger, team: NodeId, actions: readonly Action[], at: number): boolean {
  return scoreAfter(ledger, team, [], at) !== scoreAfter(ledger, team, actions, at);
}

/**
 * All that decides a team's rank or grade, as a text to compare. It scores only that team, so it is cheap enough to
 * decide what is listed.
 */
export function scoreAfter(ledger: Ledger, team: NodeId, actions: readonly Action[], at: number): string {
  const supposed = supposing(ledger, { actions, at, only: team });
  const { rules, sharedRanks, rows } = boardOf(supposed.standings, null);
  const { solved, penaltyMinutes, penaltySeconds, pointsMicros, measured, cells = [] } = rows[0] ?? {};
  const solvedAt = cells.flatMap((cell) => (cell.solved ? (cell.seconds ?? cell.minutes ?? 0) : []));
  const tieBreak = rules === "icpc" && sharedRanks !== true ? Math.max(0, ...solvedAt) : 0;
  const all = [...supposed.submissions.values()].filter(({ dismissed }) => !dismissed);
  const onTime = all.filter((each) => isOnTime(supposed, each));
  const [graded] = boardFrom(supposed, onTime.map(judged)).rows;
  // Relative points compare the teams, so a team that is scored alone gets all of them for any valid answer.
  const relative = all
    .filter(({ practice, problem }) => !practice && problemOf(ledger, problem)?.optimization !== undefined)
    .sort((a, b) => a.at - b.at)
    .map(({ id }) => id);
  const ranked = [solved, penaltyMinutes, penaltySeconds, pointsMicros, measured, tieBreak, ...relative];
  return [...ranked, graded?.solved, graded?.pointsMicros].join();
}

/** Slow lines delay thousands of submissions, and most of them can be ruled out without scoring anything. */
function isHarmless(ledger: Ledger, { submission, at }: Claim): boolean {
  if (submission.practice) return false;
  if (ledger.standings.rules.type === "icpc" && judged(submission).verdict === "AC") return false;
  return !submissionsBy(ledger, submission.submitter).some((other) => at <= other.at && other.at < submission.at);
}

export function lacksResult(ledger: Ledger, submission: LedgerSubmission): boolean {
  if (isPending(judged(submission))) return true;
  const { problem, override } = submission;
  return override === undefined && isPretested(ledger, submission) && problemsWithPretests(ledger).includes(problem);
}
