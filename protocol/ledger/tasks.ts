/**
 * Folds the log's entries about judging. An assignment gives a pending submission to a cluster, which is a group of
 * members that judge together. A verdict settles the submission, and a dead letter gives up on it.
 *
 * Each assignment of a submission is one attempt. A reserved cluster stands for trusted judges or solvers,
 * who judge when the tests are secret. An invalid entry is void: every node skips it for the same reason.
 *
 * A function in `rule(…)` is one that contests of an older protocol replace. Read `rule(f)` as `f`.
 */
import {
  type Block,
  decodeBody,
  type EntryOf,
  type Instant,
  memo,
  type NodeId,
  PANEL,
  rule,
  sessionOfTerm,
  TRUSTED,
  type Verifier,
} from "../model/index.ts";
import { validateClusterVerdict } from "./poll.ts";
import { isOnlyTask, learnCost, recordAssigned, recordDone } from "./scheduling/scheduler.ts";
import { judgesOf } from "./clusters/history.ts";
import { recordRejudged } from "./administration/rejudging.ts";
import { isOutOfAttempts, mayAssignAgain } from "./attempts.ts";
import { namesItsBlock } from "./forks.ts";
import { type Choice, type LedgerSubmission, rescore, verdictOf } from "./submission.ts";
import { isDeclined } from "./scheduling/placement.ts";
import { recordWork } from "./scheduling/work.ts";
import { costOf, firstGuess, type Ledger, type LedgerChange, voided } from "./state.ts";
import { isSealedAsRequired } from "./secrecy/freeze.ts";
import { delegationOf, isReservedCluster, signersOf, validateReservedVerdict } from "./secrecy/route.ts";
import { problemOf } from "./secrecy/tests.ts";
import { fitsProblem } from "./disputes/finding.ts";
import { hasAllowedProfile } from "./profiles.ts";
import { revisionFor } from "./secrecy/tests.ts";
import { awaitsPrevious } from "./facts/gaps.ts";

/** Folds an assignment. `choice` has the clusters' loads, if those decided which cluster got it. */
export function applyAssignment(
  ledger: Ledger,
  entry: EntryOf<"assignment">,
  block: Block,
  choice: Choice | undefined,
): LedgerChange {
  const submission = ledger.pending.get(entry.submission);
  if (submission === undefined) return voided("assignment", "not-pending");
  if (entry.attempt !== submission.assignments.length + 1) return voided("assignment", "wrong-attempt");
  if (!mayAssignAgain(ledger, submission)) return voided("assignment", "too-many-attempts");
  if (awaitsPrevious(ledger, submission, block.at)) return voided("assignment", "awaits-previous");
  if (entry.session !== sessionOfTerm(block.term)) return voided("assignment", "wrong-session");
  if (!namesCluster(ledger, submission, entry)) return voided("assignment", "unknown-cluster");
  // This block has drawn new clusters, so the assignment may have been meant for an old one.
  if (ledger.scheduler.drawn.index === block.index) return voided("assignment", "clusters-changed");

  // A submission that was judged on the losing branch of a fork gets the same tests as it had there.
  const latestRevision = revisionFor(ledger, submission, block.at);
  const revision =
    submission.verdict === null ? Math.min(latestRevision, submission.revision ?? latestRevision) : latestRevision;

  if (isReservedCluster(entry.cluster)) {
    const assigned = { session: entry.session, at: block.at as Instant, revision, index: block.index };
    const judges = delegationOf(ledger, submission, entry, block.at);
    submission.assignments = [...submission.assignments, { ...assigned, ...judges }];
  } else {
    const members = assignedMembers(ledger, entry);
    submission.assignments = withAssignment(submission.assignments, entry, { choice, revision, members }, block);
  }

  submission.phase = "assigned";
  // Rejudgings and practice wait in a queue of low priority, which this submission now leaves.
  if (ledger.administration.waiting.delete(submission.id)) ledger.administration.inWork.add(submission.id);
  const jury = entry.cluster === PANEL ? submission.assignments.at(-1)?.jury : undefined;
  recordAssigned(ledger.scheduler, submission.id, entry.cluster, costOf(ledger, submission), jury);
  return { type: "assigned", submission, attempt: entry.attempt };
}

