/** What the client does with a status or a submission, whether it came in a reply or in an event. */
import type { IssuedVoucher, Status, SubmissionView } from "../../sessions/index.ts";
import { isCarrier } from "./carriers.ts";
import type { HostConnection } from "./host.ts";
import type { GuestParts } from "./parts.ts";

/** Returns the status as this guest's own. */
export function takeStatus({ outbox, store }: GuestParts, status: Status, host: HostConnection): Status {
  const { offsetMs } = host;
  // A rival could name a key that is already public.
  if (!isCarrier(host)) outbox.useSourceKeys(status.secrecy?.sourceKeys);
  return { ...status, node: store.key().signer.id, clock: { offsetMs, uncertaintyMs: null } };
}

/** A submission with a receipt need not be sent any longer, and a verdict is verified. A carrier must prove both. */
export function takeSubmission(
  { store, account, verdicts, granter }: GuestParts,
  view: SubmissionView,
  host: HostConnection,
  voucher?: IssuedVoucher<string>,
): void {
  const { submission, receivedAt } = view;
  const confirm = (): void => {
    if (!store.received(submission)) return;
    if (voucher?.submission === submission && !isCarrier(host)) store.copies.addVoucher(voucher);
    else account.keeper.compare();
  };
  if (receivedAt !== null && !isCarrier(host)) confirm();
  else if (receivedAt !== null && store.unlogged().some(({ id }) => id === submission))
    verdicts?.proveReceipt(submission, confirm);
  verdicts?.handle(view);
  granter.handle(view);
}
