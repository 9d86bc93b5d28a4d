/** What a submitter can work out from the log before it submits. */
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import { placeTask } from "../../protocol/ledger/scheduling/placement.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { NodeId } from "../../protocol/model/index.ts";

/** The members of the cluster that would get its submission now. */
export function nextJudgesOf(ledger: Ledger, submitter: NodeId): readonly NodeId[] {
  const cluster = placeTask(ledger, { submitter, language: "cpp" }, ledger.blockAt);
  return mapOf(ledger.maps, ledger.scheduler.session)?.map.clusters[cluster ?? -1] ?? [];
}

/** The members of a node's own cluster. */
export function clusterMatesOf(ledger: Ledger, node: NodeId): readonly NodeId[] {
  const map = mapOf(ledger.maps, ledger.scheduler.session)?.map;
  return map?.clusters[map.clusterOf.get(node) ?? -1] ?? [];
}
