/** Accounts for every logged submission that a team signed before its end. */
import {
  type CheckedReceipt,
  type Difference,
  endOf,
  isOverFor,
  ownElapsedMs,
  ownTimelineAt,
} from "../../contest/index.ts";
import { groupedBy } from "../../model/grouping.ts";
import type { Hash, NodeId } from "../../model/index.ts";
import { timelineAsOf } from "../../result/decisions.ts";
import type { Outcome } from "../../result/outcomes.ts";
import { COUNCIL_LEAD_MS } from "../../result/times.ts";
import { isClaimDeclined } from "../administration/announced.ts";
import { type Claim, claimsMatter } from "../claims.ts";
import { isOvertaken } from "../facts/overtaken.ts";
import type { LedgerSubmission } from "../submission.ts";
import { clockText, type Context, labelOf } from "./context.ts";

export interface SignedWork {
  readonly receipts: readonly CheckedReceipt[];
  /** The delays that have changed the team's result. Its own time is only its claim, so they accuse no one. */
  readonly delays: readonly Difference[];
}

/**
 * @param official the team's submissions on the official scoreboard
 * @param changes the organizer's changes to them
 */
export function signedWorkOf(
  context: Context,
  team: NodeId,
  official: ReadonlyMap<Hash, unknown>,
  changes: readonly Difference[],
): SignedWork {
  const { ledger, decided, timeline } = context;
  const retimed = new Set(
    changes.flatMap(({ type, submission }) => (type === "verdict" || type === "unjudged" ? [] : submission)),
  );
  const receipts: CheckedReceipt[] = [];
  const claims: Claim[] = [];
  for (const outcome of ledger.facts.result.byTeam.get(team) ?? []) {
    const { id, signedAt } = outcome.fact;
    // If the end has moved, either end counts: the one that the team saw, and the official one.
    const schedules = [timelineAsOf(decided, timeline, team, signedAt), timeline];
    const isPractice = schedules.every((each) => isOverFor(each, team, signedAt));
    if (isPractice && !official.has(id) && !retimed.has(id)) continue;
    const logged = ledger.submissions.get(id) as LedgerSubmission;
    const receipt = receiptFor(context, outcome, logged, official.has(id));
    receipts.push(receipt);
    if (!logged.dismissed && isDelayed(context, outcome, logged)) claims.push({ submission: logged, at: signedAt });
  }
  // `claimsMatter` goes by the log, which says nothing about a problem on which the official results differ from it.
  const changed = new Set(changes.map(({ problem }) => problem));
  const delays = [...groupedBy(claims, ({ submission }) => labelOf(context, submission.problem))]
    .filter(([label, ofProblem]) => changed.has(label) || claimsMatter(ledger, team, ofProblem, ledger.blockAt))
    .flatMap(([, ofProblem]) => ofProblem.map((claim) => delayOf(context, claim)));
  const harmful = new Set([...retimed, ...delays.map(({ submission }) => submission)]);
  const isHarmless = ({ cause, submission }: CheckedReceipt): boolean =>
    cause === "delayed" && !harmful.has(submission);
  return {
    receipts: receipts.map((each) => (isHarmless(each) ? { ...each, isHarmless: true } : each)),
    delays: delays.filter(({ submission }) => !retimed.has(submission)),
  };
}

/** No time is promised more exactly than five seconds, but less can miss the end or swap two attempts. */
function isDelayed({ ledger, timeline }: Context, { fact }: Outcome, logged: LedgerSubmission): boolean {
  const delayMs = logged.at - Math.max(fact.signedAt, timeline.startsAt);
  if (delayMs <= 0) return false;
  return delayMs > COUNCIL_LEAD_MS || logged.practice || isOvertaken(ledger, logged);
}

function receiptFor(context: Context, outcome: Outcome, logged: LedgerSubmission, isOfficial: boolean): CheckedReceipt {
  const { ledger, decided, timeline } = context;
  const { id, at, submitter: team } = logged;
  const { fact, status } = outcome;
  const about = { submission: id, problem: labelOf(context, logged.problem), at };
  const declined = isClaimDeclined(ledger, id) && { isDeclined: true as const };
  if (!ledger.standings.teams.has(team)) {
    const isDisqualified = ledger.administration.disqualified.has(team);
    return { ...about, counts: false, cause: isDisqualified ? "disqualified" : "omitted" };
  }
  if (isOfficial) {
    if (!isDelayed(context, outcome, logged)) return { ...about, counts: true };
    return { ...about, counts: true, cause: "delayed", lateMs: at - fact.signedAt, ...declined };
  }
  if (status === "counts") return { ...about, counts: false, cause: "omitted" };
  if (status !== "practice") return { ...about, counts: false, cause: status };
  const endsAt = endOf(ownTimelineAt(timelineAsOf(decided, timeline, team, at), team, at)) ?? at;
  return { ...about, counts: false, cause: "late", lateMs: Math.max(0, at - endsAt), ...declined };
}

function delayOf(context: Context, { submission, at }: Claim): Difference {
  const { id, submitter: team, problem, practice } = submission;
  return {
    type: practice ? "late" : "delayed",
    basis: isClaimDeclined(context.ledger, id) ? "declined" : "claim",
    signer: team,
    team,
    submission: id,
    problem: labelOf(context, problem),
    change: [at, submission.at].map((each) => clockText(ownElapsedMs(context.timeline, team, each))).join(" → "),
  };
}
