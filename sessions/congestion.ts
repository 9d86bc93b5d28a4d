/** Notices a leader that is slow or congested, and replaces it (docs/internals/sending.md, "Slow machines"). */
import type { BodyOf, NodeId } from "../protocol/model/index.ts";
import type { LineReport } from "../protocol/model/machine.ts";
import { giveUpLeader } from "./council/distrust.ts";
import { pump, standDown } from "./council/leading.ts";
import { noteDeliveries } from "./council/spreading.ts";
import { sendAll } from "./effects.ts";
import { watchOrStand } from "./election/central-election.ts";
import { deposeClusterLeader } from "./election/cluster-election.ts";
import { leadsCluster } from "./liveness/heartbeats.ts";
import { noteArrivals } from "./liveness/state.ts";
import { ACCEPT, ignore, type Validity } from "./routing.ts";
import type { Live, Machine } from "./state.ts";
import { candidacyDelayMs, isVotedOut } from "./line.ts";
import { announceQueue } from "./submissions/reminders.ts";
import { isLogBusy } from "./submissions/rush.ts";
import { majorityOf } from "../protocol/ledger/certificates/quorum.ts";

/** Reports come this often while the line is full. */
const REPORT_MS = 500;
/** A verdict waits in the leader's queue about five times. */
const LATE_MS = 150;
/** A leader steps down once its short messages have been late for this long. */
const CONGESTED_MS_MAX = 3000;
/** A voter complains after this long, which takes several probes, so that one stall deposes no one. */
const SLOW_MS_MAX = 4500;
/** If a replaced leader is elected again, no one else has done better, so it gets this long. */
const SECOND_CHANCE_MS = 60_000;
/** A few submissions fill a line below 400 kbit/s, and delay even its probes. */
const EASILY_FULL_BYTES_PER_SECOND = 50_000;
const COMPLAIN_EVERY_MS = 1500;
const COMPLAINT_LASTS_MS = 5000;
/** One peer is never enough: it may lie, or have the slow link itself. */
const WITNESSES_MIN = 2;
/** A successor first has its predecessor's backlog to clear. */
const SETTLING_MS = 10_000;
/** The estimates of equal lines differ by less than this. */
const FASTER_FACTOR = 2;

interface Electorates {
  readonly cluster: readonly NodeId[];
  readonly council: readonly NodeId[];
}

export function onLineMeasured(m: Machine, line: LineReport): void {
  m.line = line;
  noteArrivals(m, line.arriving);
  const { live } = m;
  if (live === null) return;
  const { leading } = live;
  if (leading !== null) {
    noteDeliveries(m, leading);
    pump(m, live);
    announceQueue(m, leading);
  }
  complainOfSlowLeaders(m, live);
  recordCongestion(m);
  if (shouldStepDown(m, live)) handOver(m, live);
}

/** This node's cluster and the council, if that node leads them. */
function electoratesOf({ sessions: [view], leader, ledger }: Live, node: NodeId): Electorates {
  const home = view?.drawn.map.clusters[view.drawn.map.clusterOf.get(node) ?? -1] ?? [];
  // Such a node, a sage for example, leads only when no other can.
  if (home.length < 2) return { cluster: [], council: [] };
  return {
    cluster: view?.leaders.get(view.cluster ?? -1)?.leader === node ? home : [],
    council: leader?.leader === node ? ledger.council : [],
  };
}

/** The voters with which this node could replace that leader, including itself. */
function fellowVoters({ self }: Machine, live: Live, leader: NodeId): readonly NodeId[] {
  const { cluster, council } = electoratesOf(live, leader);
  return [cluster, council].filter((voters) => voters.includes(self) || leader === self).flat();
}

function complainOfSlowLeaders(m: Machine, live: Live): void {
  const { slowLeaders, votedOutAt } = m.congestion;
  // Under such a load any leader answers late.
  const slow = isLogBusy(m, live) ? [] : m.line.slowPeers.filter((peer) => fellowVoters(m, live, peer).length > 0);
  for (const [node, at] of votedOutAt) if (Math.abs(m.now - at) >= SECOND_CHANCE_MS) votedOutAt.delete(node);
  for (const [node, dueAt] of slowLeaders) {
    const hasClockStepped = dueAt > m.now + SECOND_CHANCE_MS;
    if (hasClockStepped || !slow.includes(node)) slowLeaders.delete(node);
  }
  for (const leader of slow) {
    const dueAt = slowLeaders.get(leader) ?? m.now + slowTimeoutMs(m, live, leader);
    slowLeaders.set(leader, m.now < dueAt ? dueAt : m.now + COMPLAIN_EVERY_MS);
    if (m.now < dueAt) continue;
    sendAll(m, new Set([leader, ...fellowVoters(m, live, leader)]), "slow-leader", { leader, at: m.now });
  }
}

