/**
 * Each step of judging is one message for all tasks that are ready for it (load.md, "Batches"). Modules add single
 * tasks here, and `sending.ts` turns the lists into messages: an idle node at the end of the step, and a busy one at
 * the end of its cycle.
 */
import type { Assignment, NodeId, Task, VerdictCertificate } from "../../protocol/model/index.ts";
import type { Commitment, FrozenCommitment, JudgingRequest } from "../../protocol/model/messages/evaluation.ts";
import { isBusy, openCycle } from "../effects.ts";
import type { OwnResult } from "../evaluation/state.ts";
import type { Machine } from "../state.ts";
import { addLoad } from "./load.ts";

/** What each kind of list holds. */
export interface Items {
  readonly assign: Assignment;
  readonly ask: JudgingRequest;
  readonly "source-request": Task;
  readonly commitment: Commitment;
  readonly "reveal-request": FrozenCommitment;
  readonly results: OwnResult;
  readonly verdict: VerdictCertificate;
  /** A trusted judge's results, which become verdicts with its signature alone. */
  readonly "own-verdict": OwnResult;
}

export interface List<Kind extends keyof Items = keyof Items> {
  readonly kind: Kind;
  readonly to: NodeId;
  readonly items: Items[Kind][];
}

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

function mayWait({ self }: Machine, to: NodeId, kind: keyof Items): boolean {
  // A block's assignments are a batch already.
  if (kind === "assign") return false;
  // A message to this node costs nothing, but each signature takes room in the log.
  return to !== self || kind === "results" || kind === "own-verdict";
}
