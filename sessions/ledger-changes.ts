/** What a node does about each change that a committed block makes to its ledger. */
import { forgetNewcomer } from "./submissions/newcomers.ts";
import { isFullHost } from "./guests/carrying.ts";
import { unattestedClaim } from "../protocol/ledger/attestation.ts";
import {
  type LeaderCertificate,
  type ListedGuest,
  type NodeId,
  type Offence,
  sessionOfTerm,
  unreachable,
  type Verdict,
} from "../protocol/model/index.ts";
import { notify } from "./effects.ts";
import { onConfirmed } from "./confirmation/duties.ts";
import { enqueue, standDown } from "./council/leading.ts";
import { deposeCentralLeader, watchOrStand } from "./election/central-election.ts";
import { concernsNode } from "./election/first-clusters.ts";
import { deposeClusterLeader } from "./election/cluster-election.ts";
import { onChange } from "./evaluation/dispatch.ts";
import { learnAuthorities } from "./joining/joining.ts";
import { beginVoting } from "./evaluation/coordinator.ts";
import { onAssignmentLogged, onSettledAtEvaluator } from "./evaluation/evaluator.ts";
import { onContradicted, onDisputed, onDisputeResolved, onDisputePanelDrawn } from "./disputes/logged.ts";
import { onJudgedAgain } from "./evaluation/running.ts";
import { forget } from "./forgetting.ts";
import { type ChangeOf, notifyOfChange } from "./log/notifications.ts";
import { greetNextCluster } from "./liveness/heartbeats.ts";
import { collects } from "./administration/collecting.ts";
import { onOrdered, onQuestionLogged, onTransferLogged } from "./administration/logged.ts";
import { onDeparturesLogged } from "./stopping/departures.ts";
import type { LedgerChange, LedgerSubmission, LedgerVerdict } from "../protocol/ledger/state.ts";
import type { Live, Machine } from "./state.ts";
import { followEnd, onMapLogged } from "./session.ts";
import { onGuestLogged } from "./guests/registering.ts";
import { reportPresence } from "./liveness/attendance.ts";
import { deliver, releaseAfterReceipt } from "./submissions/outbox.ts";
import { beginDetail, saveRejudgedDetail, settleDetail } from "./submissions/details.ts";
import { notifyWatchers } from "./submissions/watches.ts";
import { readableVerdict } from "./secrecy/readable.ts";
import { provenTime } from "./submissions/attesting.ts";
import { objectIfInTime } from "./submissions/last-moment.ts";
import { onStartLogged, requestStatements } from "./administration/windows.ts";
import { dropFact } from "./unlogged/set.ts";
import { stampLogged } from "./stamps/stamping.ts";
import { announceRevisions } from "./joining/keys.ts";
import { dropAccusation } from "./evidence/accusation.ts";

export function onLedgerChange(m: Machine, live: Live, change: LedgerChange, index: number): void {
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
      stampLogged(m, live, change.submission.id);
      break;
    case "assigned":
      onAssigned(m, change, index);
      onAssignmentLogged(m, live, change.submission.id, change.attempt);
      beginVoting(m, live, { submission: change.submission.id, attempt: change.attempt });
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
      notify(m, change);
      break;
    case "released":
      notify(m, change);
      // An acquitted node may lead again.
      if (change.acquitted === true) watchOrStand(m, live);
      break;
    case "confirmed":
      onConfirmed(m, live, change);
      break;
    case "voted":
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
      if (change.order.action.type === "disqualify") onDisqualificationChanged(m, live, change.order.action.node);
      break;
    case "asked":
      onQuestionLogged(m, change);
      break;
    case "started":
      onStartLogged(m, live, change);
      if (change.team === m.self) followEnd(m, live);
      if (change.fact !== undefined) stampLogged(m, live, change.fact);
      break;
    case "resealed":
      dropFact(m, change.request);
      break;
    case "authority":
      learnAuthorities(m, [change.message]);
      onTransferLogged(m, live, change.message);
      if (collects(m) && live.ledger.secrecy.lockedOut.size > 0) notify(m, { type: "judges-changed" });
      break;
    case "admitted":
      forgetNewcomer(live, change.member.id);
      onAdmitted(m, change.member);
      break;
    case "recovered":
      notify(m, { type: "council-recovered", council: change.council });
      reportPresence(m, live);
      break;
    case "absent":
      if (change.hadRow === true) notify(m, { type: "board-changed", index });
      if (change.nodes.includes(m.self)) reportPresence(m, live);
      onDeparturesLogged(m, live, change.nodes);
      if (collects(m) && live.ledger.secrecy.judges.size > 0) notify(m, { type: "judges-changed" });
      break;
    case "present":
      if (change.hadRow === true) notify(m, { type: "board-changed", index });
      // A node that takes its team's mandate may read the statements if the team has started.
      if (change.node === m.self) requestStatements(m, live);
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
      break;
    case "attested":
      stampLogged(m, live, change.submission);
      break;
    case "rederived":
      if (change.restored !== undefined) announceRevisions(m, live, change.restored);
      onRederived(m, live, index);
      break;
    case "void":
      notify(m, { type: "refused", kind: change.entry, from: live.leader?.leader ?? m.self, code: change.fault });
      break;
    default:
      unreachable(change);
  }
  onChange(m, live, change);
}

