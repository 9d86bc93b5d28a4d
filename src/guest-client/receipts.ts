/** Compares what a host says about the final results with the receipts that this browser has kept. */
import type { Difference } from "../../protocol/contest/index.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import { decode } from "../../protocol/model/codec.ts";
import { VOUCHER_BYTES_MAX, voucherShape } from "../../protocol/model/messages/voucher.ts";
import { decodeMessage } from "../../protocol/model/signing.ts";
import type { ReplyOf } from "../api/operations/types.ts";
import type { Copy } from "./copies.ts";

/** A stamp can move a submission by this much after its receipt was signed. */
const SHIFT_MS_MAX = 5000;

export function withOwnReceipts(reply: ReplyOf<"result-check">, copies: readonly Copy[]): ReplyOf<"result-check"> {
  const { check } = reply;
  if (check === null) return reply;
  const vouchers = copies.flatMap(({ receipt }) => receipt ?? []);
  const receipts = new Map(check.receipts.map((each) => [each.submission, each]));
  const listed = new Set(check.differences.map(({ submission }) => submission));
  const found: Difference[] = [];
  for (const encoded of vouchers) {
    const message = decodeMessage(fromBase64(encoded));
    const voucher = message && decode(voucherShape, message.body, VOUCHER_BYTES_MAX);
    if (message === undefined || voucher?.submission == null || voucher.submission.practice === true) continue;
    const { submission, at } = voucher.submission;
    const official = receipts.get(submission);
    // The host may have lost it with a restored backup, and then gets it back, so this is no accusation.
    if (official === undefined) receipts.set(submission, { submission, counts: false });
    else if ((official.at ?? at) - at > SHIFT_MS_MAX && !listed.has(submission)) {
      const { guest: team, displayName } = voucher;
      found.push({ type: "moved", basis: "stamp", signer: message.signer, team, displayName, submission });
    }
  }
  const differences = [...found, ...check.differences];
  return {
    ...reply,
    check: { ...check, differences, others: check.others + found.length, receipts: [...receipts.values()] },
    evidence: [...vouchers, ...reply.evidence],
  };
}
