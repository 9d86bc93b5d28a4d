/**
 * The fold of the committed log: pure, block by block. Equal logs give equal ledgers. An invalid entry is void on every
 * node alike, and nothing that a leader writes is believed before its certificate is checked (protocol.md §6.7).
 */
import {
  type Block,
  decodeBody,
  DISPUTE_PANEL,
  type EntryOf,
  type Instant,
  InvariantError,
  type LogEntry,
  memo,
  type NodeId,
  rule,
  sessionOfTerm,
  TRUSTED,
  type Verifier,
} from "../model/index.ts";
import { acquitAtFinalization } from "./disputes/convictions.ts";
import { applyDispute, applyDisputeVerdict, reopenAfter } from "./disputes/fold.ts";
import { applyTrial, suspendVotes, electorate } from "./disputes/quarantine.ts";
import { evidenceHolds } from "./certificates/evidence.ts";
import { validateVerdict } from "./certificates/verdict.ts";
import { learnCost, recordAssigned, recordDone } from "./scheduling/scheduler.ts";
import { judgesOf } from "./clusters/history.ts";
import { applyAdmission } from "./administration/late-admission.ts";
import { applyAuthority } from "./administration/authority.ts";
import { applyAdminCommand } from "./administration/orders.ts";
import { applyQuestion } from "./administration/questions.ts";
import { recordRejudged } from "./administration/rejudging.ts";
import { isOutOfAttempts, mayAssignAgain } from "./attempts.ts";
import { applyAbsence, applyPresence, councilByLot } from "./clusters/attendance.ts";
import { applyMandateClaim } from "./clusters/mandates.ts";
import { closeInputs } from "./clusters/next-draw.ts";
import { followFinalization } from "./facts/decisions.ts";
import { applyFact } from "./facts/fold.ts";
import { namesItsBlock, recordBlock } from "./forks.ts";
import { applyDepartures } from "./clusters/departures.ts";
import { applyJudgeRoll } from "./secrecy/judges.ts";
import { type Choice, type LedgerSubmission, rescore, verdictOf } from "./submission.ts";

import { recordElectors } from "./clusters/electors.ts";
import { biasedAssignments } from "./scheduling/biased-assignments.ts";
import { isDeclined } from "./scheduling/placement.ts";
import { recordWork } from "./scheduling/work.ts";
import { applyClusterLeader, applyMap, applyRecovery, enterSession, refit } from "./session.ts";
import { costOf, firstGuess, type Ledger, type LedgerChange, voided } from "./state.ts";

import { isSealedAsRequired } from "./secrecy/freeze.ts";
import { delegationOf, isReservedCluster, signersOf, validateReservedVerdict } from "./secrecy/route.ts";
import { recordSolves } from "./secrecy/solvers.ts";
import { problemOf } from "./secrecy/tests.ts";
import { fitsProblem } from "./disputes/finding.ts";
import { hasAllowedProfile } from "./profiles.ts";
import { revisionFor } from "./secrecy/tests.ts";
import { applyConfirmation } from "./confirmation/fold.ts";
import { sessionStart } from "./clusters/session-clock.ts";

/**
 * Folds one committed block. `verifier` checks its signatures; blocks from this node's own store were checked before.
 */
export function applyBlock(ledger: Ledger, block: Block, verifier: Verifier): readonly LedgerChange[] {
  const changes: LedgerChange[] = [];
  openBlock(ledger, block);
  // The council refuses the blocks of a banned leader, but it may learn of the ban a moment too late.
  const [first] = block.entries;
  const leader = first?.type === "term" ? first.certificate.leader : ledger.central?.leader;
  const isBanned = ledger.attendance.barred.has(leader as NodeId);
  if (block.term > ledger.term) {
    const session = sessionOfTerm(block.term);
    if (ledger.term < 0 || session !== sessionOfTerm(ledger.term)) {
      changes.push(...enterSession(ledger, session, block));
    }
    ledger.term = block.term;
  }
  const choices = new Map<LogEntry, Choice>();
  const favours = biasedAssignments(ledger, block, verifier, choices);
  const favoured = new Set<LogEntry>(favours.map(({ entry }) => entry));
  const context = { block, verifier, isBanned, favoured, choices };
  for (const entry of block.entries) append(changes, foldEntry(ledger, entry, context));
  append(changes, afterEntries(ledger, block));
  if (favours.length > 0) changes.push(...excludeLeader(ledger, block));
  changes.push(...reopenAfter(ledger, changes, block));
  changes.push(...acquitAtFinalization(ledger, block.index));
  if (changes.some(({ type }) => AFFECT_FITNESS.has(type))) refit(ledger);
  recordSolves(ledger, changes, block);
  recordElectors(ledger, block, changes);
  ledger.blockAt = block.at;
  return changes;
}

