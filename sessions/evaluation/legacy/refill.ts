/**
 * Refills the session's only cluster when it lacks members and others are available (late joiners, or nodes that were
 * left out). The central leader logs who is present, and they join the cluster at once instead of in the next session
 * (protocol.md §3).
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import { lastHeardAt } from "../../effects.ts";
import { mapOf } from "../../../protocol/ledger/clusters/history.ts";
import { enqueue } from "../../council/leading.ts";
import { deadNodes } from "../../liveness/dead-nodes.ts";
import type { Live, Machine } from "../../state.ts";
import { leftOut } from "./stand-ins.ts";

/** A node without a cluster says hello to the leader twice in `deadMs`. */
const HELLO_TIMEOUT_FACTOR = 2;

export function refillCluster(m: Machine, live: Live): void {
  const { ledger, leading, roster: memberList } = live;
  const { session } = ledger.scheduler;
  const clusters = mapOf(ledger.maps, session)?.map.clusters ?? [];
  if (leading === null || clusters.length > 1 || ledger.basis.manifest.registration.fillsClusters !== true) return;
  const members = new Set(clusters.flat());
  const away = new Set([...deadNodes(m, live), ...live.dead]);
  const { judgeProfile } = ledger.basis.manifest;
  // A node with another judge profile is never drawn.
  const come = [...ledger.maps.members]
    .filter(([node, { capabilities }]) => capabilities.judgeProfile === judgeProfile && !members.has(node))
    .map(([node]) => node)
    .filter((node) => isThere(m, node));
  if (come.length === 0) return;
  // As many nodes must join as are left out.
  const gone = new Set([...members].filter((node) => away.has(node)).slice(0, come.length));
  const stay = new Set([...[...members].filter((node) => !gone.has(node)), ...come]);
  const absent = [...ledger.maps.members.keys()].filter((node) => !stay.has(node));
  const dead = leftOut(ledger, session, absent);
  enqueue(m, live, { type: "entry", entry: { type: "map", session, epoch: memberList.epoch, reveals: [], dead } });
}

function isThere(m: Machine, node: NodeId): boolean {
  if (node === m.self) return true;
  const heardAt = lastHeardAt(m, node);
  return heardAt !== null && m.now - heardAt <= HELLO_TIMEOUT_FACTOR * m.timing.deadMs;
}
