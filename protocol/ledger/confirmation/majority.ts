/**
 * Once the tests are public, the clusters rerun what an organizer's machine has judged alone (protocol.md §7).
 * Each member logs what it found, and a majority of the cluster decides. That changes no verdict and accuses no one.
 */
import { canJudgeIn } from "../../model/language-table.ts";
import { type NodeId, rule } from "../../model/index.ts";
import type { MajorityCounts, RerunDifference } from "../../model/majority-counts.ts";
import type { CheckedVerdict } from "../../model/messages/confirmation.ts";
import { isErased } from "../administration/rejudging.ts";
import { majorityOf } from "../certificates/quorum.ts";
import { displayNameOf, mapOf, teamOf } from "../clusters/history.ts";
import { isTrustedJudge, keepsSecrets } from "../secrecy/judges.ts";
import type { Ledger } from "../state.ts";
import type { LedgerSubmission, LedgerVerdict, Reruns, RerunVote } from "../submission.ts";
import { isSignedAlone } from "./status.ts";

/** One machine is no majority, even if it is the only one. */
const QUORUM_MIN = 2;
/** If this many clusters in a row cannot run a verdict, it waits for the next draw. */
const CLUSTERS_TRIED_MAX = 8;
const DIFFERENCES_LISTED_MAX = 100;

export const hasMajorityReruns = rule((_ledger: Ledger): boolean => true);

/** Whether the judges' verdict is what the scoreboard has. A ruling is a person's, and the audit lists it. */
function isOnScoreboard(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { verdict, practice, dismissed, override } = submission;
  return verdict !== null && !practice && !dismissed && override === undefined && !isErased(ledger, submission);
}

/** A rejudging or a correction gives a new verdict, for which the earlier runs say nothing. */
function rerunsOf({ reruns, verdict }: LedgerSubmission): Reruns | undefined {
  return reruns?.attempt === verdict?.statement.attempt ? reruns : undefined;
}

/** Whether the verdict rests on one machine, and the tests that a majority needs to run it are public. */
export function awaitsMajority(ledger: Ledger, submission: LedgerSubmission): boolean {
  if (!isSignedAlone(submission) || rerunsOf(submission)?.isDecided === true) return false;
  if (keepsSecrets(ledger) || !hasMajorityReruns(ledger)) return false;
  return submission.rejudging === null && isOnScoreboard(ledger, submission);
}

export interface Rerunners {
  /** The members whose votes count. */
  readonly voters: readonly NodeId[];
  readonly quorum: number;
}

/**
 * The session's clusters take the verdicts in turn. One that has too few members left passes its share on. Only one
 * cluster's votes count at a time, or a few cheaters could collect a majority over several sessions.
 */
export function rerunnersOf(ledger: Ledger, submission: LedgerSubmission): Rerunners | undefined {
  const clusters = mapOf(ledger.maps, ledger.scheduler.session)?.map.clusters ?? [];
  const votes = rerunsOf(submission)?.votes ?? [];
  const isAvailable = (node: NodeId): boolean =>
    !ledger.attendance.absent.has(node) || votes.some((vote) => vote.node === node);
  for (let tried = 0; tried < Math.min(clusters.length, CLUSTERS_TRIED_MAX); tried += 1) {
    const members = clusters[(submission.index + tried) % clusters.length] ?? [];
    const voters = members.filter((node) => mayVote(ledger, submission, node));
    const quorum = Math.max(QUORUM_MIN, majorityOf(members.length));
    if (voters.filter(isAvailable).length >= quorum) return { voters, quorum };
  }
  return undefined;
}

function mayVote(ledger: Ledger, { submitter, language }: LedgerSubmission, node: NodeId): boolean {
  const { maps, excluded, quarantine } = ledger;
  if (teamOf(maps, node) === submitter || isTrustedJudge(ledger, node)) return false;
  if (excluded.has(node) || quarantine.suspended.has(node)) return false;
  return canJudgeIn(maps.members.get(node)?.capabilities.languages ?? [], language);
}

/**
 * Whether the log would take this node's vote. A node votes once, but it repeats its vote if a new draw has made the
 * logged ones a majority.
 */
export function awaitsVote(ledger: Ledger, submission: LedgerSubmission, node: NodeId): boolean {
  const rerunners = awaitsMajority(ledger, submission) ? rerunnersOf(ledger, submission) : undefined;
  if (rerunners?.voters.includes(node) !== true) return false;
  const votes = rerunsOf(submission)?.votes ?? [];
  return !votes.some((vote) => vote.node === node) || majorityIn(votes, rerunners) !== undefined;
}

export function isEffectiveVote(ledger: Ledger, signer: NodeId, checked: CheckedVerdict): boolean {
  const submission = ledger.submissions.get(checked.submission);
  if (submission?.verdict?.statement.attempt !== checked.attempt) return false;
  return checked.correction === undefined && checked.amendment === undefined && awaitsVote(ledger, submission, signer);
}

