/** Before protocol 8, no header names another, no source is missing, and no end names its start. */
import { before, type Difference } from "../../model/earlier/differences.ts";
import type { LogEntry } from "../../model/index.ts";
import { openHeader } from "../../model/messages/evaluation.ts";
import { holdsUpFinalizing, openOrder } from "../administration/orders.ts";
import { applyCarried } from "../fold.ts";
import { type Ledger, voided } from "../state.ts";

export const LINKS: readonly Difference<Ledger["rulebook"]>[] = [
  before("linkedSubmissions").wrap(applyCarried, (newer, ledger, entry, block, verifier) =>
    hasNewField(entry) ? [voided(entry.type, "old-protocol")] : newer(ledger, entry, block, verifier),
  ),
  before("linkedSubmissions").never(holdsUpFinalizing),
];

function hasNewField(entry: LogEntry): boolean {
  if (entry.type === "receipt")
    return entry.dropped !== undefined || (entry.header && openHeader(entry.header)?.previous) !== undefined;
  const action = entry.type === "order" ? openOrder(entry.message)?.action : undefined;
  return action?.type === "missing-sources" || (action?.type === "extend" && action.startsAt !== undefined);
}
