/** What the probes and alerts need to know about a node's part in its contest. */
import { hasFallback, presentCount } from "../../../protocol/ledger/clusters/attendance.ts";
import { competes } from "../../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";

/** Whether it is a fault if this node has no peers. Only a sage whose contestants use browsers can do without. */
export function needsPeers(ledger: Ledger, self: NodeId, slots: number): boolean {
  const { administration, basis, council, maps } = ledger;
  const canRunAlone = administration.seats.areMajority([self]) && hasFallback(basis.manifest) && slots > 0;
  if (!canRunAlone) return true;
  // The log stalls until the missing members of the council are replaced.
  if (council.some((member) => member !== self)) return true;
  // With individual windows, contestants come and go for days.
  if (basis.manifest.windowMs !== undefined) return false;
  return presentCount(ledger) > 0 || [...maps.members.values()].some(competes);
}

export type ProbedNode = Pick<RunningNode, "id" | "state" | "status" | "library" | "sageSource" | "isWarmingUp">;

/**
 * Why this node cannot replace another one or take traffic yet, or null if it can. A missing leader or peer is no
 * reason, because it would take the survivors of a failure out of service too.
 */
export async function whyStillStarting(node: ProbedNode): Promise<string | null> {
  const { name, phase, repair, secrecy } = node.status();
  if (name === null) return "this node has not received the contest yet";
  if (repair !== undefined) return "this node is catching up after losing data";
  // Before the start there is no log that could record the approval.
  if (phase === "running" && secrecy?.judge === "requested") return "no sage has approved this judge yet";
  const hasProblems = node.library.status().every(({ state }) => state === "sealed" || state === "open");
  if (!hasProblems) return "this node is downloading the problems";
  if (node.isWarmingUp) return "this node is loading its compilers";
  const isStandby = node.state.joining.seats?.standbys().includes(node.id) === true;
  if (isStandby && !(await node.sageSource.status()).serves) return "this standby is catching up";
  return null;
}
