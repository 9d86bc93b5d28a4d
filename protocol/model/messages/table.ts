/**
 * Every kind of message: its shape, its largest body, how urgent it is at a busy node, who sends it and who acts upon
 * it. Routing, priorities and limits read this table. How to add a kind: docs/ARCHITECTURE.md.
 *
 * - A member is a registered machine. A fact is a signed statement that the result depends on.
 * - A branch is one side of a log that has forked. A node's line is its network connection.
 *
 * The kinds' names are sent, so they keep their first spellings: `roster` is the member list, and `order` a command.
 */
import { decode, encode, encodeForSelf, type Shape, type ShapeOf } from "../codec.ts";
import { AUTHORITIES_BYTES_MAX, AUTHORITY_BYTES_MAX, authorities, authority } from "./authority.ts";
import { batch, BATCH_BYTES_MAX } from "./batch.ts";
import { confirmation, CONFIRMATION_BYTES_MAX } from "./confirmation.ts";
import { DISPUTE_BYTES_MAX, TRIAL_BYTES_MAX, dispute, trial } from "./disputes.ts";
import { ELECTION_BYTES_MAX, leaderCertificate, vote, voteRequest } from "./election.ts";
import {
  ASSIGNMENTS_BYTES_MAX,
  COMMITMENT_SET_BYTES_MAX,
  DETAIL_BYTES_MAX,
  SUBMISSION_BYTES_MAX,
  abstention,
  assignments,
  commitments,
  judgingRequests,
  results,
  RESULTS_BYTES_MAX,
  revealRequest,
  sourceRequest,
  TASK_LIST_BYTES_MAX,
  commitmentSet,
  detail,
  progress,
  refusal,
  sandboxReport,
  shortage,
  statement,
  submission,
  submissionBodies,
  submissionRequest,
  taskName,
  verdicts,
  VERDICTS_BYTES_MAX,
  RESULT_BYTES_MAX,
  submissionHeader,
  HEADER_BYTES_MAX,
  trimRequest,
} from "./evaluation.ts";
import { EVIDENCE_BYTES_MAX, evidence } from "./evidence.ts";
import {
  LEADER_HINT_BYTES_MAX,
  LIVENESS_BYTES_MAX,
  leaderHint,
  echo,
  heartbeat,
  hello,
  clockReport,
  slowLeader,
  fence,
  signOff,
  syncReport,
  syncRequest,
  timeAnswer,
  timeRequest,
} from "./liveness.ts";
import { droppedLog, rivalList } from "./rival-list.ts";
import {
  ack,
  append,
  appendRefused,
  block,
  BLOCK_BYTES_MAX,
  committed,
  distrust,
  droppedBlocks,
  droppedPart,
  droppedReceipt,
  droppedRequest,
  LOG_RANGE_BYTES_MAX,
  logRange,
  logRequest,
} from "./log.ts";
import { MANIFEST_BYTES_MAX, manifest } from "./manifest.ts";
import { LOBBY_FACTS_BYTES_MAX, LOBBY_IDS_BYTES_MAX, lobbyFacts, lobbyIds } from "./lobby.ts";
import { ORDER_BYTES_MAX, order, question } from "./orders.ts";
import { RECOVERY_BYTES_MAX, recovery, recoveryStatement } from "./recovery.ts";
import {
  ADMISSIONS_BYTES_MAX,
  REGISTER_BYTES_MAX,
  WELCOME_BYTES_MAX,
  admission,
  admissions,
  contestRequest,
  contestStatus,
  register,
  rejected,
  removal,
  welcome,
  mandateClaim,
} from "./registration.ts";
import { MANDATE_BYTES_MAX } from "./mandates.ts";
import { checkpoint, CHECKPOINT_BYTES_MAX, checkpointRequest } from "./checkpoint.ts";
import { carrying, CARRYING_BYTES_MAX } from "./channels.ts";
import { HOSTING_BYTES_MAX, hosting } from "./guests.ts";
import {
  MEMBER_LIST_BYTES_MAX,
  problemKeys,
  reveal,
  memberListCertificate,
  memberListPrepare,
  memberListPromise,
  memberListProposal,
  memberListVote,
} from "./member-list.ts";
import { MESSAGE_BYTES_MAX, type SignedMessage } from "../signing.ts";
import { absence, attestation, departure, inTime, presence, REPORT_BYTES_MAX, suspects } from "./attendance.ts";
import {
  grantRequest,
  judgeRequest,
  judgeStatus,
  keyDelivery,
  keyRequest,
  parcel,
  PARCEL_BYTES_MAX,
} from "./secrecy.ts";
import { start, START_BYTES_MAX, statementRequest } from "./jury.ts";
import { merge, MERGE_BYTES_MAX } from "./merge.ts";
import { FACT_BYTES_MAX, findings, stamp } from "./facts.ts";
import { sightings, SIGHTINGS_BYTES_MAX } from "./sightings.ts";

