/**
 * The vocabulary of all folders: ids, time, signed messages, verdicts, limits; codec, hashing, signatures.
 * Imports nothing but @noble/*, @scure/base and the CBOR library.
 *
 * ```ts
 * const signer = nobleSigner(secretKey);
 * const message = signMessage(signer, contestId, "vote", encode(vote, { … }));
 * verifyMessage(nobleVerifier, contestId, message); // true
 * ```
 */
export { concat, equalBytes, fromHex, toHex } from "./bytes.ts";
export * as codec from "./codec.ts";
export { invariant, InvariantError, unreachable } from "./errors.ts";
export { hashBytesOf, hashOf, hashOfText, sha256, type SystemHash, useSystemHash } from "./hashing.ts";
export {
  type ContestId,
  type Hash,
  type NodeId,
  nodeIdOfPublicKey,
  parseHash,
  parseNodeId,
  publicKeyOf,
} from "./ids.ts";
export { type GivenFile, readProgram, type ReadProgram } from "./program.ts";
export { escapeCsv, escapeHtml } from "./escaping.ts";
export { markedToUtf8, toUtf8 } from "./packed-text.ts";
export { decodeText, type DecodedText } from "./text.ts";
export { isLanguage, type Language, languageNamed, languageOfFile, LANGUAGES } from "./language.ts";
export type {
  Command,
  Effect,
  EvaluationOutcome,
  EvaluationRequest,
  Event,
  StepResult,
  StoredRecord,
  StoreWrite,
  TaskId,
  TimerKey,
  Validity,
  ValidityEffect,
} from "./machine.ts";
export { type RecordRange, recordsBelow, restoredFrom, type Restoring } from "./restoring.ts";
export { withValidityEffect } from "./machine.ts";
export { type Memo, memo, PrivateFieldHost } from "./memo.ts";
export {
  authorities,
  AUTHORITIES_BYTES_MAX,
  AUTHORITIES_KIND,
  AUTHORITIES_MAX,
  type Authority,
  authority,
  AUTHORITY_BYTES_MAX,
  AUTHORITY_KIND,
  isReclaim,
  RECLAIMS_MAX,
  EPOCH_SERIALS,
  Seats,
  TRANSFERS_MAX,
} from "./messages/authority.ts";
export {
  dispute,
  DISPUTE_BYTES_MAX,
  DISPUTE_KIND,
  DISPUTE_REASON_CHARACTERS_MAX,
  trial,
  type Trial,
  TRIAL_BYTES_MAX,
  TRIAL_KIND,
} from "./messages/disputes.ts";
export {
  ELECTION_BYTES_MAX,
  leaderCertificate,
  type LeaderCertificate,
  type LogHead,
  roundOfTerm,
  ROUNDS_MAX,
  sessionOfTerm,
  termOf,
  termOfCertificate,
  vote,
  type Vote,
  VOTE_KIND,
  voteRequest,
  type VoteRequest,
} from "./messages/election.ts";
export {
  abstention,
  assignment,
  ASSIGNMENT_BYTES_MAX,
  type Assignment,
  ASSIGNMENTS_BYTES_MAX,
  assignments,
  COMMITMENT_KIND,
  COMMITMENT_SET_BYTES_MAX,
  COMMITMENT_SET_KIND,
  commitmentOf,
  commitmentSet,
  type CommitmentSet,
  COMPANIONS_MAX,
  detail,
  DETAIL_BYTES_MAX,
  EVALUATORS_MAX,
  FILENAME,
  hasDistinctNames,
  DISPUTE_PANEL,
  PANEL,
  TRUSTED,
  progress,
  type Refusal,
  refusal,
  RESULT_KIND,
  REVISIONS_MAX,
  SCORE_MICROS_MAX,
  sourceBytesOf,
  type SourceFile,
  sourceFilesOf,
  statement,
  type Statement,
  submission,
  type Submission,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submissionBodies,
  submissionIdOf,
  submissionRequest,
  shortage,
  SUBMISSIONS_ASKED_MAX,
  SUBMISSIONS_BYTES_MAX,
  type Task,
  verdictCertificate,
  type VerdictCertificate,
} from "./messages/evaluation.ts";
export { evidence, type Evidence, EVIDENCE_BYTES_MAX, type Offence } from "./messages/evidence.ts";
export {
  GUEST_ENTRY_KIND,
  guestEntry,
  type Hosting,
  PAGE_ADDRESS,
  PAGE_CHARACTERS_MAX,
  PAGES_MAX,
} from "./messages/guests.ts";
export {
  sealedBox,
  openPayload,
  type SealingBox,
  sealPayload,
  type SecretBytes,
  type SharedPoint,
} from "./sealed-box.ts";
export {
  leaderHint,
  LEADER_HINT_BYTES_MAX,
  DEAD_REPORTED_MAX,
  echo,
  heartbeat,
  type Heartbeat,
  hello,
  LIVENESS_BYTES_MAX,
  timeAnswer,
  timeRequest,
} from "./messages/liveness.ts";
export {
  ack,
  type Ack,
  ACK_KIND,
  append,
  appendRefused,
  block,
  type Block,
  BLOCK_BYTES_MAX,
  APPEND_BODIES_MAX,
  BLOCK_ENTRIES_MAX,
  BLOCK_KIND,
  BLOCK_SIZE_MAX,
  committed,
  type Committed,
  distrust,
  type EntryOf,
  LOG_RANGE_BYTES_MAX,
  type LogEntry,
  logRange,
  logRequest,
} from "./messages/log.ts";
export {
  contestIdOf,
  manifest,
  type Manifest,
  MANIFEST_BYTES_MAX,
  MANIFEST_KIND,
  validateManifest,
  PROTOCOL,
  inviteProtocolOf,
  protocolOf,
  versionOf,
  openManifest,
  problemEntry,
  type ProblemEntry,
  PROBLEMS_MAX,
  SHORT_NAME,
  signManifest,
} from "./messages/manifest.ts";
export {
  action,
  type Action,
  type Letter,
  LETTER_CHARACTERS_MAX,
  requestIdOf,
  order,
  type Order,
  ORDER_BYTES_MAX,
  ORDER_KIND,
  question,
  type Question,
  QUESTION_KIND,
  type Selection,
} from "./messages/orders.ts";
export {
  recovery,
  type Recovery,
  RECOVERY_BYTES_MAX,
  RECOVERY_VOTE_KIND,
  recoveryStatement,
  type RecoveryStatement,
  LIVING_MAX,
} from "./messages/recovery.ts";
export {
  ADDRESSES_MAX,
  admission,
  type Admission,
  ADMISSION_KIND,
  admissions,
  ADMISSIONS_BYTES_MAX,
  ADMISSIONS_GOSSIPED_MAX,
  type Capabilities,
  contestRequest,
  DISPLAY_NAME,
  DISPLAY_NAME_CHARACTERS_MAX,
  withoutJoiners,
  distinctName,
  nameKey,
  type PeerAddresses,
  PEERS_IN_WELCOME_MAX,
  register,
  type Register,
  REGISTER_BYTES_MAX,
  rejected,
  type Rejection,
  REGISTERED_ROLES,
  type RegisteredRole,
  type Role,
  removal,
  type Removal,
  REMOVAL_KIND,
  welcome,
  WELCOME_BYTES_MAX,
} from "./messages/registration.ts";
export {
  BALLOTS_MAX,
  problemKeys,
  reveal,
  type Reveal,
  memberList,
  type MemberList,
  MEMBER_LIST_BYTES_MAX,
  MEMBERS_MAX,
  MEMBERS_MAX_1,
  CLUSTERS_MAX,
  DEAD_MAX,
  HEARD_MAX,
  MEMBER_LIST_VOTE_KIND,
  memberListCertificate,
  type MemberListCertificate,
  type ListedGuest,
  type ListedMember,
  memberListPrepare,
  memberListPromise,
  memberListProposal,
  memberListVote,
} from "./messages/member-list.ts";
export {
  decodeMemberList,
  encodeMemberList,
  heardMarks,
  markOf,
  MemberListSpace,
} from "./messages/packed-member-list.ts";
export type { Problem, ProblemLimits } from "./problem.ts";
export { nextFraction, nextInteger, randomFrom, type RandomState } from "./random.ts";
export {
  decodeMessage,
  encodeMessage,
  MESSAGE_BYTES_MAX,
  nobleSigner,
  nobleVerifier,
  SIGNATURE_BYTES,
  signedMessage,
  type SignedMessage,
  type Signer,
  rememberOwn,
  signingDigest,
  signMessage,
  useSigningDigest,
  type Verifier,
  verifyMessage,
} from "./signing.ts";
export { type Instant, instant, later, utcText } from "./time.ts";
export { type JudgeResult, SCORED_GROUPS_MAX, type TestResult, type Verdict, VERDICTS } from "./verdict.ts";
export { bareWord, nearestOf } from "./nearest.ts";
export { formatBytes, formatDuration, formatExactPoints, formatMs, formatPoints } from "./format.ts";
export { counted } from "./words.ts";
export {
  type BodyOf,
  decodeBody,
  encodeBody,
  encodeBodyForSelf,
  isMessageKind,
  type MessageKind,
  MESSAGES,
  type Priority,
  priorityOf,
} from "./messages/table.ts";
export { countersign, countersignatureHolds } from "./messages/countersignature.ts";
export {
  TEAM_LABEL_CHARACTERS_MAX,
  TEAM_MEMBERS_MAX,
  type TeamEntry,
  teamEntry,
  TEAMS_IN_COMMAND_MAX,
} from "./messages/teams.ts";
export { lookAlikeKeys } from "./look-alike.ts";
export { type Attestation, ATTESTATIONS_MAX, REPORTED_MAX } from "./messages/attendance.ts";
export { STORED } from "./stored.ts";
export { type Capability, supports } from "./protocol-versions.ts";

export { rule, type Rulebook } from "./rulebook.ts";
export { RETRY_SCHEDULE, scheduledWaitMs } from "./retry-schedule.ts";
