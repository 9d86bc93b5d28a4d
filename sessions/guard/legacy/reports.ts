/** Before protocol 6, nodes do not report to the guard. */
import type { LogHead, NodeId } from "../../../protocol/model/index.ts";
import type { Live, Machine } from "../../state.ts";
import { lastTakeover } from "../gaps.ts";
import { onSyncReport } from "../reports.ts";

/** A contest from before protocol 6 may have nodes that send no reports, so the answer to a greeting stands for one. */
export function noteOlderReport(m: Machine, live: Live, head: LogHead, signer: NodeId): void {
  // The answer does not say whether an organizer's machine is in doubt. After a takeover, any of them may be.
  const mayBeBehind = m.joining.seats?.isHolder(signer) === true && lastTakeover(m) !== undefined;
  const since = mayBeBehind ? null : (live.ledger.maps.joinedAt.get(signer) ?? live.basis.startsAt);
  onSyncReport(m, live, { askedAt: m.now, head, unlogged: "nothing", followsSince: since }, signer);
}