/** Urgent messages keep leaders in office. Bulk messages carry data that a node catches up with. */
export type Priority = "urgent" | "normal" | "bulk";

/** How a kind is treated on its way (docs/internals/sending.md). `body` decodes the message if that is needed. */
interface Sending<T> {
  /** A message replaces a waiting one of its kind that has the same subject. */
  readonly subject?: (body: () => T | undefined) => string;
  /** The submissions that it carries. */
  readonly sources?: (body: () => T | undefined, message: SignedMessage) => readonly SignedMessage[];
  /** Every node may read all of it, so it can be compressed as a whole. */
  readonly isPublic?: true;
}

/** All messages of the kind have one subject, so only the newest waits to be sent. */
const ONLY_NEWEST = { subject: () => "" };
const PUBLIC = { isPublic: true } as const;

interface MessageRow<T> extends Sending<T> {
  readonly shape: Shape<T>;
  /** The maximum length of the body, which is checked before parsing. */
  readonly bytesMax: number;
  readonly priority: Priority;
  /** This and the next two fields are descriptions for people. */
  readonly sender: string;
  /** `-` if it is only sent inside other messages. */
  readonly receiver: string;
  readonly meaning: string;
}

function row<T>(
  shape: Shape<T>,
  bytesMax: number,
  priority: Priority,
  sender: string,
  receiver: string,
  meaning: string,
  sending: Sending<NoInfer<T>> = {},
): MessageRow<T> {
  return { shape, bytesMax, priority, sender, receiver, meaning, ...sending };
}