function namesCluster({ scheduler }: Ledger, { problem }: LedgerSubmission, entry: EntryOf<"assignment">): boolean {
  const { cluster, solverCluster } = entry;
  if (solverCluster === undefined) return cluster === TRUSTED || scheduler.clusters[cluster] !== undefined;
  return cluster === PANEL && scheduler.solvers.get(problem)?.clusters[solverCluster] !== undefined;
}

/** An assignment keeps its members, because the session's clusters can be drawn again. */
export const assignedMembers = rule(({ maps }: Ledger, entry: EntryOf<"assignment">): readonly NodeId[] | undefined => {
  return judgesOf(maps, entry);
});

type Assignments = LedgerSubmission["assignments"];

/** Most submissions are assigned once, so ledgers in one process that fold the same block share that list. */
const onlyAssignments = memo<EntryOf<"assignment">, Assignments>();

function withAssignment(
  before: Assignments,
  entry: EntryOf<"assignment">,
  { choice, revision, members }: Pick<Assignments[number], "choice" | "revision" | "members">,
  { at, index }: Block,
): Assignments {
  const [cached] = before.length === 0 ? (onlyAssignments.get(entry) ?? []) : [];
  const isSameBlock = cached?.index === index && cached.at === at;
  if (isSameBlock && cached.revision === revision && cached.members === members)
    return onlyAssignments.get(entry) as Assignments;

  const { session, cluster } = entry;
  const after = [...before, { session, cluster, at: at as Instant, revision, index, jury: null, choice, members }];
  if (before.length === 0) onlyAssignments.set(entry, after);
  return after;
}

/** The certificate of any logged attempt settles the submission; the first one in the log counts. */
export function applyVerdict(
  ledger: Ledger,
  entry: EntryOf<"verdict">,
  block: Block,
  verifier: Verifier,
): LedgerChange {
  const { statement } = entry.certificate;
  const submission = ledger.pending.get(statement.submission);
  if (submission === undefined) return voided("verdict", "not-pending");

  // The statement must answer an assignment of this log that is still valid, and have the form that it requires.
  const assignment = submission.assignments[statement.attempt - 1];
  if (assignment?.session !== statement.session || assignment.cluster !== statement.cluster) {
    return voided("verdict", "not-assigned");
  }
  if (!namesItsBlock(ledger, statement, assignment)) return voided("verdict", "other-branch");
  if (statement.attempt <= submission.validFrom) return voided("verdict", "judged-before");
  if (!isSealedAsRequired(submission, statement)) return voided("verdict", "wrongly-sealed");
  if (!hasAllowedProfile(ledger, submission, statement)) return voided("verdict", "other-profile");
  if (!fitsProblem(problemOf(ledger, submission.problem), statement)) return voided("verdict", "wrong-figures");

  // Enough of the assigned judges must have signed it.
  const isReserved = isReservedCluster(statement.cluster);
  const cluster = isReserved ? signersOf(ledger, assignment, entry.certificate) : judgesOf(ledger.maps, assignment);
  if (cluster === undefined) return voided("verdict", "unknown-cluster");
  const check = { verifier, contest: ledger.basis.contest };
  const fault = isReserved
    ? validateReservedVerdict(ledger, check, entry.certificate, submission, assignment)
    : validateClusterVerdict(ledger, check, entry.certificate, submission, cluster);
  if (fault !== undefined) return voided("verdict", fault);

  // If the cluster had no other task, the time from assignment to verdict measures the cost of judging.
  const wasOnlyTask = isOnlyTask(ledger.scheduler, submission.id, statement.cluster);
  const voters = entry.certificate.votes.map(({ evaluator }) => ledger.maps.members.get(evaluator)?.id ?? evaluator);
  const tookMs = wasOnlyTask ? block.at - assignment.at : undefined;
  recordWork(ledger, submission.submitter, voters, costOf(ledger, submission), tookMs);
  if (wasOnlyTask && statement.session === ledger.scheduler.session) {
    learnCost(
      ledger.scheduler,
      submission.problem,
      submission.language,
      firstGuess(ledger, submission),
      block.at - assignment.at,
    );
  }
  recordDone(ledger.scheduler, submission.id);

  // The verdict of a rejudging is only recorded. The old one stays in force until the organizer applies it.
  const verdict = verdictOf(entry.certificate, submission, cluster, block);
  removeFromQueues(ledger, submission);
  if (submission.rejudging !== null) {
    recordRejudged(ledger, submission, verdict);
    return { type: "rejudged", submission, before: submission.verdict, verdict };
  }

  submission.verdict = verdict;
  ledger.verdicts.push(verdict);
  submission.phase = "settled";
  ledger.judged += 1;
  ledger.disputes.unchecked.add(submission);
  rescore(ledger.standings, submission);
  return { type: "settled", submission, verdict };
}

