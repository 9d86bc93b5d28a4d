/** Who may sign for the organizer, as far as this node knows. */
import { mayOrder, speaksFor } from "../../protocol/ledger/administration/authority.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";

/** Considers every transfer that this node knows of, logged or not. */
export function mayAdministerSoon(m: Machine, live: Live, node: NodeId): boolean {
  const { seats } = m.joining;
  return seats === null ? mayOrder(live.ledger, node) : speaksFor(seats, live.basis.manifest, node);
}
