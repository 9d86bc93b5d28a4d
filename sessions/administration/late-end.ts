/** Ends the contest although the command to do so was queued for longer than the time that it left. */
import { openOrder, validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { type Action, type Hash, rule } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";
import { dropFact, keepFact } from "../unlogged/set.ts";
import { shiftToEndNow } from "./finishing.ts";
import { signAdminCommand } from "./requests.ts";

/**
 * Call this when the log has refused a command because its end is in the past. If only the delay is to blame, the
 * command is replaced by one for the earliest possible end, and the result is true.
 */
export function renewLateEnd(m: Machine, live: Live, id: Hash): boolean {
  const message = m.requests.get(id)?.message;
  const order = message?.signer === m.self ? openOrder(message) : undefined;
  if (order?.action.type !== "extend") return false;
  // Two organizers have each taken half an hour off. Neither of them asked to end the contest now.
  if (validateAdminCommand(live.ledger, order.action, order.at) !== undefined) return false;
  const byMs = shiftToEndNow(m, live);
  // The planned end has come meanwhile.
  if (byMs >= 0) return false;
  replaceCommand(m, live, id, { type: "extend", byMs });
  return true;
}

/** A client that waits for the old command gets the outcome of the new one. */
export const replaceCommand = rule((m: Machine, _live: Live, id: Hash, action: Action): void => {
  keepFact(m, signAdminCommand(m, action), { waitingCommands: [...dropFact(m, id)] });
});
