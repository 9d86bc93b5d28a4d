/** Dispatches events between submodules. Within one event, the order of the calls matters. */
import { unattestedClaim } from "../src/ledger/attestation.ts";
import {
  type LeaderCertificate,
  type NodeId,
  type Offence,
  type RosterGuest,
  sessionOfTerm,
  termOfCertificate,
  unreachable,
  type Verdict,
  supports,
} from "../src/model/index.ts";
import { notify, setTimer } from "./effects.ts";
import {
  passRivalTerm,
  enqueue,
  forwardToNextLeader,
  onBodyKept,
  standDown,
  startLeading,
  yieldIfDisplaced,
} from "./council/leading.ts";
import { deposeCentralLeader, onCentralLed, tryWin, watchOrStand } from "./election/central-election.ts";
import { concernsNode, isReserve, learnLoggedLeaders } from "./election/first-clusters.ts";
import { deposeClusterLeader, onClusterLed, reportLeadership } from "./election/cluster-election.ts";
import { onMemberDied } from "./evaluation/coordinator.ts";
import { onChange, resumePending } from "./evaluation/dispatch.ts";
import { learnAuthorities } from "./joining/joining.ts";
import { onAssignmentLogged, onSettledAtEvaluator } from "./evaluation/evaluator.ts";
import { onContradicted, onDisputed, onDisputeResolved, onDisputePanelDrawn } from "./disputes/logged.ts";
import { forget } from "./forgetting.ts";
import { type ChangeOf, passBy, notifyOfChange } from "./log/notifications.ts";
import { askTime } from "./liveness/clock.ts";
import { greetNextCluster, DISCOVERY_TIMER, followWork, startBeating } from "./liveness/heartbeats.ts";
import { onBackgroundBody, pumpBackground } from "./administration/background.ts";
import { collects, scheduleCollecting } from "./administration/collecting.ts";
import { afterBlock, onOrdered, onQuestionLogged, onTransferLogged } from "./administration/logged.ts";
import { deliverRequests, deliverRequestsAtOnce, dropRequest } from "./administration/requests.ts";
import { logTransfers, mayAdministerSoon, offerTransfers } from "./administration/transfers.ts";
import type { LedgerChange, LedgerSubmission, LedgerVerdict } from "../src/ledger/state.ts";
import type { InternalEvent, Live, Machine } from "./state.ts";
import { resumeSigned, startWatching } from "./recovery/recovery.ts";
import { followClock, followEnd, onMapLogged, onMapTimer } from "./session.ts";
import { onGuestLogged } from "./guests/registering.ts";
import { reportPresence } from "./liveness/attendance.ts";
import { greet } from "./liveness/greeting.ts";
import { reviewBranch } from "./log/review.ts";
import { readSource } from "./log/salvage.ts";
import { beginSwitch } from "./log/switching.ts";
import { deliver, deliverAtOnce } from "./submissions/outbox.ts";
import { beginDetail, settleDetail } from "./submissions/details.ts";
import { notifyWatchers } from "./submissions/watches.ts";
import { readableVerdict } from "./secrecy/readable.ts";
import { deliverAttested, provenTime } from "./submissions/attesting.ts";
import { announceRevisions } from "./joining/keys.ts";
import { onStartLogged, requestStatements } from "./administration/windows.ts";
import { mergeSummary } from "./administration/merge-view.ts";
import { showDropped } from "./log/dropped.ts";

