/** In protocol 7, a council's early time counts only in an outage, and a locked-out machine's time never does. */
import { before, type Difference } from "../../model/earlier/differences.ts";
import type { LogEntry } from "../../model/index.ts";
import { decisionIn, stampIn } from "../../result/reading.ts";
import { withAgreedTime } from "../../result/times.ts";
import { isLockedOutReceipt } from "../attestation.ts";
import { applyCarried } from "../fold.ts";
import { type Ledger, voided } from "../state.ts";

export const RECEIPTS_IN_OUTAGES: readonly Difference<Ledger["rulebook"]>[] = [
  before("finalReceipts").replace(withAgreedTime, (_context, _fact, time) => time),
  before("finalReceipts").never(isLockedOutReceipt),
  before("finalReceipts").wrap(applyCarried, (newer, ledger, entry, block, verifier) =>
    hasNewerFields(entry) ? [voided(entry.type, "old-protocol")] : newer(ledger, entry, block, verifier),
  ),
];

function hasNewerFields(entry: LogEntry): boolean {
  const stamp = entry.type === "fact" ? stampIn(entry.message) : undefined;
  if (stamp !== undefined) return stamp.answer !== undefined || stamp.items.some(({ vouched }) => vouched === true);
  const action = entry.type === "order" ? decisionIn(entry.message)?.action : undefined;
  return action?.type === "reject-outage" && (action.until !== undefined || action.lockedOut !== undefined);
}
