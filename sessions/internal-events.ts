/**
 * Dispatches the events with which a node's modules inform each other. They are handled in the step that raised them,
 * and within one event the order of the calls matters.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known. A branch is one
 * side of a forked log.
 *
 * A certificate is the votes that elected a leader. The tail is the blocks that are stored but not committed, and a
 * body is a submission's source. The lobby holds what was announced and asked before the start. A fact is a signed
 * statement that waits for the log.
 */
import { type LeaderCertificate, type NodeId, termOfCertificate, unreachable } from "../protocol/model/index.ts";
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
import { isReserve, learnLoggedLeaders } from "./election/first-clusters.ts";
import { onClusterLed, reportLeadership } from "./election/cluster-election.ts";
import { onMemberDied } from "./evaluation/coordinator.ts";
import { resumePending } from "./evaluation/dispatch.ts";
import { passBy } from "./log/notifications.ts";
import { checkClockWithMembers, onSeatsChanged } from "./clock/checking.ts";
import { beginCarrying, carryLobby } from "./lobby/carrying.ts";
import { onLobbyAuthorityChanged } from "./lobby/exchange.ts";
import { askTime } from "./liveness/clock.ts";
import {
  DISCOVERY_TIMER,
  followWork,
  PREPARATION_TIMER,
  prepareForStart,
  startBeating,
} from "./liveness/heartbeats.ts";
import { onBackgroundBody, pumpBackground } from "./administration/background.ts";
import { scheduleCollecting } from "./administration/collecting.ts";
import { afterBlock } from "./administration/logged.ts";
import { logTransfers, mayAdministerSoon, keepTransfers } from "./administration/transfers.ts";
import type { InternalEvent, Live, Machine } from "./state.ts";
import { resumeSigned, startWatching } from "./recovery/recovery.ts";
import { resendVerdicts } from "./stopping/tasks.ts";
import { followClock, onMapTimer } from "./session.ts";
import { reportPresence } from "./liveness/attendance.ts";
import { greet } from "./liveness/greeting.ts";
import { reviewBranch } from "./log/review.ts";
import { beginSwitch } from "./log/switching.ts";
import { deliver, deliverAtOnce } from "./submissions/outbox.ts";
import { deliverAttested } from "./submissions/attesting.ts";
import { announceRevisions } from "./joining/keys.ts";
import { awaitKeys } from "./joining/requests.ts";
import { requestStatements } from "./administration/windows.ts";
import { onLedgerChange, logClusterLeader, logKnownLeaders } from "./ledger-changes.ts";
import { noticeOwnVote } from "./repair/noticing.ts";
import { onOwnSignatureFound } from "./repair/repair.ts";
import { onUpgradeTimer } from "./upgrades/switching.ts";
import { offerBranchesSoon } from "./unlogged/branches.ts";
import { deliverFacts, deliverFactsAtOnce } from "./unlogged/delivery.ts";
import { isHeardWithin } from "./liveness/dead-nodes.ts";
import { askWitnessesAgain } from "./guard/restored.ts";
import { startWatchingContact } from "./stamps/contact.ts";
import { forgetReviews } from "./log/state.ts";
import { preparationDelayMs } from "./liveness/staggering.ts";