export const MESSAGES = {
  // Registration, and the time before the start.
  register: row(
    register,
    REGISTER_BYTES_MAX,
    "normal",
    "newcomer",
    "sage",
    "asks to register, with name, role and capabilities",
  ),
  admission: row(
    admission,
    REGISTER_BYTES_MAX,
    "normal",
    "sage",
    "leader, newcomer, sages and council",
    "admits a node; logged if the contest is already running",
  ),
  removal: row(removal, REGISTER_BYTES_MAX, "normal", "sage, or the node itself", "sage", "takes a registration back"),
  admissions: row(
    admissions,
    ADMISSIONS_BYTES_MAX,
    "normal",
    "sage, or a node that shows its own",
    "sage",
    "what sages admitted",
  ),
  welcome: row(
    welcome,
    WELCOME_BYTES_MAX,
    "normal",
    "sage",
    "newcomer",
    "manifest, transfers of seats and the node's admission",
  ),
  rejected: row(rejected, 2048, "normal", "sage", "newcomer", "why a registration was refused"),
  "lobby-ids": row(
    lobbyIds,
    LOBBY_IDS_BYTES_MAX + 64,
    "bulk",
    "any node",
    "any node",
    "its facts from before the start",
  ),
  "lobby-facts": row(
    lobbyFacts,
    LOBBY_FACTS_BYTES_MAX,
    "normal",
    "any node",
    "any node",
    "those that the receiver lacks",
  ),
  "contest-request": row(
    contestRequest,
    64,
    "bulk",
    "any node",
    "sage, member",
    "asks for manifest, member list and keys",
  ),
  "contest-status": row(contestStatus, 64, "normal", "sage", "waiting node", "whether peers have the member list"),
  manifest: row(
    manifest,
    MANIFEST_BYTES_MAX,
    "normal",
    "any node; the organizer signs it",
    "any node",
    "the contest's rules; its hash is the contest's id",
    PUBLIC,
  ),
  authority: row(
    authority,
    AUTHORITY_BYTES_MAX,
    "normal",
    "holder of a seat",
    "-",
    "transfers a sage's seat; sent inside `authorities` and the log",
  ),
  authorities: row(
    authorities,
    AUTHORITIES_BYTES_MAX,
    "normal",
    "any node",
    "any node",
    "all transfers of seats so far",
  ),

  // The agreement on the member list, and the start.
  "roster-prepare": row(memberListPrepare, 64, "normal", "sage", "sage", "begins a ballot about the member list"),
  "roster-promise": row(
    memberListPromise,
    MEMBER_LIST_BYTES_MAX,
    "normal",
    "sage",
    "sage",
    "promises the ballot, with what was voted for before",
  ),
  "roster-propose": row(memberListProposal, MEMBER_LIST_BYTES_MAX, "normal", "sage", "sage", "proposes a member list"),
  "roster-vote": row(memberListVote, 256, "normal", "sage", "sage", "votes for it"),
  roster: row(
    memberListCertificate,
    MEMBER_LIST_BYTES_MAX,
    "normal",
    "any node",
    "any node",
    "the member list with the votes that make it valid",
    PUBLIC,
  ),
  "problem-keys": row(problemKeys, 32 * 1024, "normal", "sage", "any node", "opens the sealed problems at the start"),
  reveal: row(
    reveal,
    512,
    "normal",
    "sage",
    "any node",
    "a link of the beacon's chain, for the next session's clusters",
  ),

  // Elections, liveness and clocks.
  "vote-request": row(
    voteRequest,
    ELECTION_BYTES_MAX,
    "urgent",
    "candidate",
    "voter",
    "asks for a vote, with the right to stand",
  ),
  vote: row(vote, 1024, "urgent", "voter", "candidate", "the voter's only vote of this round"),
  leader: row(
    leaderCertificate,
    ELECTION_BYTES_MAX,
    "urgent",
    "elected leader",
    "any node",
    "the votes that make it leader",
  ),
  "leader-known": row(
    leaderCertificate,
    ELECTION_BYTES_MAX,
    "urgent",
    "member",
    "member that follows an older leader",
    "a newer leader's certificate",
  ),
  heartbeat: row(
    heartbeat,
    1024,
    "urgent",
    "leader",
    "its followers",
    "shows that the leader is alive, with the log's head",
    { subject: (body) => `${body()?.cluster}` },
  ),
  echo: row(
    echo,
    LIVENESS_BYTES_MAX,
    "urgent",
    "follower",
    "leader",
    "answers a heartbeat; names members that are silent",
    { subject: (body) => `${body()?.cluster}` },
  ),
  hello: row(hello, 512, "normal", "member", "member", "greets a peer after connecting", ONLY_NEWEST),
  bearings: row(
    leaderHint,
    LEADER_HINT_BYTES_MAX,
    "normal",
    "any node",
    "member",
    "answers with the leaders and the head of the log",
    { subject: (body) => `${body()?.cluster?.cluster}` },
  ),
  fence: row(fence, 64, "normal", "council member", "central leader, sage", "asks for a term in which it may vote"),
  "sync-request": row(syncRequest, 64, "normal", "sage", "any node", "asks for anything that the sage's log lacks"),
  "sync-report": row(syncReport, 512, "normal", "any node", "sage", "the head of its log, and what is not logged yet"),
  "sign-off": row(signOff, 256, "normal", "sage", "sage", "this machine is stopping after the end"),
  "time-request": row(timeRequest, 64, "urgent", "any node", "any node", "asks for the time"),
  "time-answer": row(timeAnswer, 64, "urgent", "any node", "any node", "tells it"),
  "clock-report": row(clockReport, 128, "urgent", "sage", "sage", "the time, and whether it has been confirmed"),
  header: row(submissionHeader, HEADER_BYTES_MAX, "urgent", "member", "council", "goes ahead of a slow source"),
  "slow-leader": row(slowLeader, 128, "urgent", "member", "leader, voters", "other peers answer much sooner"),
  sightings: row(sightings, SIGHTINGS_BYTES_MAX, "urgent", "member", "sage", "names the facts that are on their way"),

  // The log, and the repair of forks.
  append: row(append, MESSAGE_BYTES_MAX, "urgent", "central leader", "council", "a block to be acknowledged", {
    ...ONLY_NEWEST,
    sources: (body) => body()?.bodies ?? [],
  }),
  ack: row(ack, 512, "urgent", "council member", "central leader", "the block is stored"),
  "append-refused": row(
    appendRefused,
    1024,
    "urgent",
    "council member, voter",
    "central leader, candidate",
    "a newer term was promised, or the log differs",
  ),
  distrust: row(distrust, 64, "urgent", "council member", "council", "this member no longer follows the leader"),
  block: row(
    block,
    BLOCK_BYTES_MAX,
    "normal",
    "central leader",
    "-",
    "entries of the log; sent inside `append` and `committed`",
  ),
  committed: row(
    committed,
    MESSAGE_BYTES_MAX,
    "normal",
    "any node",
    "any node",
    "a block with the acknowledgements that commit it",
    PUBLIC,
  ),
  "log-request": row(logRequest, 256, "normal", "any node", "any node", "asks for blocks that are missing"),
  "log-range": row(logRange, LOG_RANGE_BYTES_MAX, "bulk", "any node", "any node", "answers with them", {
    ...PUBLIC,
    subject: (body) => `${body()?.from}/${body()?.tail.length}`,
  }),
  "rival-list": row(
    rivalList,
    MEMBER_LIST_BYTES_MAX,
    "bulk",
    "any node",
    "node with another member list",
    "the sender's member list, and how much its log holds",
  ),
  "dropped-blocks": row(
    droppedBlocks,
    LOG_RANGE_BYTES_MAX,
    "bulk",
    "node that switched branches",
    "sage, council",
    "blocks whose receipts must keep their times",
  ),
  "dropped-log": row(
    droppedLog,
    LOG_RANGE_BYTES_MAX,
    "bulk",
    "node that switched member lists",
    "sage",
    "its former list, and the blocks that followed it",
  ),
  "dropped-request": row(
    droppedRequest,
    256,
    "normal",
    "sage, council",
    "node that switched branches",
    "asks for the next part of a long branch",
  ),
  "dropped-receipt": row(
    droppedReceipt,
    4096,
    "normal",
    "sage",
    "central leader",
    "logs a submission of a dropped branch without its source",
  ),
  "dropped-part": row(
    droppedPart,
    LOG_RANGE_BYTES_MAX,
    "bulk",
    "node that switched branches",
    "sage, council",
    "answers with it",
  ),

  // Who is present.
  suspects: row(suspects, REPORT_BYTES_MAX, "normal", "central leader", "council", "members that do not answer"),
  absence: row(
    absence,
    REPORT_BYTES_MAX,
    "normal",
    "council member",
    "central leader",
    "confirms that they do not answer",
  ),
  "team-seat": row(
    mandateClaim,
    MANDATE_BYTES_MAX,
    "normal",
    "node of a team",
    "central leader, council, sage, the mandate's holder",
    "takes the team's mandate, or asks its holder to pass on reports",
  ),
  goodbye: row(departure, 64, "normal", "registered node", "sage", "this node is stopping before the start"),
  departure: row(departure, 64, "normal", "member, sage", "central leader, sage", "this node is stopping"),
  "departure-refused": row(departure, 64, "normal", "central leader", "node that is stopping", "no one can take over"),
  presence: row(presence, 64, "normal", "absent member", "central leader, council, sage", "this member is back"),

  // Submissions that have no receipt yet.
  attestation: row(
    attestation,
    256,
    "normal",
    "sage, council member",
    "central leader, submitter",
    "when the signer first had a submission",
  ),
  "in-time": row(inTime, 128, "normal", "host", "sage, council", "a guest's late submission was here before the end"),

  // Guests.
  "checkpoint-request": row(
    checkpointRequest,
    CHECKPOINT_BYTES_MAX,
    "normal",
    "node that serves guests",
    "sage",
    "since protocol 5: asks for a checkpoint",
  ),
  checkpoint: row(
    checkpoint,
    CHECKPOINT_BYTES_MAX,
    "normal",
    "sage",
    "node that serves guests",
    "the Merkle root of the committed verdicts",
  ),
  carrying: row(
    carrying,
    CARRYING_BYTES_MAX,
    "normal",
    "node that carries for guests",
    "any node",
    "browsers may open channels to this node",
  ),
  hosting: row(
    hosting,
    HOSTING_BYTES_MAX,
    "normal",
    "node that serves guests",
    "any node",
    "where guests open the page (since protocol 3 also under a sub-path), so that they can fail over",
  ),

  // From a submission to its verdict.
  submission: row(submission, SUBMISSION_BYTES_MAX, "normal", "submitter", "central leader", "a program to be judged", {
    sources: (_body, message) => [message],
  }),
  refusal: row(refusal, 512, "normal", "central leader", "submitter", "not accepted now, and when to retry"),
  shortage: row(shortage, 256, "normal", "central leader", "submitter", "too few machines are online to judge it"),
  "submission-request": row(
    submissionRequest,
    32 * 1024,
    "normal",
    "council member, sage, evaluator",
    "member",
    "asks for sources",
  ),
  submissions: row(
    submissionBodies,
    MESSAGE_BYTES_MAX,
    "normal",
    "member",
    "council member, sage",
    "answers with them",
    { sources: (body) => body()?.messages ?? [] },
  ),
  batch: row(batch, BATCH_BYTES_MAX, "normal", "busy node", "any node", "a cycle's submissions, tasks and results"),
  assign: row(assignments, ASSIGNMENTS_BYTES_MAX, "normal", "central leader", "cluster leader", "tasks for a cluster", {
    sources: (body) => body()?.assignments.map(({ message }) => message) ?? [],
  }),
  ask: row(judgingRequests, ASSIGNMENTS_BYTES_MAX, "normal", "cluster leader", "evaluator", "tasks for one evaluator", {
    sources: (body) => body()?.assignments.flatMap(({ message }) => message ?? []) ?? [],
  }),
  "source-request": row(
    sourceRequest,
    TASK_LIST_BYTES_MAX,
    "normal",
    "evaluator",
    "cluster leader",
    "it lacks the submissions of these tasks",
  ),
  commitment: row(
    commitments,
    TASK_LIST_BYTES_MAX,
    "normal",
    "evaluator",
    "cluster leader",
    "the hashes of results, before any is revealed",
  ),
  "reveal-request": row(
    revealRequest,
    TASK_LIST_BYTES_MAX,
    "normal",
    "cluster leader",
    "evaluator",
    "these commitments count; their results may now be revealed",
  ),
  results: row(
    results,
    RESULTS_BYTES_MAX,
    "normal",
    "evaluator",
    "cluster leader, deputy",
    "the revealed results, under one signature",
  ),
  result: row(statement, RESULT_BYTES_MAX, "normal", "member", "central leader", "a result that contradicts a verdict"),
  "commitment-set": row(
    commitmentSet,
    COMMITMENT_SET_BYTES_MAX,
    "normal",
    "cluster leader",
    "-",
    "the evaluators that committed before any result was revealed",
  ),
  abstention: row(
    abstention,
    1024,
    "normal",
    "evaluator",
    "cluster leader, central leader",
    "this machine cannot judge it, and why",
  ),
  hindrance: row(
    abstention,
    1024,
    "normal",
    "cluster leader",
    "central leader",
    "this cluster has no majority, and why",
  ),
  stalled: row(
    taskName,
    256,
    "normal",
    "cluster leader",
    "central leader",
    "no member is left that could complete the majority",
  ),
  verdict: row(
    verdicts,
    VERDICTS_BYTES_MAX,
    "normal",
    "cluster leader, deputy",
    "central leader",
    "for each task, the matching results of a majority",
  ),
  progress: row(progress, 1024, "normal", "cluster leader", "submitter", "tests done so far", {
    subject: (body) => `${body()?.submission}/${body()?.attempt}`,
  }),
  detail: row(
    detail,
    DETAIL_BYTES_MAX,
    "normal",
    "evaluator",
    "submitter",
    "results of single tests, and the compiler's output",
  ),
  "trim-request": row(
    trimRequest,
    16,
    "normal",
    "sage",
    "evaluator",
    "asks for encrypted details without their padding",
  ),
  sandbox: row(sandboxReport, 128, "normal", "member", "sage, member", "its sandbox is not the contest's"),

  // Trusted judges and keys.
  "judge-status": row(
    judgeStatus,
    32 * 1024,
    "normal",
    "trusted judge",
    "central leader, sage",
    "it is online, and holds these tasks",
    ONLY_NEWEST,
  ),
  "judge-request": row(
    judgeRequest,
    512,
    "normal",
    "holder of the judges' invite",
    "sage",
    "asks to be a trusted judge",
  ),
  "key-request": row(keyRequest, 8 * 1024, "normal", "trusted judge, solver", "holder of the keys", "asks for keys"),
  keys: row(keyDelivery, 17 * 1024, "normal", "holder of the keys", "trusted judge, solver", "the keys, encrypted"),
  shares: row(
    parcel,
    PARCEL_BYTES_MAX,
    "normal",
    "trusted judge, solver",
    "solver",
    "shares of the tests' keys, encrypted",
  ),
  "grant-request": row(
    grantRequest,
    SUBMISSION_BYTES_MAX + 64,
    "normal",
    "solver",
    "submitter, trusted judge",
    "asks for the keys of assigned sources",
  ),
  grants: row(
    parcel,
    PARCEL_BYTES_MAX,
    "normal",
    "submitter, trusted judge",
    "solver",
    "the keys of assigned sources, encrypted",
  ),

  // Lies and disputes.
  evidence: row(evidence, EVIDENCE_BYTES_MAX, "normal", "any member", "any node", "two signatures that prove a lie"),
  dispute: row(dispute, DISPUTE_BYTES_MAX, "normal", "member", "central leader", "challenges a verdict"),
  confirmation: row(
    confirmation,
    CONFIRMATION_BYTES_MAX,
    "normal",
    "trusted judge, member",
    "central leader",
    "confirms or corrects verdicts, or votes on them",
  ),
  trial: row(
    trial,
    TRIAL_BYTES_MAX,
    "normal",
    "cluster leader",
    "central leader",
    "what a quarantined evaluator found",
  ),

  // Running the contest: the organizer's commands and records, and the contestants' requests.
  order: row(
    order,
    ORDER_BYTES_MAX,
    "normal",
    "organizer, sage",
    "central leader",
    "pause, freeze, answer, rejudge, …",
  ),
  stamp: row(stamp, FACT_BYTES_MAX, "normal", "sage", "central leader", "when the signer first had these submissions"),
  findings: row(findings, FACT_BYTES_MAX, "normal", "sage", "central leader", "a part of the set that is finalized"),
  merge: row(
    merge,
    MERGE_BYTES_MAX,
    "normal",
    "sage",
    "central leader",
    "what was valid on the losing branch of a fork",
  ),
  question: row(question, ORDER_BYTES_MAX, "normal", "member", "central leader", "a question to the organizers"),
  start: row(start, START_BYTES_MAX, "normal", "contestant", "central leader", "opens its individual window"),
  "statement-request": row(
    statementRequest,
    START_BYTES_MAX,
    "normal",
    "contestant that has started",
    "holder of the keys",
    "asks for the statement keys",
  ),

  // Replacing a council that is lost.
  "recovery-vote": row(
    recoveryStatement,
    RECOVERY_BYTES_MAX,
    "urgent",
    "sage, member",
    "sage, new council",
    "votes for a new council when a majority of the old one is gone",
  ),
  recovery: row(recovery, RECOVERY_BYTES_MAX, "urgent", "any node", "any node", "the votes that put it into office"),
} as const;

