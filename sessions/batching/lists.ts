/**
 * Each step of judging is one message for all tasks that are ready for it (load.md, "Batches"). Modules add single
 * tasks here, and `sending.ts` turns the lists into messages: an idle node at the end of the step, and a busy one at
 * the end of its cycle.
 */
import type { NodeId } from "../../protocol/model/index.ts";
import { isBusy, openCycle } from "../effects.ts";
import type { Machine } from "../state.ts";
import type { Items } from "./items.ts";
import { addLoad } from "./load.ts";

export function addToBatch<Kind extends keyof Items>(m: Machine, to: NodeId, kind: Kind, item: Items[Kind]): void {
  const isHeld = mayWait(m, to, kind) && isBusy(m);
  const lists = isHeld ? m.batching.cycleLists : m.batching.stepLists;
  const list = lists.get(kind + to);
  if (list === undefined) lists.set(kind + to, { kind, to, items: [item] });
  else {
    list.items.push(item);
    // The first item counts when its message is sent.
    if (kind !== "assign") addLoad(m);
  }
  if (isHeld) openCycle(m);
}

/** Nothing more is expected, so the list goes at the end of this step. */
export function completeBatch({ batching }: Machine, to: NodeId, kind: keyof Items): void {
  const list = batching.cycleLists.get(kind + to);
  if (list === undefined || batching.stepLists.has(kind + to)) return;
  batching.cycleLists.delete(kind + to);
  batching.stepLists.set(kind + to, list);
}

function mayWait({ self }: Machine, to: NodeId, kind: keyof Items): boolean {
  // A block's assignments are a batch already.
  if (kind === "assign") return false;
  // A message to this node costs nothing, but each signature takes room in the log.
  return to !== self || kind === "results" || kind === "own-verdict" || kind === "attestation";
}
