/** Releases up to 0.8.0 retry with only ids in a rush, and wait for the leader to ask for what it lacks. */
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { send } from "../effects.ts";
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