export const openBlock = rule((ledger: Ledger, block: Block): void => {
  const { history, basis } = ledger;
  if (block.index === 0) history.councils.push({ index: -1, at: basis.startsAt, council: councilByLot(ledger) });
  if (block.index === 0) recordElectors(ledger, { index: -1 });
  recordBlock(history, block);
  closeInputs(ledger, scheduledTime(ledger, block));
});

/** What is known about a block before its first entry is folded. */
export interface BlockContext {
  readonly block: Block;
  readonly verifier: Verifier;
  readonly isBanned: boolean;
  readonly favoured: ReadonlySet<LogEntry>;
  readonly choices: ReadonlyMap<LogEntry, Choice>;
}

export const foldEntry = rule((ledger: Ledger, entry: LogEntry, context: BlockContext): readonly LedgerChange[] => {
  const { block, verifier, isBanned, favoured, choices } = context;
  if (favoured.has(entry)) return [voided("assignment", "not-least-loaded")];
  if (isBanned && !STRUCTURAL.has(entry.type)) return [voided(entry.type, "banned-leader")];
  if (entry.type === "assignment") return [applyAssignment(ledger, entry, block, choices.get(entry))];
  return applyEntry(ledger, entry, block, verifier);
});

export const afterEntries = rule((ledger: Ledger, block: Block): readonly LedgerChange[] => {
  return followFinalization(ledger, ledger.facts, block);
});

/** A block that is dated tomorrow must not close the inputs of every draw until then. */
export const scheduledTime = rule(({ basis }: Ledger, { at, term }: Block): number => {
  const session = sessionOfTerm(term);
  return at >= sessionStart(basis, session + 2) ? sessionStart(basis, session) : at;
});

/** One decision can change more submissions than a call can have arguments. */
function append(changes: LedgerChange[], more: readonly LedgerChange[]): void {
  for (const change of more) changes.push(change);
}

/**
 * Whether an invalid signature can change what this block means without making any entry void. Its signatures must then
 * be checked whenever it is folded, or a node that restarts would get another ledger than the others.
 */
export function needsSignatures({ entries }: Block): boolean {
  return entries.some(
    (entry) =>
      entry.type === "evidence" ||
      entry.type === "departure" ||
      ("abstentions" in entry && entry.abstentions !== undefined),
  );
}

/** The block itself is the proof: the leader signed it, and the preceding log shows what it should have contained. */
function excludeLeader(ledger: Ledger, block: Block): readonly LedgerChange[] {
  const node = ledger.central?.leader;
  if (node === undefined || ledger.excluded.has(node)) return [];
  ledger.excluded.add(node);
  suspendVotes(ledger, node, block.index);
  return [{ type: "excluded", node, offence: "wrong-assignment" }];
}

/** These entries decide who may sign the next blocks, so they cannot be void. */
const STRUCTURAL: ReadonlySet<LogEntry["type"]> = new Set(["term", "council", "recovery"]);

const AFFECT_FITNESS: ReadonlySet<LedgerChange["type"]> = new Set([
  "excluded",
  "quarantined",
  "released",
  "ordered",
  "rederived",
]);

function applyEntry(
  ledger: Ledger,
  entry: Exclude<LogEntry, EntryOf<"assignment">>,
  block: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const carried = applyCarried(ledger, entry, block, verifier);
  if (carried !== undefined) return carried;
  if (entry.type === "recovery") return applyRecovery(ledger, entry, block);
  if (entry.type === "dispute") return applyDispute(ledger, entry, block, verifier);
  if (entry.type === "confirmation") return applyConfirmation(ledger, entry, block, verifier);
  if (entry.type === "trial") return applyTrial(ledger, entry, block, verifier);
  if (entry.type === "verdict" && entry.certificate.statement.cluster === DISPUTE_PANEL) {
    return applyDisputeVerdict(ledger, entry, block, verifier);
  }
  const change = applyPlainEntry(ledger, entry, block, verifier);
  return change === undefined ? [] : [change];
}

/** Returns undefined if the entry carries no fact. */
export const applyCarried = rule(
  (ledger: Ledger, entry: LogEntry, block: Block, verifier: Verifier): readonly LedgerChange[] | undefined => {
    return applyFact(ledger, ledger.facts, entry, block, verifier);
  },
);