/** Call it only for an effective vote. */
export function applyVote(
  ledger: Ledger,
  node: NodeId,
  { submission: id, attempt, exact, found }: CheckedVerdict,
): void {
  const submission = ledger.submissions.get(id) as LedgerSubmission;
  const rerunners = rerunnersOf(ledger, submission) as Rerunners;
  const earlier = rerunsOf(submission)?.votes.filter((vote) => rerunners.voters.includes(vote.node)) ?? [];
  const votes = earlier.some((vote) => vote.node === node) ? earlier : [...earlier, { node, exact, found }];
  const majority = majorityIn(votes, rerunners);
  submission.reruns = { attempt, votes: majority ?? votes, isDecided: majority !== undefined };
}

/** Those who disagree need not agree with each other, because measured results vary. */
function majorityIn(votes: readonly RerunVote[], { voters, quorum }: Rerunners): readonly RerunVote[] | undefined {
  const counted = votes.filter(({ node }) => voters.includes(node));
  const agreeing = counted.filter(({ found }) => found === undefined);
  const differing = counted.filter(({ found }) => found !== undefined);
  return [agreeing, differing].find(({ length }) => length >= quorum);
}

/** Whether the votes disagree, and the present members who have not voted could give neither side a majority. */
function isSplit(ledger: Ledger, votes: readonly RerunVote[], rerunners: Rerunners | undefined): boolean {
  const sides = Map.groupBy(votes, ({ found }) => found === undefined);
  if (sides.size < 2) return false;
  if (rerunners === undefined) return true;
  const { voters, quorum } = rerunners;
  const open = voters.filter(
    (node) => !ledger.attendance.absent.has(node) && !votes.some((vote) => vote.node === node),
  );
  return [...sides.values()].every(
    (side) => side.filter(({ node }) => voters.includes(node)).length + open.length < quorum,
  );
}

/**
 * What every node, the results and the audit say about the contestants' check. Undefined for a log that has no reruns.
 * @param isShown leaves out the differences that the reader may not see, such as frozen ones
 */
export function majorityCounts(
  ledger: Ledger,
  isShown: (submission: LedgerSubmission) => boolean = () => true,
): MajorityCounts | undefined {
  if (!hasMajorityReruns(ledger)) return undefined;
  const counts = { verdicts: 0, confirmed: 0, differing: 0, split: 0 };
  const differences: RerunDifference[] = [];
  let isRerunning = false;
  for (const submission of ledger.submissions.values()) {
    if (!isOnScoreboard(ledger, submission)) continue;
    counts.verdicts += 1;
    const { votes = [], isDecided = false } = rerunsOf(submission) ?? {};
    if (!isSignedAlone(submission) || (isDecided && votes[0]?.found === undefined)) {
      counts.confirmed += 1;
      continue;
    }
    // Without a vote it can only show that reruns are under way.
    if (isRerunning && votes.length === 0) continue;
    const rerunners = isDecided ? undefined : rerunnersOf(ledger, submission);
    if (!isDecided && !isSplit(ledger, votes, rerunners)) isRerunning ||= rerunners !== undefined;
    else if (isShown(submission)) {
      counts[isDecided ? "differing" : "split"] += 1;
      if (differences.length < DIFFERENCES_LISTED_MAX) differences.push(differenceOf(ledger, submission, votes));
    }
  }
  const judges = ledger.basis.manifest.evaluators.startsWith("jurors") ? "jurors" : "contestants";
  const isComplete = counts.confirmed + counts.differing + counts.split === counts.verdicts;
  return { ...counts, differences, judges, ...(!isComplete && { rest: restOf(ledger, isRerunning) }) };
}

function restOf(ledger: Ledger, isRerunning: boolean): NonNullable<MajorityCounts["rest"]> {
  if (keepsSecrets(ledger) && ledger.administration.finalized?.withholdKeys === true) return "withheld";
  if (!isRerunning) return "too-few";
  return keepsSecrets(ledger) ? "secret" : "running";
}

function differenceOf(ledger: Ledger, submission: LedgerSubmission, all: readonly RerunVote[]): RerunDifference {
  const votes = all.filter(({ found }) => found !== undefined);
  const { id, submitter, problem } = submission;
  const { attempt, verdict, scoreMicros } = (submission.verdict as LedgerVerdict).statement;
  // The most common result is named, so that one liar among them cannot choose it.
  const alike = Map.groupBy(votes, ({ found }) => `${found?.verdict}/${found?.scoreMicros}`);
  const [most] = [...alike.values()].sort((a, b) => b.length - a.length);
  return {
    submission: id,
    attempt,
    team: submitter,
    displayName: displayNameOf(ledger.maps, submitter) ?? "",
    problem,
    judged: { verdict, scoreMicros },
    found: most?.[0]?.found as RerunDifference["found"],
    by: votes.map(({ node }) => node),
    agreeing: all.length - votes.length,
    isExact: votes.some(({ exact }) => exact),
  };
}