export function onInternalEvent(m: Machine, event: InternalEvent): void {
  const { live } = m;
  if (event.type === "manifest-known" || event.type === "panel-work-started" || live === null) return;
  switch (event.type) {
    case "roster-known":
      onRosterKnown(m, live);
      return;
    case "block-committed":
      yieldIfDisplaced(m, live);
      if (!passBy(m, live, event.changes, event.block.block.index))
        for (const change of event.changes) onLedgerChange(m, live, change, event.block.block.index);
      afterBlock(m, live, event.changes);
      followWork(m, live);
      return;
    case "cluster-led":
      if (event.isLogged === true && isFromEarlierDraw(live, event.certificate)) return;
      onClusterLed(m, live, event.certificate, event.won);
      logClusterLeader(m, live, event.certificate);
      watchOrStand(m, live);
      return;
    case "own-cluster-led":
      if (event.certificate.leader === m.self) {
        startBeating(m);
        reportLeadership(m, live, true);
        // Those who will vote when the central leader fails.
        if (!isReserve(m, live)) askTime(m, live.chain.committed.councils.flat());
      }
      return;
    case "central-led":
      if (onCentralLed(m, live, event.certificate, event.won)) {
        onNewCentralLeader(m, live, event.certificate, event.won);
      }
      return;
    case "promised":
      if (live.leading !== null && live.leading.term < event.term) standDown(m, live);
      return;
    case "term-opened":
      resumePending(m, live);
      logKnownLeaders(m, live);
      logHeldEvidence(m, live);
      logTransfers(m, live);
      pumpBackground(m, live);
      if (isMapDue(m, live)) onMapTimer(m, live);
      return;
    case "accused":
      onAccused(m, live, event.accused);
      return;
    case "seat-passed":
      offerTransfers(m, live);
      // A new holder has more to do with a losing branch than a council member had.
      if (mayAdministerSoon(m, live, m.self)) live.forks.reviewed.clear();
      startWatching(m, live);
      return;
    case "member-died":
      onMemberDied(m, live, event.member);
      return;
    case "branch-lost":
      beginSwitch(m, live, event.rival);
      return;
    case "blocks-dropped":
      reviewBranch(m, live, event.rival);
      passRivalTerm(m, live, event.rival);
      return;
    case "tail-adopted":
      tryWin(m, live);
      return;
    case "body-kept":
      onBodyKept(m, live, event.submission);
      onBackgroundBody(m, live, event.submission);
      return;
    default:
      unreachable(event);
  }
}

/** A node that catches up folds many blocks in one step, and the clusters may have been drawn again in a later one. */
function isFromEarlierDraw({ ledger }: Live, certificate: LeaderCertificate): boolean {
  const current = ledger.leaders.get(certificate.cluster as number);
  return certificate.session === ledger.scheduler.session && current !== certificate;
}

/** Starts the contest's timers. */
function onRosterKnown(m: Machine, live: Live): void {
  const { epoch, members } = live.roster;
  notify(m, { type: "roster", epoch, members: members.length, startsAt: live.basis.startsAt });
  if (live.ledger.central !== null)
    m.pending.push({ type: "central-led", certificate: live.ledger.central, won: false });
  followClock(m, live, m.now > live.basis.startsAt);
  setTimer(m, DISCOVERY_TIMER, m.timing.suspectMs);
  resumeSigned(m, live);
  startWatching(m, live);
  askTime(
    m,
    live.basis.manifest.sages.map((sage) => sage.id),
  );
  if (m.now < live.basis.startsAt) greetNextCluster(m, live, 0);
  // The sages may have taken over meanwhile. Nodes that return together must learn that before they elect a leader.
  if (supports(live.basis.manifest, "forkRepair") && live.ledger.term >= 0)
    greet(m, live, live.ledger.administration.seats.holders());
  deliver(m);
  deliverRequests(m);
  deliverAttested(m, live, true);
  showDropped(m, live);
  reportPresence(m, live);
  scheduleCollecting(m, live);
  announceRevisions(m, live);
  requestStatements(m, live);
}

function onNewCentralLeader(m: Machine, live: Live, certificate: LeaderCertificate, won: boolean): void {
  if (live.leading !== null && live.leading.term < termOfCertificate(certificate)) standDown(m, live);
  if (won) {
    startBeating(m);
    learnLoggedLeaders(live);
    startLeading(m, live, certificate);
  } else forwardToNextLeader(m, live);
  reportLeadership(m, live, true);
  deliverAttested(m, live, true);
  reportPresence(m, live);
  offerTransfers(m, live);
  deliverAtOnce(m);
  deliverRequestsAtOnce(m);
}

