/** What becomes of the submissions that this node holds after a step of the clock, a restart or a fork. */
import type { Live, Machine } from "../state.ts";
import { forgetCopy, forgetRequest } from "./delivery.ts";

/** The clock has stepped, so everything is sent again at once. */
export function retimeOutbox({ outbox, details, now }: Machine): void {
  for (const item of outbox.values()) {
    item.since = now;
    item.retryAt = now;
    item.showAgainAt = now;
    forgetCopy(item);
    forgetRequest(item, now);
  }
  outbox.mergingSince = null;
  outbox.sage.answeredAt = Number.NEGATIVE_INFINITY;
  for (const detail of details.values()) detail.shortage = null;
}

export function retimeAttested({ now }: Machine, { attested }: Live): void {
  for (const [id, held] of attested) attested.set(id, { ...held, since: now, retryAt: now });
}

/** A verdict may have been committed while this node was away. */
export function dropSettled({ outbox }: Machine, { ledger }: Live): void {
  for (const id of outbox.keys()) if (ledger.submissions.get(id)?.phase === "settled") outbox.delete(id);
}

/** Attestations are valid on every branch of a fork. */
export function carryAttested(old: Live, fresh: Live): void {
  for (const [id, held] of old.attested) fresh.attested.set(id, held);
}
