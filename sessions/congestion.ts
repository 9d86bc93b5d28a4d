/** Notices a leader that is slow or congested, and replaces it (docs/internals/sending.md, "Slow machines"). */
import { type BodyOf, type NodeId, termOfCertificate } from "../protocol/model/index.ts";
import type { LineReport } from "../protocol/model/machine.ts";
import { RUSH_LASTS_MS } from "./batching/load.ts";
import { pump, standDown } from "./council/leading.ts";
import { noteDeliveries } from "./council/spreading.ts";
import { publish, send, signed } from "./effects.ts";
import { watchOrStand } from "./election/central-election.ts";
import { deposeClusterLeader } from "./election/cluster-election.ts";
import { leadsCluster } from "./liveness/heartbeats.ts";
import { noteArrivals } from "./liveness/state.ts";
import { ACCEPT, ignore, type Validity } from "./routing.ts";
import type { Leading, Live, Machine } from "./state.ts";
import { candidacyDelayMs } from "./line.ts";
import { isLogBusy } from "./submissions/rush.ts";
import { majorityOf } from "../protocol/ledger/certificates/quorum.ts";

/** The others hear of a queue before they take a late receipt for a lost one. */
const QUEUE_MS = 500;
const ANNOUNCE_EVERY_MS = RUSH_LASTS_MS / 3;
/** A verdict waits in the leader's queue about five times. */
const LATE_MS = 150;
/** A leader steps down once its short messages have been late for this long. */
const CONGESTED_MS_MAX = 3000;
/** A voter complains after this long, which takes several probes, so that one stall deposes no one. */
const SLOW_MS_MAX = 4500;
const COMPLAIN_EVERY_MS = 1500;
const COMPLAINT_LASTS_MS = 5000;
const COMPLAINTS_MIN = 2;
/** A successor first has its predecessor's backlog to clear. */
const SETTLING_MS = 10_000;
/** The estimates of equal lines differ by less than this. */
const FASTER_FACTOR = 2;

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

function announceQueue(m: Machine, { term, spreading, queue }: Leading): void {
  const oldestAt = queue.find((proposal) => proposal.type === "receipt")?.at ?? m.now;
  const hasQueue = Math.max(m.line.backlogMs, m.now - oldestAt) >= QUEUE_MS && (m.line.isFull || spreading.size > 0);
  if (!hasQueue || Math.abs(m.now - m.congestion.announcedAt) < ANNOUNCE_EVERY_MS) return;
  m.congestion.announcedAt = m.now;
  publish(m, signed(m, "congested", { term, at: m.now }));
}

/** A leader that lies about this gains only the longer deadlines of a rush. */
export function onCongested(m: Machine, { leader }: Live, { term, at }: BodyOf<"congested">, signer: NodeId): Validity {
  if (leader?.leader !== signer || termOfCertificate(leader) !== term) return ignore("not-leading");
  if (Math.abs(m.now - at) >= RUSH_LASTS_MS) return ignore("stale");
  if (Math.abs(m.now - m.congestion.announcedAt) < ANNOUNCE_EVERY_MS / 2) return ignore("known");
  m.congestion.announcedAt = m.now;
  return ACCEPT;
}

function complainOfSlowLeaders(m: Machine, { sessions: [view], leader, ledger }: Live): void {
  const { slowLeaders } = m.congestion;
  const ofCluster = view?.leaders.get(view.cluster ?? -1)?.leader;
  const ofCouncil = ledger.council.includes(m.self) ? leader?.leader : undefined;
  const slow = m.line.slowPeers.filter((peer) => peer === ofCluster || peer === ofCouncil);
  for (const [node, dueAt] of slowLeaders) {
    const hasClockStepped = dueAt > m.now + SLOW_MS_MAX;
    if (hasClockStepped || !slow.includes(node)) slowLeaders.delete(node);
  }
  for (const node of slow) {
    const dueAt = slowLeaders.get(node) ?? m.now + SLOW_MS_MAX;
    slowLeaders.set(node, m.now < dueAt ? dueAt : m.now + COMPLAIN_EVERY_MS);
    if (m.now >= dueAt) send(m, node, "slow-leader", { at: m.now });
  }
}

export function onSlowLeader(m: Machine, live: Live, { at }: BodyOf<"slow-leader">, signer: NodeId): Validity {
  if (Math.abs(m.now - at) >= COMPLAINT_LASTS_MS) return ignore("stale");
  m.congestion.complaints.set(signer, at);
  if (shouldStepDown(m, live)) handOver(m, live);
  return ACCEPT;
}

/** Updates the time spent congested. Only delays of short messages count, since they overtake bulk transfers. */
function recordCongestion({ line, congestion, now }: Machine): void {
  const elapsedMs = Math.min(QUEUE_MS, Math.abs(now - congestion.measuredAt));
  const isLate = line.isFull && line.delayMs >= LATE_MS;
  const lateMs = congestion.lateMs + (isLate ? elapsedMs : -elapsedMs / 4);
  congestion.measuredAt = now;
  congestion.lateMs = Math.max(0, Math.min(CONGESTED_MS_MAX, lateMs));
}

/** One voter is never enough: it may lie, or have the slow link itself. */
function isSlowForMost({ congestion, now, self }: Machine, voters: readonly NodeId[]): boolean {
  const others = voters.filter((voter) => voter !== self);
  const complaining = others.filter(
    (voter) => Math.abs(now - (congestion.complaints.get(voter) ?? 0)) < COMPLAINT_LASTS_MS,
  );
  return complaining.length >= Math.max(COMPLAINTS_MIN, majorityOf(others.length));
}

function isSlowForVoters(m: Machine, live: Live): boolean {
  // Under such a load any leader answers late.
  if (m.congestion.complaints.size === 0 || isLogBusy(m, live)) return false;
  if (isSlowForMost(m, live.sessions[0]?.members ?? [])) return true;
  return live.leading !== null && isSlowForMost(m, live.ledger.council);
}

function shouldStepDown(m: Machine, live: Live): boolean {
  const { now } = m;
  // It has stepped down before, and no other node has done better.
  if (candidacyDelayMs(m) > 0) return false;
  // A sage leads only when no contestant can.
  const election = live.clusterElection;
  if (election === null || live.sessions[0]?.members.length === 1) return false;
  // A central leader keeps that role when its cluster replaces it.
  if (live.leading === null && !leadsCluster(m, live)) return false;
  if (isSlowForVoters(m, live)) return true;
  // On equal lines a successor would only have to send everything again.
  if (m.line.peersRateRatio < FASTER_FACTOR) return false;
  if (m.congestion.lateMs < CONGESTED_MS_MAX) return false;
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
