/**
 * In a network of many clusters, the leaders of a few are the first candidates in the central election
 * (`standingClusters`, protocol.md §4). The others are in reserve, so heartbeats within their clusters can be slower.
 */
import { setClusterLeader } from "../session-views.ts";
import type { ClusterMap } from "../../protocol/ledger/clusters/cluster-map.ts";
import type { LeaderCertificate, NodeId } from "../../protocol/model/index.ts";
import type { Live, Machine, SessionView } from "../state.ts";
import type { Timing } from "../timing.ts";

/** The first clusters, whose leaders stand first, are spread evenly over all clusters. */
export function standsFirst({ timing }: Machine, { clusters }: ClusterMap, cluster: number | null): boolean {
  const total = clusters.length;
  const first = Math.min(total, timing.standingClusters);
  return cluster !== null && (cluster * first) % total < first;
}

/** The known leaders of the first clusters. */
export function firstLeaders(m: Machine, view: SessionView | undefined): readonly NodeId[] {
  if (view === undefined) return [];
  const first: NodeId[] = [];
  for (const cluster of view.leaders.keys()) {
    if (standsFirst(m, view.drawn.map, cluster)) first.push((view.leaders.get(cluster) as LeaderCertificate).leader);
  }
  return first;
}

/** True if this node's cluster is not one of the first. */
export function isReserve(m: Machine, { sessions: [view] }: Live): boolean {
  return view !== undefined && view.cluster !== null && !standsFirst(m, view.drawn.map, view.cluster);
}

/** True if there are clusters besides the first ones. */
function hasReserve({ timing }: Machine, { sessions: [view] }: Live): boolean {
  return view !== undefined && view.drawn.map.clusters.length > timing.standingClusters;
}

/**
 * Whether this node needs a cluster's certificate directly: its own, those of the first clusters, and all while it is
 * the central leader. The rest come from the log ({@link leaderOf}).
 */
export function concernsNode(m: Machine, live: Live, { session, cluster }: LeaderCertificate): boolean {
  const [view] = live.sessions;
  if (view?.session !== session || live.leading !== null || cluster === view.cluster) return true;
  return standsFirst(m, view.drawn.map, cluster);
}

/** The leader of a cluster in the current session, announced or logged. */
export function leaderOf({ ledger, sessions: [view] }: Live, cluster: number): LeaderCertificate | undefined {
  const logged = ledger.leaders.get(cluster);
  return view?.leaders.get(cluster) ?? (logged?.session === view?.session ? logged : undefined);
}

/** The central leader needs all of them to assign work. */
export function learnLoggedLeaders({ ledger, sessions: [view] }: Live): void {
  for (const [cluster, certificate] of ledger.leaders) {
    if (view?.session !== certificate.session) return;
    if ((view.leaders.get(cluster)?.round ?? -1) < certificate.round) setClusterLeader(view, cluster, certificate);
  }
}

export interface ClusterTiming {
  readonly heartbeatMs: number;
  readonly suspectMs: number;
  readonly deadMs: number;
}

/**
 * If other candidates can replace a lost leader, its timeout is longer. While its cluster has work, a dead member is
 * detected as quickly as anywhere. An idle cluster delays no one: most clusters of a large contest are idle at any
 * time, and their heartbeats would be most of its traffic.
 */
export function clusterTiming(m: Machine, live: Live): ClusterTiming {
  const { timing } = m;
  if (!hasReserve(m, live)) return timing;
  return isResting(m, live) ? idleTiming(timing) : busyTiming(timing);
}

function busyTiming({ heartbeatMs, suspectMs, deadMs }: Timing): ClusterTiming {
  return {
    heartbeatMs: Math.min(SLOWER * heartbeatMs, deadMs / BEATS_UNTIL_DEAD),
    suspectMs: Math.min(SLOWER * suspectMs, deadMs * SUSPECTED_BEFORE_DEAD),
    deadMs,
  };
}

function idleTiming({ deadMs }: Timing): ClusterTiming {
  return { heartbeatMs: deadMs / 2, suspectMs: 2 * deadMs, deadMs: 2 * deadMs };
}

const SLOWER = 3;
const BEATS_UNTIL_DEAD = 5;
const SUSPECTED_BEFORE_DEAD = 0.85;

/**
 * True if the log shows a leader and no task for this node's cluster. Members and leader both learn this from the log.
 */
export function isResting(m: Machine, live: Live): boolean {
  const { scheduler, leaders } = live.ledger;
  const [view] = live.sessions;
  const role = live.clusterElection?.role;
  if (view === undefined || view.cluster === null || scheduler.session !== view.session) return false;
  if (scheduler.clusters[view.cluster]?.tasks !== 0 || !hasReserve(m, live)) return false;
  return role?.type === "settled" && (leaders.get(view.cluster)?.round ?? -1) >= role.certificate.round;
}
