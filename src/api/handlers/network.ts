/** Builds the Network page's overview. */
import { partOfRanking } from "../../../protocol/contest/index.ts";
import { rankingOf, isClosed, type ParticipantState } from "../../../sessions/index.ts";
import { hiddenFrom } from "../../../protocol/ledger/administration/hidden-from.ts";
import { displayNameOf, mapOf } from "../../../protocol/ledger/clusters/history.ts";
import { isQuarantined } from "../../../protocol/ledger/disputes/quarantine.ts";
import { loadMsOf } from "../../../protocol/ledger/scheduling/scheduler.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { NetworkCluster, NetworkEvent, NetworkMachine, NetworkOverview } from "../views/index.ts";
import { recentEvents } from "./network-events.ts";
import type { ServiceNode } from "./node-info.ts";

/** Enough for 200 machines in clusters of three. A larger picture would be unreadable. */
const CLUSTERS_MAX = 72;
const BOARD_ROWS_MAX = 10;

/** `state` is the contest as the caller may see it. Null before the start, and before the caller's window opens. */
export async function networkOverview(node: ServiceNode, state: ParticipantState): Promise<NetworkOverview | null> {
  const { live } = state;
  if (live === null || isClosed(state)) return null;
  const events = await recentEvents(node, state);
  const { ledger } = live;
  // The clusters come from the log too, so that they fit the events.
  const { session } = ledger.scheduler;
  const map = ledger.central === null ? undefined : mapOf(ledger.maps, session)?.map;
  const all = map?.clusters ?? [];
  const indexes = all.slice(0, CLUSTERS_MAX).map((_, index) => index);
  const own = map?.clusterOf.get(state.self) ?? 0;
  if (own >= CLUSTERS_MAX) indexes[CLUSTERS_MAX - 1] = own;
  const isFrozen = hiddenFrom(ledger, state.now) !== null;
  const clusters = indexes.map((index): NetworkCluster => {
    const work = ledger.scheduler.clusters[index];
    return {
      index,
      members: all[index] ?? [],
      leader: ledger.leaders.get(index)?.leader ?? null,
      tasks: work?.tasks ?? 0,
      loadMs: isFrozen || work === undefined ? null : loadMsOf(work),
    };
  });
  const sages = [...ledger.administration.seats.holders()];
  const leader = live.leader === null ? null : (ledger.central?.leader ?? null);
  const mentioned = [sages, leader ?? [], clusters.flatMap(({ members }) => members), events.flatMap(nodesIn)].flat();
  const ranking = rankingOf(state);
  return {
    machines: Object.fromEntries(
      mentioned.map((id) => [id, { name: displayNameOf(ledger.maps, id) ?? "", standing: standingOf(ledger, id) }]),
    ),
    sages,
    leader,
    session: map === undefined ? null : session,
    clusters,
    omittedClusters: all.length - clusters.length,
    events,
    board: ranking && partOfRanking(ranking, null, undefined, 0, BOARD_ROWS_MAX).board,
  };
}

function standingOf(ledger: Ledger, node: NodeId): NetworkMachine["standing"] {
  if (ledger.excluded.has(node)) return "excluded";
  if (ledger.attendance.absent.has(node)) return "absent";
  return isQuarantined(ledger, node) ? "quarantined" : "good";
}

function nodesIn(event: NetworkEvent): readonly NodeId[] {
  return [
    "node" in event ? [event.node] : [],
    "submitter" in event ? [event.submitter] : [],
    "signers" in event ? event.signers : [],
    "before" in event ? event.before.signers : [],
  ].flat();
}