function removeFromQueues({ pending, administration }: Ledger, { id }: LedgerSubmission): void {
  pending.delete(id);
  administration.waiting.delete(id);
  administration.inWork.delete(id);
}

export function applyDeadLetter(ledger: Ledger, entry: EntryOf<"dead-letter">, verifier: Verifier): LedgerChange {
  const submission = ledger.pending.get(entry.submission);
  if (submission === undefined) return voided("dead-letter", "not-pending");
  const tries = submission.assignments.length - submission.triesFrom;
  const hasAttemptsLeft = tries < ledger.basis.manifest.attemptsMax && !isOutOfAttempts(ledger, submission);
  if (hasAttemptsLeft) return voided("dead-letter", "attempts-left");

  recordDone(ledger.scheduler, submission.id);
  removeFromQueues(ledger, submission);
  if (submission.rejudging !== null) {
    // The old verdict stays.
    recordRejudged(ledger, submission, null);
    return { type: "rejudged", submission, before: submission.verdict, verdict: null };
  }

  submission.phase = "dead-letter";
  submission.noVerdictReason = entry.reason;
  ledger.administration.deadLetters.set(submission.id, submission);
  if (deservesRetry(ledger, submission, entry, verifier)) ledger.administration.toRetry.add(submission.id);
  return { type: "dead-letter", submission };
}

/** A submission that fails in this many further sessions has some other problem than load. */
const RETRIES_MAX = 3;

/** Whether a dead letter may be due to load, and is therefore judged again in the next session. */
export const deservesRetry = rule(
  (ledger: Ledger, submission: LedgerSubmission, entry: EntryOf<"dead-letter">, verifier: Verifier): boolean => {
    return submission.retries < RETRIES_MAX && !provesFailure(ledger, submission, entry, verifier);
  },
);

/**
 * Whether a retry is pointless: so many of the last evaluators have signed that they cannot judge the submission, for
 * another reason than load, that the rest are no majority.
 */
function provesFailure(
  ledger: Ledger,
  submission: LedgerSubmission,
  { abstentions = [] }: EntryOf<"dead-letter">,
  verifier: Verifier,
): boolean {
  // The organizer can look at what a trusted judge could not decide.
  if (isReservedCluster(submission.assignments.at(-1)?.cluster)) return true;
  // An abstention is an evaluator's signed statement that it cannot judge. One that is `busy` blames only the load.
  const lastingAbstentions = abstentions.filter(({ body }) => decodeBody("abstention", body)?.busy !== true);
  return isDeclined(ledger, submission, lastingAbstentions, verifier);
}
