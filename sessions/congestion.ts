/** What a leader does when work queues up for its own line (docs/internals/sending.md, "A leader on a full line"). */
import { type BodyOf, type NodeId, termOfCertificate } from "../protocol/model/index.ts";
import type { LineReport } from "../protocol/model/machine.ts";
import { RUSH_LASTS_MS } from "./batching/load.ts";
import { pump, standDown } from "./council/leading.ts";
import { noteDeliveries } from "./council/spreading.ts";
import { publish, signed } from "./effects.ts";
import { watchOrStand } from "./election/central-election.ts";
import { deposeClusterLeader } from "./election/cluster-election.ts";
import { reportSlowLine } from "./evaluation/slow-judges.ts";
import { leadsCluster } from "./liveness/heartbeats.ts";
import { noteArrivals } from "./liveness/state.ts";
import { ACCEPT, ignore, type Validity } from "./routing.ts";
import type { Leading, Live, Machine } from "./state.ts";

/** The others hear of a queue before they take a late receipt for a lost one. */
const QUEUE_MS = 500;
const ANNOUNCE_EVERY_MS = RUSH_LASTS_MS / 3;
/** A leader hands over if short messages have been late for this long, and most peers send this much faster. */
const STRUGGLE_MS = 3000;
const FASTER_FACTOR = 3;
/** A successor first has its predecessor's backlog to clear. */
const SETTLING_MS = 20_000;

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
  reportSlowLine(m, live);
  if (isOverstrained(m, live)) handOver(m, live);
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

/** Downloads and large sources do not count, because short messages pass them. */
function isOverstrained(m: Machine, live: Live): boolean {
  const { line, congestion, now } = m;
  const elapsedMs = Math.min(QUEUE_MS, Math.abs(now - congestion.measuredAt));
  const isLate = line.isFull && line.delayMs >= QUEUE_MS;
  congestion.measuredAt = now;
  congestion.lateMs = Math.max(0, Math.min(STRUGGLE_MS, congestion.lateMs + (isLate ? elapsedMs : -elapsedMs / 4)));
  if (congestion.lateMs < STRUGGLE_MS || line.peersBytesPerSecond < FASTER_FACTOR * line.bytesPerSecond) return false;
  // A sage leads only when no contestant can.
  const election = leadsCluster(m, live) ? live.clusterElection : null;
  if (election === null || live.sessions[0]?.members.length === 1) return false;
  const { leading } = live;
  if (leading !== null && leading.certificate.round > 0 && now - leading.openedAt < SETTLING_MS) return false;
  return election.round === 0 || now - election.settledAt >= SETTLING_MS;
}

/** Its heartbeats stop, and it does not stand in the elections that follow. */
function handOver(m: Machine, live: Live): void {
  m.congestion.handedOverAt = m.now;
  m.congestion.lateMs = 0;
  standDown(m, live);
  deposeClusterLeader(m, live, m.self);
  watchOrStand(m, live);
}