function onRederived(m: Machine, live: Live, index: number): void {
  notify(m, { type: "board-changed", index });
  followEnd(m, live);
  requestStatements(m, live);
  watchOrStand(m, live);
}

function onAdmitted(m: Machine, { id, displayName }: ListedGuest): void {
  notify(m, { type: "latecomer", node: id, displayName });
  onGuestLogged(m, id, displayName);
  if (id === m.self) deliver(m);
}

/** After the evidence is logged, no node follows the accused. */
function onExcluded(m: Machine, live: Live, node: NodeId, offence: Offence): void {
  dropAccusation(live, node);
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
  releaseAfterReceipt(m, id);
  if (m.live !== null) objectIfInTime(m, m.live, change.submission);
  // The guest's host may die, so every host must be able to report everything.
  const isServed = isFullHost(m) && m.live?.ledger.maps.guests.has(submitter) === true;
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

function onDisqualificationChanged(m: Machine, live: Live, node: NodeId): void {
  if (live.ledger.excluded.has(node)) depose(m, live, node);
  // Members that were behind may have elected it, or its team's node, meanwhile. That node can now stand for central
  // leader, so it needs its timer.
  else watchOrStand(m, live);
}

function onSettled(m: Machine, live: Live, change: ChangeOf<"settled">, index: number): void {
  const { submission, verdict } = change;
  const { id } = submission;
  notifyOfChange(m, change, index);
  settleDetail(m, id, verdict);
  forget(m, live, submission);
  onSettledAtEvaluator(m, live, submission, verdict);
}

/** The old verdict is in force until the rejudging is applied. */
function onRejudged(m: Machine, live: Live, change: Extract<LedgerChange, { readonly type: "rejudged" }>): void {
  const { submission } = change;
  const [before, after] = [change.before, change.verdict].map((verdict) =>
    nameOf(verdict && readableVerdict(m, submission, verdict)),
  ) as [Verdict, Verdict];
  saveRejudgedDetail(m, submission.id, change.verdict);
  notify(m, { type: "rejudged", submission: submission.id, before, after });
  if (change.verdict === submission.verdict)
    notify(m, { type: "board-changed", index: live.chain.committed.head.index });
  forget(m, live, submission);
  onJudgedAgain(m, live, submission, change.before, change.verdict);
  onSettledAtEvaluator(m, live, submission, change.verdict);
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
export function logClusterLeader(m: Machine, live: Live, certificate: LeaderCertificate): void {
  const { leading } = live;
  if (leading?.status !== "active" || certificate.cluster === null) return;
  if (certificate.session !== sessionOfTerm(leading.term)) return;
  const logged = live.ledger.leaders.get(certificate.cluster);
  if (logged !== undefined && logged.round >= certificate.round) return;
  if ((leading.leadersQueued.get(certificate.cluster) ?? -1) >= certificate.round) return;
  leading.leadersQueued.set(certificate.cluster, certificate.round);
  enqueue(m, live, { type: "entry", entry: { type: "cluster-leader", certificate } });
}

export function logKnownLeaders(m: Machine, live: Live): void {
  for (const certificate of live.sessions[0]?.leaders.values() ?? []) logClusterLeader(m, live, certificate);
}

/** A new draw within the session makes the log forget the clusters' leaders, even if the clusters stay the same. */
function logLeadersAgain(m: Machine, live: Live, session: number): void {
  if (live.leading === null || sessionOfTerm(live.leading.term) !== session) return;
  live.leading.leadersQueued.clear();
  logKnownLeaders(m, live);
}