function onLedgerChange(m: Machine, live: Live, change: LedgerChange, index: number): void {
  switch (change.type) {
    case "term":
      m.pending.push({ type: "central-led", certificate: change.certificate, won: false });
      break;
    case "cluster-leader":
      if (concernsNode(m, live, change.certificate))
        m.pending.push({ type: "cluster-led", certificate: change.certificate, won: false, isLogged: true });
      break;
    case "map":
      onMapLogged(m, live, change.session);
      logLeadersAgain(m, live, change.session);
      greetNextCluster(m, live, change.session);
      break;
    case "received":
      onReceived(m, change, index);
      break;
    case "assigned":
      onAssigned(m, change, index);
      onAssignmentLogged(m, live, change.submission.id, change.attempt);
      break;
    case "settled":
      onSettled(m, live, change, index);
      break;
    case "dead-letter":
      onDeadLetter(m, live, change.submission);
      break;
    case "excluded":
      onExcluded(m, live, change.node, change.offence);
      break;
    case "quarantined":
    case "released":
      notify(m, change);
      break;
    case "contradicted":
      onContradicted(m, change.challenge);
      break;
    case "disputed":
      onDisputed(m, change.hearing, change.challenge);
      break;
    case "jury":
      onDisputePanelDrawn(m, live, change.hearing, change.jury);
      break;
    case "heard":
      onDisputeResolved(m, live, change.submission, change.heard);
      break;
    case "rejudged":
      onRejudged(m, live, change);
      break;
    case "ordered":
      onOrdered(m, live, change);
      if (change.order.action.type === "disqualify" && live.ledger.excluded.has(change.order.action.node))
        depose(m, live, change.order.action.node);
      break;
    case "asked":
      onQuestionLogged(m, change);
      break;
    case "started":
      onStartLogged(m, live, change);
      if (change.team === m.self) followEnd(m, live);
      break;
    case "resealed":
      dropRequest(m, change.request);
      break;
    case "authority":
      learnAuthorities(m, [change.message]);
      onTransferLogged(m, live, change.message);
      break;
    case "admitted":
      onAdmitted(m, change.member);
      break;
    case "recovered":
      notify(m, { type: "council-recovered", council: change.council });
      reportPresence(m, live);
      break;
    case "absent":
      if (change.nodes.includes(m.self)) reportPresence(m, live);
      break;
    case "present":
      // A node that takes its team's seat may read the statements if the team has started.
      if (change.node === m.self) requestStatements(m, live);
      if (change.node === m.self) offerTransfers(m, live);
      break;
    case "retimed":
      notify(m, { type: "submission-retimed", submission: change.submission.id, at: change.at });
      notify(m, { type: "board-changed", index });
      notifyWatchers(m, change.submission.id);
      break;
    case "retried":
      notify(m, { type: "dead-letter-retried", submission: change.submission.id });
      break;
    case "merged":
      onMerged(m, live, change, index);
      break;
    case "void":
      notify(m, { type: "refused", kind: change.entry, from: live.leader?.leader ?? m.self, code: change.fault });
      break;
    default:
      unreachable(change);
  }
  onChange(m, live, change);
}

function onMerged(m: Machine, live: Live, { request, merge }: ChangeOf<"merged">, index: number): void {
  dropRequest(m, request);
  deliverRequestsAtOnce(m);
  const { expected } = live.forks;
  if (expected !== null && [...expected.submissions].every((id) => live.ledger.submissions.has(id)))
    live.forks.expected = null;
  if (collects(m))
    for (const id of merge.submissions) if (live.ledger.submissions.get(id)?.block === index) readSource(m, id);
  notify(m, { type: "fork-merged", ...mergeSummary(m, live, merge) });
  notify(m, { type: "board-changed", index });
  followEnd(m, live);
  requestStatements(m, live);
}

function onAdmitted(m: Machine, { id, displayName }: RosterGuest): void {
  notify(m, { type: "latecomer", node: id, displayName });
  onGuestLogged(m, id, displayName);
  if (id === m.self) deliver(m);
}

/** The central leader logs the evidence. If it is the accused itself, it is replaced first. */
function onAccused(m: Machine, live: Live, node: NodeId): void {
  if (live.leader?.leader === node) deposeCentralLeader(m, live);
  logHeldEvidence(m, live);
}

function logHeldEvidence(m: Machine, live: Live): void {
  if (live.leading?.status !== "active") return;
  for (const found of live.accused.values()) {
    if (live.leading?.evidenceQueued.has(found.accused)) continue;
    live.leading?.evidenceQueued.add(found.accused);
    enqueue(m, live, { type: "entry", entry: { type: "evidence", ...found } });
  }
}