function applyPlainEntry(
  ledger: Ledger,
  entry: Exclude<LogEntry, { readonly type: "assignment" | "dispute" | "trial" | "recovery" | "confirmation" }>,
  block: Block,
  verifier: Verifier,
): LedgerChange | undefined {
  switch (entry.type) {
    case "term":
      // The certificate was checked when the block was linked.
      ledger.central = entry.certificate;
      ledger.council = entry.council;
      return { type: "term", certificate: entry.certificate, council: entry.council };
    case "council":
      ledger.council = entry.council;
      return undefined;
    case "cluster-leader":
      return applyClusterLeader(ledger, entry.certificate, verifier);
    case "map":
      return applyMap(ledger, entry, block);
    case "verdict":
      return applyVerdict(ledger, entry, block, verifier);
    case "dead-letter":
      return applyDeadLetter(ledger, entry, verifier);
    case "absence":
      return applyAbsence(ledger, entry, block, verifier);
    case "departure":
      return applyDepartures(ledger, entry, block, verifier);
    case "judge-roll":
      return applyJudgeRoll(ledger, entry);
    case "presence":
      return applyPresence(ledger, entry, block, verifier);
    case "evidence":
      return applyEvidence(ledger, entry, block, verifier);
    case "order":
      return applyAdminCommand(ledger, entry, block, verifier);
    case "question":
      return applyQuestion(ledger, entry, block, verifier);
    case "authority":
      return applyAuthority(ledger, entry, verifier);
    case "team-seat":
      return applyMandateClaim(ledger, entry, block.index, verifier);
    case "admission":
      return applyAdmission(ledger, entry, block, verifier);
    case "attested":
    case "fact":
    case "merge":
    case "receipt":
    case "start":
      throw new InvariantError("applyCarried has taken this entry");
  }
}

function applyAssignment(
  ledger: Ledger,
  entry: EntryOf<"assignment">,
  block: Block,
  choice: Choice | undefined,
): LedgerChange {
  const submission = ledger.pending.get(entry.submission);
  if (submission === undefined) return voided("assignment", "not-pending");
  if (entry.attempt !== submission.assignments.length + 1) return voided("assignment", "wrong-attempt");
  if (!mayAssignAgain(ledger, submission)) return voided("assignment", "too-many-attempts");
  if (entry.session !== sessionOfTerm(block.term)) return voided("assignment", "wrong-session");
  const isKnown = entry.cluster === TRUSTED || ledger.scheduler.clusters[entry.cluster] !== undefined;
  if (!isKnown) return voided("assignment", "unknown-cluster");
  if (ledger.scheduler.drawn.index === block.index) return voided("assignment", "clusters-changed");
  const current = revisionFor(ledger, submission, block.at);
  const revision = submission.verdict === null ? Math.min(current, submission.revision ?? current) : current;
  if (entry.cluster === TRUSTED) {
    const { session } = entry;
    const assigned = { session, at: block.at as Instant, revision, index: block.index };
    submission.assignments = [...submission.assignments, { ...assigned, ...delegationOf(ledger, submission, session) }];
  } else {
    const members = assignedMembers(ledger, entry);
    submission.assignments = withAssignment(submission.assignments, entry, { choice, revision, members }, block);
  }
  submission.phase = "assigned";
  if (ledger.administration.waiting.delete(submission.id)) ledger.administration.inWork.add(submission.id);
  recordAssigned(ledger.scheduler, submission.id, entry.cluster, costOf(ledger, submission));
  return { type: "assigned", submission, attempt: entry.attempt };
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
  const [known] = before.length === 0 ? (onlyAssignments.get(entry) ?? []) : [];
  if (known?.index === index && known.at === at && known.revision === revision && known.members === members)
    return onlyAssignments.get(entry) as Assignments;
  const { session, cluster } = entry;
  const after = [...before, { session, cluster, at: at as Instant, revision, index, jury: null, choice, members }];
  if (before.length === 0) onlyAssignments.set(entry, after);
  return after;
}