export type MessageKind = keyof typeof MESSAGES;
/** The body of a message of this kind. */
export type BodyOf<Kind extends MessageKind> = ShapeOf<(typeof MESSAGES)[Kind]["shape"]>;

export function isMessageKind(kind: string): kind is MessageKind {
  return Object.hasOwn(MESSAGES, kind);
}

export function encodeBody<Kind extends MessageKind>(kind: Kind, body: BodyOf<Kind>): Uint8Array {
  return encode(shapeOf(kind), body);
}

/** @see encodeForSelf */
export function encodeBodyForSelf<Kind extends MessageKind>(kind: Kind, body: BodyOf<Kind>): Uint8Array {
  return encodeForSelf(shapeOf(kind), body);
}

/** Undefined when the body is too long, or not of that kind. */
export function decodeBody<Kind extends MessageKind>(kind: Kind, body: Uint8Array): BodyOf<Kind> | undefined {
  return decode(shapeOf(kind), body, MESSAGES[kind].bytesMax);
}

/** TypeScript cannot track a single kind through the table. */
function shapeOf<Kind extends MessageKind>(kind: Kind): Shape<BodyOf<Kind>> {
  return MESSAGES[kind].shape as unknown as Shape<BodyOf<Kind>>;
}

/** Unknown kinds get the normal priority, and are rejected when their turn comes. */
export function priorityOf(kind: string): Priority {
  return isMessageKind(kind) ? MESSAGES[kind].priority : "normal";
}

function sendingOf(kind: string): Sending<unknown> {
  return isMessageKind(kind) ? (MESSAGES[kind] as Sending<unknown>) : {};
}

export function isPublicKind(kind: string): boolean {
  return sendingOf(kind).isPublic === true;
}

export function carriesSources(kind: string): boolean {
  return sendingOf(kind).sources !== undefined;
}

export function sourcesIn(message: SignedMessage): readonly SignedMessage[] {
  return sendingOf(message.kind).sources?.(lazyBodyOf(message), message) ?? [];
}

/** Returns undefined if the message replaces no other. */
export function subjectOf(message: SignedMessage): string | undefined {
  return sendingOf(message.kind).subject?.(lazyBodyOf(message));
}

/** Returns a function that decodes the body when it is first needed. */
function lazyBodyOf({ kind, body }: SignedMessage): () => unknown {
  let decoded: unknown;
  return () => (decoded ??= decodeBody(kind as MessageKind, body));
}
