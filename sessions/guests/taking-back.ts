/** A sage whose log went back takes what guests' browsers return with a voucher (`vouchers.ts`). */
import {
  codec,
  decodeBody,
  encodeMessage,
  later,
  type SignedMessage,
  STORED,
  SUBMISSION_KIND,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import { VOUCHER_BYTES_MAX, VOUCHER_KIND, type Voucher, voucherShape } from "../../protocol/model/messages/voucher.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { collect, lacksSource } from "../administration/collecting.ts";
import type { ParticipantCommand, ParticipantReply } from "../commands.ts";
import { onBodies } from "../council/bodies.ts";
import { store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { GATHER_MS } from "../unlogged/vouchers.ts";
import { keepFact, QUOTAS, unloggedOf } from "../unlogged/set.ts";
import { lacks, takesVouchers } from "./vouchers.ts";

type Returned = Extract<ParticipantCommand, { readonly type: "return-receipt" }>;

export function takeBack(m: Machine, command: Returned): ParticipantReply {
  const { live } = m;
  const voucher = live !== null && takesVouchers(m, live) ? openVoucher(m, live, command) : undefined;
  if (live === null || voucher === undefined) return { type: "taken-back", isTaken: false };
  const waiting = unloggedOf(m, "receipt", command.receipt.signer);
  if (waiting.some(({ returned }) => returned !== undefined && saysTheSame(returned.voucher, voucher)))
    return { type: "taken-back", isTaken: true };
  if (waiting.length >= QUOTAS.receipt)
    return { type: "failed", code: "outbox-full", reason: "this host is overloaded; try again in a moment" };
  const { submission } = voucher;
  if (submission !== null && command.submission !== undefined && lacks(live, submission.submission, submission.at))
    store(m, { key: STORED.body + submission.submission, value: encodeMessage(command.submission) });
  keepFact(m, command.receipt, { returned: { voucher, start: command.start }, retryAt: later(m.now, GATHER_MS) });
  return { type: "taken-back", isTaken: true };
}

/** A guest can ask for any number of vouchers for one submission, and must not fill the quota with them. */
function saysTheSame(one: Voucher, other: Voucher): boolean {
  if (one.guest !== other.guest || one.startedAt !== other.startedAt) return false;
  return one.submission?.submission === other.submission?.submission && one.submission?.at === other.submission?.at;
}

/** A node may have given the log back without its sources. A rejudging may be waiting for this one. */
export function takeSourceBack(m: Machine, message: SignedMessage): void {
  const { live } = m;
  if (live === null || message.kind !== SUBMISSION_KIND) return;
  const id = submissionIdOf(message);
  if (!lacksSource(m, live, id)) return;
  collect(m, live, [message]);
  if (!lacksSource(m, live, id)) onBodies(m, live, [message]);
}

/** Undefined unless a sage signed it for this guest, and the guest signed the messages that it describes. */
function openVoucher(
  m: Machine,
  { ledger }: Live,
  { guest, receipt, submission, start }: Returned,
): Voucher | undefined {
  const isOfSage = receipt.kind === VOUCHER_KIND && ledger.administration.seats.wasSage(receipt.signer);
  if (isFromRemovedSage(m, receipt)) return undefined;
  const body = isOfSage ? codec.decode(voucherShape, receipt.body, VOUCHER_BYTES_MAX) : undefined;
  if (body?.guest !== guest || body.submission?.submission !== (submission && submissionIdOf(submission)))
    return undefined;
  // A machine that is locked out can still sign vouchers, and must not charge a wrong answer to another team.
  if (body.submission !== null && body.submission.submitter !== guest) return undefined;
  if ((start === undefined ? null : decodeBody(START_KIND, start.body)?.at) !== body.startedAt) return undefined;
  const isSigned = (message: SignedMessage): boolean => verifySubmission(m.config.verifier, m.contest, message);
  const isOfGuest = (message: SignedMessage | undefined, kind: string): boolean =>
    message === undefined || (message.kind === kind && message.signer === guest && isSigned(message));
  return isSigned(receipt) && isOfGuest(submission, SUBMISSION_KIND) && isOfGuest(start, START_KIND) ? body : undefined;
}

/** A voucher becomes this sage's own stamp, and a removed machine can sign any date. */
function isFromRemovedSage({ joining }: Machine, { signer }: SignedMessage): boolean {
  return joining.seats?.wasRemoved(signer) === true;
}
