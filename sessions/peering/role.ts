/** The connections that a node's role needs even while they are quiet, so that no election waits for a handshake. */
import { anchorFor, mapOf } from "../../protocol/ledger/clusters/history.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { firstLeaders } from "../election/first-clusters.ts";
import type { Machine } from "../state.ts";

export interface Role {
  readonly partners: ReadonlySet<NodeId>;
  /** The members of a new cluster greet each other at the same moment. Those with smaller ids dial this node. */
  readonly callers?: readonly NodeId[];
  readonly clusters: number;
}

export const NO_ROLE: Role = { partners: new Set(), clusters: 0 };

/** Partnership is mutual, because either of two partners may be the one that has dialled. */
export function roleOf(m: Machine): Role {
  const { live, self } = m;
  if (live === null) return NO_ROLE;
  const [view] = live.sessions;
  const { maps } = live.ledger;
  const session = (view?.session ?? -1) + 1;
  // Until its inputs are logged, the next map is only a guess.
  const next = anchorFor(maps, session)?.session === session ? mapOf(maps, session)?.map : undefined;
  const nextMembers = next?.clusters[next.clusterOf.get(self) ?? -1] ?? [];
  const council = live.chain.committed.councils.flat();
  const central = live.leader === null ? [] : [live.leader.leader];
  const clusterLeaders = [...(view?.leaders.values() ?? [])].map(({ leader }) => leader);
  const between = (some: readonly NodeId[], others: readonly NodeId[]): readonly NodeId[] => [
    ...(some.includes(self) ? others : []),
    ...(others.includes(self) ? some : []),
  ];
  const partners = new Set([
    ...(view?.members ?? []),
    ...nextMembers,
    ...between(council, [...council, ...central, ...firstLeaders(m, view)]),
    ...between(central, clusterLeaders),
  ]);
  partners.delete(self);
  return {
    partners,
    callers: nextMembers.filter((id) => id < self),
    clusters: (view?.drawn.map ?? next)?.clusters.length ?? 0,
  };
}
