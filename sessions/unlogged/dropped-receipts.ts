/**
 * Logs the receipts of a dropped branch from their headers (protocol.md §5, "Forks").
 *
 * A node that has the source sends the submission again, and a council takes no receipt without it. But suppose
 * that Ann's friends were that branch's council, and now hide her wrong attempt. The fork must not erase it, nor the
 * jury's ruling on it. So a sage that has folded the branch and checked its signatures signs for each such receipt.
 */
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { takesPart } from "../../protocol/ledger/clusters/history.ts";
import {
  type BodyOf,
  decodeBody,
  type EntryOf,
  later,
  type NodeId,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import { idOfHeader, openHeader } from "../../protocol/model/messages/evaluation.ts";
import { isHeaderSigned } from "../../protocol/ledger/facts/entries.ts";
import { mayAdministerSoon } from "../administration/transfers.ts";
import { enqueueOnce } from "../council/leading.ts";
import { signed } from "../effects.ts";
import { isBeingMerged } from "../log/merging.ts";
import { ACCEPT, cachingVerifierOf, ignore, reject, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import type { DeliveryRule, FactStatus } from "./rule.ts";
import { keepFact, unloggedOf } from "./set.ts";
import type { UnloggedFact } from "./state.ts";

/** A receipt with its source is better, so the machines that have one get this many `deadMs` to send it. */
const SOURCE_WAIT_PERIODS = 2;

export const DROPPED_RECEIPT_RULE: DeliveryRule = { statusOf };

export function keepDroppedReceipt(m: Machine, header: SignedMessage, council: readonly NodeId[]): void {
  const retryAt = later(m.now, SOURCE_WAIT_PERIODS * m.timing.deadMs);
  keepFact(m, signed(m, "dropped-receipt", { header, council }), { isAutomatic: true, retryAt });
}

/** Whether the log is about to get such a receipt. */
export function holdsDroppedReceipts(m: Machine, live: Live): boolean {
  return unloggedOf(m, "header").some((fact) => statusOf(m, live, fact) === "due");
}

function statusOf(m: Machine, live: Live, { message }: UnloggedFact): FactStatus {
  const { ledger } = live;
  const header = decodeBody("dropped-receipt", message.body)?.header;
  if (header === undefined || ledger.submissions.has(idOfHeader(header))) return "settled";
  if (!mayAdministerSoon(m, live, m.self)) return "settled";
  // Its team's admission, this machine's seat or a freeze may be on their way from the same branch.
  return takesPart(ledger.maps, header.signer) && mayOrder(ledger, m.self) && !isBeingMerged(m, live) ? "due" : "held";
}

/** At the leader. The time here is only this council's, and the sage's stamp has the earlier one. */
export function onDroppedReceipt(
  m: Machine,
  live: Live,
  { header }: BodyOf<"dropped-receipt">,
  dropped: SignedMessage,
): Validity {
  const { ledger, leading } = live;
  if (!mayOrder(ledger, dropped.signer)) return ignore("not-entitled");
  if (leading === null) return ignore("not-leading");
  const body = openHeader(header);
  if (body === undefined || !isHeaderSigned(cachingVerifierOf(m), ledger, header)) return reject("malformed");
  const id = idOfHeader(header);
  if (ledger.submissions.has(id) || leading.queued.has(id)) return ignore("known");
  const { problem, language, login } = body;
  const entry: EntryOf<"receipt"> = {
    type: "receipt",
    submission: id,
    submitter: header.signer,
    problem,
    language,
    at: m.now,
    sourceBytes: 0,
    ...(login && { login: login.key }),
    header,
    dropped,
  };
  enqueueOnce(m, live, id, { type: "entry", entry });
  return ACCEPT;
}
