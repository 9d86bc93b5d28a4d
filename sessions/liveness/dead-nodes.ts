/**
 * The nodes that the central leader believes dead: those that cluster leaders reported, and silent nodes without a
 * leader to report on them.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { lastHeardAt } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { reportDelayMs } from "./staggering.ts";

/** This scans every peer, and a leader has thousands. To check a few nodes, use {@link isDead}. */
export function deadNodes(m: Machine, live: Live): ReadonlySet<NodeId> {
  return new Set([...live.reportedDead.keys(), ...m.peers.keys()].filter((node) => isDead(m, live, node)));
}

export function isDead(m: Machine, live: Live, node: NodeId): boolean {
  if (node === m.self) return false;
  if (live.reportedDead.has(node)) return true;
  const heardAt = lastHeardAt(m, node);
  const isSilent = heardAt !== null && m.now - heardAt > m.timing.deadMs && m.peers.get(node)?.connected === false;
  return isSilent && !isSpokenFor(m, live, node);
}

/** True if its cluster leader reports on it to this node, because no node is connected to all others. */
function isSpokenFor(m: Machine, live: Live, node: NodeId): boolean {
  const view = live.sessions[0];
  const cluster = view?.drawn.map.clusterOf.get(node);
  const leader = cluster === undefined ? undefined : view?.leaders.get(cluster)?.leader;
  if (leader === undefined || leader === node || leader === m.self) return false;
  const notifiedAt = live.clusterNotified.get(leader);
  return notifiedAt !== undefined && m.now - notifiedAt <= m.timing.deadMs;
}

export function isHeardWithin(m: Machine, node: NodeId, ms: number): boolean {
  return node === m.self || m.now - (lastHeardAt(m, node) ?? Number.NEGATIVE_INFINITY) <= ms;
}

/** A cluster has this many `deadMs` to elect a leader. Its leader answers a heartbeat at least twice in each. */
const LOST_AFTER = 3;

/** At the central leader: the cluster has had no leader for a while, so no one reports on its members. */
export function isClusterLost(m: Machine, live: Live, cluster: number): boolean {
  const { ledger, leading, clusterNotified } = live;
  const leader = ledger.leaders.get(cluster)?.leader;
  if (leading === null || leader === m.self) return false;
  const heardAt = leader === undefined ? 0 : (clusterNotified.get(leader) ?? lastHeardAt(m, leader) ?? 0);
  const allowedMs = LOST_AFTER * m.timing.deadMs + (leader === undefined ? reportDelayMs(m, live, cluster) : 0);
  return m.now - Math.max(heardAt, leading.openedAt, ledger.scheduler.drawn.at) > allowedMs;
}
