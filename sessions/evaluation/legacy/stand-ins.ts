/**
 * If fewer than three nodes in good standing are left, the log's map also draws excluded nodes (protocol.md §3). The
 * central leader leaves out those that are not needed to reach three: they would outvote the others, or form a cluster
 * without an eligible leader.
 */
import { bySortition, CLUSTER_SIZE_MIN, evaluatorsOf } from "../../../protocol/ledger/clusters/cluster-map.ts";
import { beaconOf } from "../../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { type NodeId, DEAD_MAX } from "../../../protocol/model/index.ts";
import { deadNodes } from "../../liveness/dead-nodes.ts";
import type { Live, Machine } from "../../state.ts";

/**
 * The nodes that a session's map leaves out, sorted: the given dead members, and the excluded nodes that are not
 * needed.
 */
export function leftOut({ maps, excluded }: Ledger, session: number, dead: readonly NodeId[]): readonly NodeId[] {
  if (maps.members.size - new Set([...dead, ...excluded]).size >= CLUSTER_SIZE_MIN) return dead.toSorted();
  const members = [...maps.members.values()];
  const drawn = evaluatorsOf({ ...maps.manifest, members, away: new Set(dead) }).map(({ id }) => id);
  const standIns = drawn.filter((node) => excluded.has(node));
  const needed = CLUSTER_SIZE_MIN - (drawn.length - standIns.length);
  // They are drawn by lot, so that one that refuses to judge delays the contest for only a session.
  const spare = bySortition(beaconOf(maps, session) ?? maps.rosterHash, standIns).slice(needed);
  return [...dead, ...spare].sort();
}

function deadMembers(m: Machine, live: Live): readonly NodeId[] {
  const { members } = live.ledger.maps;
  return [...deadNodes(m, live)].filter((id) => members.has(id));
}

/** The members that the next session's map names as dead. */
export function namedDead(m: Machine, live: Live, session: number): readonly NodeId[] {
  return leftOut(live.ledger, session, deadMembers(m, live)).slice(0, DEAD_MAX);
}