export function onInternalEvent(m: Machine, event: InternalEvent): void {
  const { live } = m;
  // These events can come before the member list, or need nothing from the modules below.
  if (event.type === "seat-passed") onSeatsChanged(m);
  if (event.type === "seat-passed" || event.type === "manifest-known") onLobbyAuthorityChanged(m);
  if (event.type === "judge-room-changed") return;
  if (event.type === "manifest-known" || event.type === "panel-work-started" || live === null) return;

  switch (event.type) {
    case "roster-known":
      onMemberListKnown(m, live);
      return;
    case "block-committed":
      yieldIfDisplaced(m, live);
      // `passBy` is a shortcut for a block that hardly concerns this node.
      if (!passBy(m, live, event.changes, event.block.block.index))
        for (const change of event.changes) onLedgerChange(m, live, change, event.block.block.index);
      afterBlock(m, live, event.changes);
      // A sage that this block puts on the council may get no heartbeat before the leader resigns.
      if (live.leader !== null && live.ledger.attendance.departed.has(live.leader.leader)) watchOrStand(m, live);
      followWork(m, live);
      return;
    case "cluster-led":
      // Some cluster has a new leader. If its votes include one that this node has forgotten, the node has lost data.
      if (event.isLogged === true && isFromEarlierDraw(live, event.certificate)) return;
      noticeOwnVote(m, live, event.certificate);
      onClusterLed(m, live, event.certificate, event.won);
      logClusterLeader(m, live, event.certificate);
      watchOrStand(m, live);
      return;
    case "own-cluster-led":
      if (event.certificate.leader === m.self) {
        startBeating(m);
        reportLeadership(m, live, true);
        // This node is now a candidate for central leader, so it measures the round trips to its voters.
        if (!isReserve(m, live)) askTime(m, live.chain.committed.councils.flat());
      }
      return;
    case "central-led":
      noticeOwnVote(m, live, event.certificate);
      if (onCentralLed(m, live, event.certificate, event.won)) {
        onNewCentralLeader(m, live, event.certificate, event.won);
      }
      return;
    case "promised":
      // This node has promised to follow a higher term, so it cannot lead its own any longer.
      if (live.leading !== null && live.leading.term < event.term) standDown(m, live);
      return;
    case "term-opened":
      // This node's first block as central leader is committed. It takes up what its predecessor has left undone.
      resumePending(m, live);
      greetUnheardSages(m, live);
      logKnownLeaders(m, live);
      logHeldEvidence(m, live);
      logTransfers(m, live);
      carryLobby(m, live);
      pumpBackground(m, live);
      if (isMapDue(m, live)) onMapTimer(m, live);
      return;
    case "accused":
      onAccused(m, live, event.accused);
      return;
    case "seat-passed":
      // Another machine has become a sage, or has stopped being one.
      keepTransfers(m, live);
      logTransfers(m, live);
      askWitnessesAgain(m, live);
      offerBranchesSoon(m, live);
      // A new holder has more to do with a losing branch than a council member had.
      if (mayAdministerSoon(m, live, m.self)) forgetReviews(live);
      startWatching(m, live);
      startWatchingContact(m, live);
      return;
    case "member-died":
      onMemberDied(m, live, event.member);
      return;
    case "branch-lost":
      // This node is on the losing side of a fork, and moves to the rival's branch.
      beginSwitch(m, live, event.rival);
      return;
    case "blocks-dropped":
      reviewBranch(m, live, event.rival);
      passRivalTerm(m, live, event.rival, event.openTerm);
      return;
    case "own-signature-found":
      onOwnSignatureFound(m, live);
      return;
    case "tail-adopted":
      // The leader of the previous session can be a candidate, and its own last block may just have been replaced.
      if (live.leading?.inFlight != null) standDown(m, live);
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
function onMemberListKnown(m: Machine, live: Live): void {
  const { epoch, members } = live.roster;
  notify(m, { type: "roster", epoch, members: members.length, startsAt: live.basis.startsAt });
  // After a restart, the stored log already names a leader.
  if (live.ledger.central !== null)
    m.pending.push({ type: "central-led", certificate: live.ledger.central, won: false });
  checkClockWithMembers(m, live);
  followClock(m, live, m.now > live.basis.startsAt);

  // In a large contest the nodes prepare at different times, so that they do not all ask the sage at once.
  const delayMs = preparationDelayMs(m, live);
  setTimer(m, DISCOVERY_TIMER, delayMs + m.timing.suspectMs);
  resumeSigned(m, live);
  startWatching(m, live);
  startWatchingContact(m, live);
  if (delayMs > 0) setTimer(m, PREPARATION_TIMER, delayMs);
  else prepareForStart(m, live);
  greetSagesOnReturn(m, live);

  // Resume whatever a restart has interrupted.
  deliver(m);
  keepTransfers(m, live);
  beginCarrying(m, live);
  deliverFacts(m);
  deliverAttested(m, live, true);
  reportPresence(m, live);
  scheduleCollecting(m, live);
  announceRevisions(m, live);
  onUpgradeTimer(m, live);
  requestStatements(m, live);
  awaitKeys(m, live);
}

/** The sages may have taken over meanwhile. Nodes that return together must learn that before they elect a leader. */
function greetSagesOnReturn(m: Machine, live: Live): void {
  if (live.ledger.term >= 0) greet(m, live, live.ledger.administration.seats.holders());
}

function onNewCentralLeader(m: Machine, live: Live, certificate: LeaderCertificate, won: boolean): void {
  // This node stops leading if another node has been elected, or if it has won a later term itself.
  const isDeposed = live.leading !== null && live.leading.term < termOfCertificate(certificate);
  if (isDeposed || (live.leading !== null && certificate.leader !== m.self)) standDown(m, live);

  if (won) {
    startBeating(m);
    learnLoggedLeaders(live);
    startLeading(m, live, certificate);
  } else forwardToNextLeader(m, live);

  // Whatever was waiting for the old leader goes to the new one.
  resendVerdicts(m, live);
  reportLeadership(m, live, true);
  deliverAttested(m, live, true);
  reportPresence(m, live);
  logTransfers(m, live);
  deliverAtOnce(m);
  deliverFactsAtOnce(m);
}

/** A node was caught lying. The central leader logs the evidence, unless it is the accused and is replaced first. */
function onAccused(m: Machine, live: Live, node: NodeId): void {
  if (live.leader?.leader === node) deposeCentralLeader(m, live);
  logHeldEvidence(m, live);
}

/** At the central leader: queues the evidence against each accused node for the log, once. */
function logHeldEvidence(m: Machine, live: Live): void {
  if (live.leading?.status !== "active") return;
  for (const evidence of live.accused.values()) {
    if (live.leading?.evidenceQueued.has(evidence.accused)) continue;
    live.leading?.evidenceQueued.add(evidence.accused);
    enqueue(m, live, { type: "entry", entry: { type: "evidence", ...evidence } });
  }
}

/** A sage that started the contest with another member list may not know a single node of this side. */
function greetUnheardSages(m: Machine, live: Live): void {
  const { recoveryMs } = m.timing;
  if (m.now < live.basis.startsAt + recoveryMs) return;
  const unheard = live.ledger.administration.seats.holders().filter((sage) => !isHeardWithin(m, sage, recoveryMs));
  greet(m, live, unheard);
}

/** Whether it is time to log the next session's map, which says who is in which cluster. */
function isMapDue(m: Machine, live: Live): boolean {
  const elapsedMs = (m.now - live.basis.startsAt) % live.basis.manifest.sessionMs;
  const { sessionMs } = live.basis.manifest;
  return elapsedMs >= sessionMs - Math.min(m.timing.mapLeadMs, sessionMs / 4);
}
