/**
 * Before protocol 3 the leader names the council: the leader, then cluster leaders by lot, then other nodes by lot if
 * clusters are few.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import { bySortition } from "../../../protocol/ledger/clusters/cluster-map.ts";
import { absentIn, beaconOf } from "../../../protocol/ledger/clusters/history.ts";
import type { Live, Machine, SessionView } from "../../state.ts";

/** A smaller council would not survive a single failure. */
const COUNCIL_MIN = 3;

export function composeCouncil(
  m: Machine,
  live: Live,
  view: SessionView,
  dead: ReadonlySet<NodeId>,
): readonly NodeId[] {
  const { manifest, roster: memberList } = live.basis;
  const size = Math.max(COUNCIL_MIN, manifest.councilSize);
  const beacon = beaconOf(live.ledger.maps, view.session) ?? live.basis.rosterHash;
  const council = new Set<NodeId>([m.self]);
  const { excluded } = live.ledger;
  const leaders = [...view.leaders.values()].map(({ leader }) => leader).filter((id) => !excluded.has(id));
  fill(council, size, bySortition(beacon, leaders), dead);
  if (council.size < size) {
    const away = absentIn(live.ledger.maps, view.session);
    const others = memberList.members.map((member) => member.id).filter((id) => !away.has(id) && !excluded.has(id));
    fill(council, size, bySortition(beacon, others), dead);
    // A member that may be dead is better than a council that is too small to lose one.
    fill(council, COUNCIL_MIN, bySortition(beacon, others), new Set());
  }
  return [...council].sort();
}

function fill(council: Set<NodeId>, size: number, from: readonly NodeId[], dead: ReadonlySet<NodeId>): void {
  for (const node of from) {
    if (council.size >= size) return;
    if (!dead.has(node)) council.add(node);
  }
}
