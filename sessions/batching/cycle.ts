/** The end of a cycle: a busy node sends each peer one batch, under one signature (load.md, "Batches"). */
import { type NodeId, type SignedMessage, signMessage } from "../../protocol/model/index.ts";
import {
  BATCH_FULL_BYTES,
  BATCH_PARTS_MAX,
  COVERED,
  PART_BYTES_MAX,
  partOf,
} from "../../protocol/model/messages/batch.ts";
import { signed } from "../effects.ts";
import type { Machine } from "../state.ts";
import { sendLists } from "./sending.ts";

export function endCycle(m: Machine): void {
  const { batching } = m;
  sendLists(m, batching.cycleLists);
  for (const [to, messages] of batching.held) sendHeld(m, to, messages);
  batching.held.clear();
  batching.isCycleOpen = false;
}

function sendHeld(m: Machine, to: NodeId, messages: readonly SignedMessage[]): void {
  let group: SignedMessage[] = [];
  let bytes = 0;
  const flush = (): void => {
    if (group.length > 0) m.effects.push({ type: "send", to, message: packed(m, group) });
    group = [];
    bytes = 0;
  };
  for (const message of messages) {
    const isAlone = !fitsBatch(m, message);
    if (isAlone) flush();
    group.push(message);
    bytes += message.body.length;
    if (isAlone || group.length === BATCH_PARTS_MAX || bytes >= BATCH_FULL_BYTES) flush();
  }
  flush();
}

/** Batches are neither sent nor opened until the manifest is known. */
function fitsBatch({ manifest }: Machine, { body }: SignedMessage): boolean {
  return manifest !== null && body.length <= PART_BYTES_MAX;
}

export function isBatch({ manifest }: Machine, { kind }: SignedMessage): boolean {
  return manifest !== null && kind === "batch";
}

function packed(m: Machine, group: readonly SignedMessage[]): SignedMessage {
  if (group.length > 1) return signed(m, "batch", { parts: group.map(partOf) });
  const only = group[0] as SignedMessage;
  return only.signature === COVERED ? signMessage(m.config.signer, m.contest, only.kind, only.body) : only;
}