/** If most lines are thin, leading makes each node slow in turn, and every successor has to send the backlog again. */
function slowTimeoutMs({ congestion, line }: Machine, live: Live, leader: NodeId): number {
  if (congestion.votedOutAt.has(leader)) return SECOND_CHANCE_MS;
  const isSuccessor = (live.leader?.round ?? 0) > 0;
  return isSuccessor && line.capacity < EASILY_FULL_BYTES_PER_SECOND ? SECOND_CHANCE_MS : SLOW_MS_MAX;
}

/** Every voter counts the complaints, so a slow leader is replaced with or without its consent. */
export function onSlowLeader(m: Machine, live: Live, { leader, at }: BodyOf<"slow-leader">, signer: NodeId): Validity {
  if (Math.abs(m.now - at) >= COMPLAINT_LASTS_MS) return ignore("stale");
  if (!fellowVoters(m, live, leader).includes(signer)) return ignore("not-a-member");
  const { complaints, votedOutAt } = m.congestion;
  for (const node of complaints.keys()) if (fellowVoters(m, live, node).length === 0) complaints.delete(node);
  complaints.set(leader, (complaints.get(leader) ?? new Map<NodeId, number>()).set(signer, at));

  const { cluster, council } = electoratesOf(live, leader);
  const losesCouncil = isSlowForMost(m, leader, council);
  if (!losesCouncil && !isSlowForMost(m, leader, cluster)) return ACCEPT;
  if (leader === m.self) {
    if (holdsOffice(m, live)) handOver(m, live);
    return ACCEPT;
  }
  // Further complaints do not prolong this, or a cluster that has no other candidate would stay without a leader.
  if (!votedOutAt.has(leader)) votedOutAt.set(leader, m.now);
  if (isVotedOut(m, leader)) deposeClusterLeader(m, live, leader);
  if (losesCouncil && council.includes(m.self)) giveUpLeader(m, live);
  return ACCEPT;
}

function isSlowForMost({ congestion, now }: Machine, leader: NodeId, voters: readonly NodeId[]): boolean {
  const complaints = congestion.complaints.get(leader);
  const others = voters.filter((voter) => voter !== leader);
  const complaining = others.filter((voter) => Math.abs(now - (complaints?.get(voter) ?? 0)) < COMPLAINT_LASTS_MS);
  return complaining.length >= Math.max(WITNESSES_MIN, majorityOf(others.length));
}

/** A central leader keeps that role when its cluster replaces it. */
function holdsOffice(m: Machine, live: Live): boolean {
  return live.leading !== null || leadsCluster(m, live);
}

/** Updates the time spent congested. Only delays of short messages count, since they overtake bulk transfers. */
function recordCongestion({ line, congestion, now }: Machine): void {
  const elapsedMs = Math.min(REPORT_MS, Math.abs(now - congestion.measuredAt));
  const isLate = line.isFull && line.delayMs >= LATE_MS;
  const lateMs = congestion.lateMs + (isLate ? elapsedMs : -elapsedMs / 4);
  congestion.measuredAt = now;
  congestion.lateMs = Math.max(0, Math.min(CONGESTED_MS_MAX, lateMs));
}

/** Probes overtake this node's own queue, so it notices a full line before its voters do. */
function shouldStepDown(m: Machine, live: Live): boolean {
  const { now } = m;
  // It has stepped down before, and no other node has done better.
  if (candidacyDelayMs(m) > 0) return false;
  // A sage leads only when no contestant can.
  const election = live.clusterElection;
  if (election === null || live.sessions[0]?.members.length === 1) return false;
  if (!holdsOffice(m, live) || m.congestion.lateMs < CONGESTED_MS_MAX) return false;
  // On equal lines a successor would only have to send everything again.
  const faster = [...m.line.peerCapacities.values()].filter((rate) => rate >= FASTER_FACTOR * m.line.capacity);
  if (faster.length < Math.max(WITNESSES_MIN, m.line.peerCapacities.size / 4)) return false;
  const { leading } = live;
  if (leading !== null && leading.certificate.round > 0 && now - leading.openedAt < SETTLING_MS) return false;
  return election.round === 0 || now - election.settledAt >= SETTLING_MS;
}

/** Its heartbeats stop, and it does not stand in the elections that follow. */
function handOver(m: Machine, live: Live): void {
  m.congestion.handedOverAt = m.now;
  m.congestion.lateMs = 0;
  m.congestion.complaints.clear();
  standDown(m, live);
  deposeClusterLeader(m, live, m.self);
  watchOrStand(m, live);
}