/** The certificate of any logged attempt settles the submission; the first one in the log counts. */
function applyVerdict(ledger: Ledger, entry: EntryOf<"verdict">, block: Block, verifier: Verifier): LedgerChange {
  const { statement } = entry.certificate;
  const submission = ledger.pending.get(statement.submission);
  if (submission === undefined) return voided("verdict", "not-pending");
  const assignment = submission.assignments[statement.attempt - 1];
  if (assignment?.session !== statement.session || assignment.cluster !== statement.cluster) {
    return voided("verdict", "not-assigned");
  }
  if (!namesItsBlock(ledger, statement, assignment)) return voided("verdict", "other-branch");
  if (statement.attempt <= submission.validFrom) return voided("verdict", "judged-before");
  if (!isSealedAsRequired(submission, statement)) return voided("verdict", "wrongly-sealed");
  if (!hasAllowedProfile(ledger, submission, statement)) return voided("verdict", "other-profile");
  if (!fitsProblem(problemOf(ledger, submission.problem), statement)) return voided("verdict", "wrong-figures");
  const isReserved = isReservedCluster(statement.cluster);
  const cluster = isReserved ? signersOf(ledger, assignment, entry.certificate) : judgesOf(ledger.maps, assignment);
  if (cluster === undefined) return voided("verdict", "unknown-cluster");
  const check = { verifier, contest: ledger.basis.contest };
  const electors = electorate(ledger, cluster, submission.submitter, assignment.index);
  const fault = isReserved
    ? validateReservedVerdict(ledger, check, entry.certificate, submission, assignment)
    : validateVerdict(check, entry.certificate, cluster, submission.submitter, { electors });
  if (fault !== undefined) return voided("verdict", fault);
  const alone = ledger.scheduler.clusters[statement.cluster]?.tasks === 1;
  const voters = entry.certificate.votes.map(({ evaluator }) => ledger.maps.members.get(evaluator)?.id ?? evaluator);
  const tookMs = alone ? block.at - assignment.at : undefined;
  recordWork(ledger, submission.submitter, voters, costOf(ledger, submission), tookMs);
  if (alone && statement.session === ledger.scheduler.session) {
    // If no task was queued ahead of it, the time from assignment to verdict is its cost.
    learnCost(
      ledger.scheduler,
      submission.problem,
      submission.language,
      firstGuess(ledger, submission),
      block.at - assignment.at,
    );
  }
  recordDone(ledger.scheduler, submission.id);
  const verdict = verdictOf(entry.certificate, submission, cluster, block);
  done(ledger, submission);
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

function done({ pending, administration }: Ledger, { id }: LedgerSubmission): void {
  pending.delete(id);
  administration.waiting.delete(id);
  administration.inWork.delete(id);
}

function applyDeadLetter(ledger: Ledger, entry: EntryOf<"dead-letter">, verifier: Verifier): LedgerChange {
  const submission = ledger.pending.get(entry.submission);
  if (submission === undefined) return voided("dead-letter", "not-pending");
  const tries = submission.assignments.length - submission.triesFrom;
  if (tries < ledger.basis.manifest.attemptsMax && !isOutOfAttempts(ledger, submission))
    return voided("dead-letter", "attempts-left");
  recordDone(ledger.scheduler, submission.id);
  done(ledger, submission);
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

/** Why the log would not take this evidence, however good its proof. */
export const validateAccusation = rule(
  (ledger: Ledger, { offence, accused }: Omit<EntryOf<"evidence">, "type">): string | undefined => {
    if (ledger.excluded.has(accused)) return "excluded-already";
    // A sage must be able to vote for a recovery whatever it acknowledged on a branch that it gave up.
    if (offence === "hidden-block" && ledger.administration.seats.wasSage(accused)) return "a-sage";
    return ledger.maps.members.has(accused) ? undefined : "not-in-roster";
  },
);

function applyEvidence(ledger: Ledger, entry: EntryOf<"evidence">, block: Block, verifier: Verifier): LedgerChange {
  const { contest, manifest } = ledger.basis;
  const fault = validateAccusation(ledger, entry);
  if (fault !== undefined) return voided("evidence", fault);
  if (!evidenceHolds({ verifier, contest }, manifest.deterministic, entry)) return voided("evidence", "no-proof");
  ledger.excluded.add(entry.accused);
  suspendVotes(ledger, entry.accused, block.index);
  return { type: "excluded", node: entry.accused, offence: entry.offence };
}

/** A submission that fails in this many further sessions has some other problem than load. */
const RETRIES_MAX = 3;

export const deservesRetry = rule(
  (ledger: Ledger, submission: LedgerSubmission, entry: EntryOf<"dead-letter">, verifier: Verifier): boolean => {
    return submission.retries < RETRIES_MAX && !provesFailure(ledger, submission, entry, verifier);
  },
);

/**
 * Whether so many of the last evaluators signed that they cannot judge it, even at leisure, that no verdict was
 * possible.
 */
function provesFailure(
  ledger: Ledger,
  submission: LedgerSubmission,
  { abstentions = [] }: EntryOf<"dead-letter">,
  verifier: Verifier,
): boolean {
  // The organizer can look at what a trusted judge could not decide.
  if (isReservedCluster(submission.assignments.at(-1)?.cluster)) return true;
  const final = abstentions.filter(({ body }) => decodeBody("abstention", body)?.busy !== true);
  return isDeclined(ledger, submission, final, verifier);
}
