/** A new recovery key ends the approvals in the log (`lockOutJudges`). This ends those that wait for the start. */
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import { notify } from "../effects.ts";
import type { Machine } from "../state.ts";
import { dropFact } from "../unlogged/set.ts";

/** The log would have them after the new key. A command whose author still waits for its reply is left alone. */
export function dropPlannedApprovals(m: Machine): void {
  for (const [id, { message, waitingCommands }] of m.requests) {
    const action = openOrder(message)?.action;
    if (action?.type !== "judge" || !action.trusted || waitingCommands.length > 0) continue;
    dropFact(m, id);
    notify(m, { type: "judges-changed" });
  }
}