/** After the evidence is logged, no node follows the accused. */
function onExcluded(m: Machine, live: Live, node: NodeId, offence: Offence): void {
  live.accused.delete(node);
  notify(m, { type: "excluded", node, offence });
  depose(m, live, node);
}

function depose(m: Machine, live: Live, node: NodeId): void {
  deposeClusterLeader(m, live, node);
  if (node === m.self) standDown(m, live);
  else if (live.leader?.leader === node) deposeCentralLeader(m, live);
}

function onReceived(m: Machine, change: ChangeOf<"received">, index: number): void {
  const { id, submitter } = change.submission;
  // The guest's host may die, so every host must be able to report everything.
  const isServed = m.guests.pages.length > 0 && m.live?.ledger.maps.guests.has(submitter) === true;
  if (isServed && !m.details.has(id)) beginDetail(m, id, submitter);
  const claimedAt =
    m.live === null ? undefined : unattestedClaim(m.live.ledger, change.submission, provenTime(m, m.live, id));
  if (claimedAt !== undefined && (m.outbox.has(id) || collects(m))) {
    notify(m, { type: "submission-delayed", submission: id, submitter, claimedAt, at: change.submission.at });
  }
  notifyOfChange(m, change, index);
  notifyWatchers(m, id);
}

function onAssigned(m: Machine, change: ChangeOf<"assigned">, index: number): void {
  notifyOfChange(m, change, index);
  notifyWatchers(m, change.submission.id);
}

function onSettled(m: Machine, live: Live, change: ChangeOf<"settled">, index: number): void {
  const { submission, verdict } = change;
  const { id } = submission;
  notifyOfChange(m, change, index);
  settleDetail(m, id, verdict.voters);
  forget(m, live, submission);
  onSettledAtEvaluator(m, live, submission, verdict);
}

/** The old verdict is in force until the rejudging is applied. */
function onRejudged(m: Machine, live: Live, change: Extract<LedgerChange, { readonly type: "rejudged" }>): void {
  const { submission } = change;
  const [before, after] = [change.before, change.verdict].map((verdict) =>
    nameOf(verdict && readableVerdict(m, submission, verdict)),
  ) as [Verdict, Verdict];
  notify(m, { type: "rejudged", submission: submission.id, before, after });
  forget(m, live, submission);
  onSettledAtEvaluator(m, live, submission, null);
}

function nameOf(verdict: LedgerVerdict | null): Verdict {
  return verdict?.statement.verdict ?? "JE";
}

function onDeadLetter(m: Machine, live: Live, submission: LedgerSubmission): void {
  const { id, submitter, problem } = submission;
  notify(m, { type: "dead-letter", submission: id, submitter, problem });
  forget(m, live, submission);
}

/** The central leader logs clusters' leaders as they come, so that they get work. */
function logClusterLeader(m: Machine, live: Live, certificate: LeaderCertificate): void {
  const { leading } = live;
  if (leading?.status !== "active" || certificate.cluster === null) return;
  if (certificate.session !== sessionOfTerm(leading.term)) return;
  const logged = live.ledger.leaders.get(certificate.cluster);
  if (logged !== undefined && logged.round >= certificate.round) return;
  if ((leading.leadersQueued.get(certificate.cluster) ?? -1) >= certificate.round) return;
  leading.leadersQueued.set(certificate.cluster, certificate.round);
  enqueue(m, live, { type: "entry", entry: { type: "cluster-leader", certificate } });
}

function logKnownLeaders(m: Machine, live: Live): void {
  for (const certificate of live.sessions[0]?.leaders.values() ?? []) logClusterLeader(m, live, certificate);
}

/** A new draw within the session makes the log forget the clusters' leaders, even if the clusters stay the same. */
function logLeadersAgain(m: Machine, live: Live, session: number): void {
  if (live.leading === null || sessionOfTerm(live.leading.term) !== session) return;
  live.leading.leadersQueued.clear();
  logKnownLeaders(m, live);
}

function isMapDue(m: Machine, live: Live): boolean {
  const elapsed = (m.now - live.basis.startsAt) % live.basis.manifest.sessionMs;
  const { sessionMs } = live.basis.manifest;
  return elapsed >= sessionMs - Math.min(m.timing.mapLeadMs, sessionMs / 4);
}
