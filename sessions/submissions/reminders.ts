/** A retry in a rush carries only ids, and the leader asks for what it lacks (load.md). */
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { forward, send } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { PENDING_MAX } from "./admissible.ts";

interface Ids {
  readonly submissions: readonly Hash[];
}

export function onReminder(m: Machine, live: Live, { submissions }: Ids, signer: NodeId, from: NodeId): Validity {
  if (signer !== from) return ignore("not-mine");
  const { leading, ledger } = live;
  // The sender has missed an election or a receipt.
  if (leading === null || submissions.some((id) => ledger.submissions.has(id)))
    send(m, signer, "bearings", { central: live.leader, cluster: null, head: live.chain.committed.head });
  if (leading === null) return ACCEPT;
  const room = Math.max(0, PENDING_MAX - ledger.pending.size - leading.queue.length);
  const unknown = submissions.filter((id) => !ledger.submissions.has(id) && !leading.queued.has(id));
  const withoutSource = submissions.filter((id) => ledger.pending.has(id) && !live.bodies.has(id));
  const missing = [...withoutSource, ...unknown.slice(0, room)];
  if (missing.length > 0) send(m, signer, "resend", { submissions: missing });
  return ACCEPT;
}

/** Each reminder is good for one copy, so a leader cannot make a node upload without end. */
export function onResend(m: Machine, live: Live, { submissions }: Ids, signer: NodeId): Validity {
  if (live.leader?.leader !== signer) return ignore("not-leading");
  for (const id of submissions) {
    const item = m.outbox.get(id);
    const held = live.attested.get(id);
    const message = item?.message ?? held?.submission;
    const kept = item ?? held;
    if (message == null || kept?.isReminded !== true) continue;
    kept.isReminded = false;
    forward(m, signer, message);
  }
  return ACCEPT;
}
