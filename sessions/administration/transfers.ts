/** Gets seat transfers into the log (protocol.md §2). */
import { requestIdOf, type NodeId } from "../../protocol/model/index.ts";
import { enqueueOnce } from "../council/leading.ts";
import type { Live, Machine } from "../state.ts";
import { keepsVouching } from "../../protocol/ledger/administration/authority.ts";
import { signed } from "../effects.ts";
import { keepFact } from "../unlogged/set.ts";
import { mayAdministerSoon } from "./entitled.ts";

export { mayAdministerSoon };

export function mayMerge(m: Machine, live: Live, node: NodeId): boolean {
  return mayAdministerSoon(m, live, node) || keepsVouching(live.ledger, node);
}

/** At the leader, proposes the known transfers that are not logged yet, in order for each seat. */
export function logTransfers(m: Machine, live: Live): void {
  const { leading, ledger } = live;
  // Requests are queued while the term is still opening, and would be void if they came before the transfer.
  if (leading === null) return;
  for (const message of m.joining.seats?.chain ?? []) {
    const id = requestIdOf(message);
    if (!ledger.administration.seats.awaits(message) || leading.queued.has(id)) continue;
    enqueueOnce(m, live, id, { type: "entry", entry: { type: "authority", message } });
  }
}

/** Every present and former sage tells the leader of a transfer, because any of them may be cut off. */
export function keepTransfers(m: Machine, { ledger }: Live): void {
  const { seats } = m.joining;
  if (seats?.wasSage(m.self) !== true) return;
  if (seats.chain.some((message) => ledger.administration.seats.awaits(message)))
    keepFact(m, signed(m, "authorities", { messages: [...seats.chain] }));
}
