/** When the central leader draws the clusters again without waiting for the next session (protocol.md §3). */
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { CLUSTER_SIZE_MIN, evaluatorsOf } from "../../protocol/ledger/clusters/cluster-map.ts";
import { isDeserted } from "../../protocol/ledger/clusters/departures.ts";
import { mapOf } from "../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";

export function needsRedraw(ledger: Ledger): boolean {
  return isDeserted(ledger) || isOnlyClusterShort(ledger);
}

function isOnlyClusterShort({ maps, scheduler, attendance, excluded }: Ledger): boolean {
  if (scheduler.clusters.length > 1) return false;
  const drawn = mapOf(maps, scheduler.session)?.map.clusters[0] ?? [];
  const left = drawn.filter((member) => !attendance.absent.has(member) && !excluded.has(member));
  if (left.length >= CLUSTER_SIZE_MIN && left.length > majorityOf(drawn.length)) return false;
  const away = new Set([...attendance.absent.keys(), ...excluded]);
  const wanted = evaluatorsOf({ ...maps.manifest, members: [...maps.members.values()], away });
  return wanted.length !== drawn.length || wanted.some(({ id }) => !drawn.includes(id));
}
