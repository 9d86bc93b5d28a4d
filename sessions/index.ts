/**
 * The session protocol (protocol.md §3–§9) as one sans-IO machine per node: sessions, elections, the council's log,
 * scheduling, evaluation, liveness, evidence.
 *
 * ```ts
 * const node = restoreParticipant(config, recordsOfTheStore);
 * for (const effect of handleEvent(node, { type: "started", at }).effects) carryOut(effect);
 * boardOf(node);
 * ```
 *
 * The driver feeds events in the order they happen and carries effects out in order; see `protocol/model/machine.ts`. A
 * sage's node runs this machine in the role `sage` beside the machine of `sage/`: messages of a kind in `SAGE_KINDS` go
 * to the sage machine, all others here, and what the sage machine publishes is handed here as received from oneself.
 */
export { awaitsOwnAdmission } from "./joining/late-joiner.ts";
export { type MandateStatus, mandateStatus } from "./joining/mandate.ts";
export {
  type AuditedContest,
  type AuditedSubmission,
  auditCommitted,
  auditedContest,
  beginLogAudit,
  type LogAudit,
  type LogError,
  type ReadAccessError,
  validateReadAccess,
} from "../protocol/ledger/audit.ts";
export { hasJumped, setAheadMsOf, TIME_SOURCES_MAX } from "./clock/checking.ts";
export { certainNow, clockWarningOf, startDoubtMs } from "./clock/doubt.ts";
export { CLOCK_TIMER, type ClockWarning } from "./clock/state.ts";
export { readClock } from "./clock/reading.ts";
export type { CommandFailure, ParticipantCommand, ParticipantReply } from "./commands.ts";
export type { Folding, Resumed } from "./log/folding.ts";
export type { LetterBox, NodeRole, ParticipantConfig } from "./config.ts";
export type { DisputeCommand, DisputeFailure, DisputeReply, DisputeView } from "./disputes/commands.ts";
export type { Outcome } from "../protocol/ledger/disputes/state.ts";
export { holdsDroppedFacts } from "./unlogged/branches.ts";
export { factsIn } from "./unlogged/records.ts";
export { unloggedOf } from "./unlogged/set.ts";
export { isBehindAcknowledged } from "./council/validate-block.ts";
export { CENTRAL_ELECTION_TIMER } from "./election/central-scope.ts";
export { CLUSTER_ELECTION_TIMER } from "./election/cluster-scope.ts";
export { CHECKPOINT_INTERVAL_MS, inclusionOf } from "./guests/checkpoints.ts";
export { isLastMinuteFor } from "./guests/capacity.ts";
export { carriersOf, carriesGuests, CHANNELS_OF_PAGE } from "./guests/carrying.ts";
export { hostsOf } from "./guests/hosts.ts";
export { guestNameOf } from "./guests/registering.ts";
export {
  clarificationsFor,
  disputesFor,
  type GuestClarifications,
  contestStateFor,
  SEALED_TEXT,
  seenBy,
} from "./guests/view.ts";
export { isRegistered } from "./joining/joining.ts";
export { compareCopies, wantedSources, type HeldCopy, type IssuedVoucher } from "./guests/vouchers.ts";
export { openLetter } from "./administration/requests.ts";
export { CANNOT_FINALIZE } from "./administration/blocker-text.ts";
export {
  type ConfirmationProgress,
  confirmationProgress,
  isConfirming,
  leftOnOldTests,
} from "./confirmation/progress.ts";
export { askingOrder, submissionIn } from "./evaluation/task.ts";
export { lastHeardAt } from "./effects.ts";
export { blockersAt, openWorkAt, settlingCommands } from "./administration/finishing.ts";
export type { MergeFinding, MergeView } from "../protocol/ledger/merge-view.ts";
export { standingDoubts } from "./guard/doubts.ts";
export { doubtsAboutEnd } from "./guard/unheard-council.ts";
export { cutOffOf } from "./guard/reach.ts";
export { isClosed } from "./administration/windows.ts";
export { checkInvariants } from "./invariants.ts";
export type {
  AdministrationCommand,
  AdministrationFailure,
  AdministrationReply,
  AdministrationView,
  NoticeView,
  QuestionView,
  RejudgingPreview,
  RejudgingView,
  AdminCommand,
} from "./administration/commands.ts";
export type { ElectionScope, Notice } from "./notices.ts";
export {
  createParticipant,
  handleEvent,
  type ParticipantEffect,
  type ParticipantEvent,
  participantRestoring,
  type ParticipantState,
  restoreParticipant,
  step,
} from "./machine.ts";
export {
  readableQuestionsOf,
  heldCommandsOf,
  ordersOf,
  type AdminCommandView,
  type MemberView,
  membersOf,
} from "./organizing-view.ts";
export { mayRead } from "./submissions/freeze.ts";
export { type AttemptView, type CertificateFinding, checkVerdict, type ProofView, proofView } from "./proof-view.ts";
export { standingsChange, standingsView, type StandingsView } from "./standings-view.ts";
export { DEFAULT_TIMING, type Timing } from "./timing.ts";
export {
  boardOf,
  rankingOf,
  isCollected,
  isElecting,
  logOf,
  peersOf,
  sageTitleOf,
  statusOf,
  submissionOf,
  submissionsOf,
  testsOf,
} from "./view.ts";
export type { PeerView, Phase, Status, SubmissionPhase, SubmissionView } from "./views.ts";
export { holdRecoverySecret, plannedJudges } from "./secrecy/approval.ts";
export { expectsWork, holdRootKeys, lockedBundlesOf, type LockedBundleView } from "./secrecy/keyring.ts";
export { finalTestsOrder } from "./secrecy/automatic-orders.ts";
export { programOf, protectDetail } from "./secrecy/judging.ts";
export { plainDetailOf } from "./evaluation/evaluator.ts";
export type { SecrecyStatus } from "./secrecy/status.ts";
export { problemsSharedWithSolvers } from "./secrecy/shares.ts";
export { judgesView, type JudgesView, type JudgeView, secrecyStatus } from "./secrecy/view.ts";
export { announcementsFor, recipientsPerCommand } from "./administration/messages.ts";
export { administrationView, noticesOf, questionsOf } from "./administration/view.ts";
export { disputesOf } from "./disputes/command.ts";
export { refusalOf } from "./submissions/delivery.ts";
export { notStartedMessage } from "./submissions/outbox.ts";
export { forgetDetail, type Report as DetailReport, restoreDetail } from "./submissions/details.ts";
export { missingReport, queuePlaceOf, submissionSummaryOf } from "./submissions/view.ts";
export { disqualificationOf, reasonOf } from "./administration/reasons.ts";
export { channelFor } from "./secrecy/keyring.ts";
export { REPAIRING } from "./repair/repair.ts";
export { isCallingRoll, unheardMembers } from "./review/roll-call.ts";
export { readableRejudging, readableSubmission } from "./secrecy/readable.ts";
export { type Listed, type ResultsReview, type ReviewedSubmission, reviewOf } from "./review/view.ts";
export type { RepairView } from "./repair/state.ts";
export { HAND_OVER_MS_MAX, type HandOverOutcome } from "./stopping/state.ts";
export { OTHER_SANDBOX } from "./upgrades/own-sandbox.ts";
export { factsToAccept, knownDecisions, loggedResult } from "./administration/deciding.ts";
export { hasLateFacts } from "../protocol/ledger/facts/finalizing.ts";
export { type OutageRecord, outagesOf, outageTimesOf } from "../protocol/ledger/facts/reports.ts";
export { ownOutages } from "./stamps/contact.ts";
export { START_IS_FIXED } from "./administration/faults.ts";
export {
  clarificationLedger,
  decidedStartOf,
  earlyBundlesOf,
  plannedContestOf,
  unloggedRevisionsOf,
} from "./lobby/ledger.ts";
export { withheldSubmissions } from "./confirmation/rulings.ts";
export { isWithheld, isWithheldByTeam } from "./confirmation/withheld.ts";
export { judgingDelayMs, mayJudgeAlone, mayJudgeSoon } from "./evaluation/outlook.ts";
