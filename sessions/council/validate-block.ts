/** What a council member checks that the fold cannot: clocks and sources (protocol.md §5). */
import { isOverFor } from "../../protocol/contest/index.ts";
import { compareHeads, type LinkedBlock } from "../../protocol/ledger/linked-block.ts";
import { endOf } from "../../protocol/ledger/chain.ts";
import {
  countersignatureHolds,
  decodeBody,
  type EntryOf,
  type LogHead,
  type NodeId,
  type SignedMessage,
  submission,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import { Seats } from "../../protocol/model/messages/authority.ts";
import { cachingVerifierOf } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { CLOCK_SKEW_MAX_MS } from "./block-time.ts";

/** Honest clocks agree far better than this, since every member follows the others. */
const RECEIPT_SKEW_MAX_MS = 1000;
export { CLOCK_SKEW_MAX_MS };

/**
 * Why this node must not hold these blocks. A candidate asks too, or it would carry a liar's block into its own term.
 */
export function objectionTo(
  m: Machine,
  live: Live,
  tail: readonly LinkedBlock[],
  coming: readonly SignedMessage[] = [],
): string | undefined {
  const bodies = new Map(coming.map((message) => [submissionIdOf(message), message]));
  for (const [place, { block, hash }] of tail.entries()) {
    if (live.chain.tail.some((held) => held.hash === hash)) continue;
    if (block.at > m.now + CLOCK_SKEW_MAX_MS) return "from-the-future";
    // A leader may return from a block in the future, but must not use that to date receipts earlier.
    const previousAt = tail[place - 1]?.block.at ?? live.chain.committed.at;
    if (block.at < previousAt && block.at < m.now - CLOCK_SKEW_MAX_MS && previousAt <= m.now) return "clock-back";
    for (const entry of block.entries) {
      if (entry.type === "order" && ignoresRemoval(m, live, entry.message.signer, tail)) return "removed";
      if (entry.type !== "receipt" || live.ledger.submissions.has(entry.submission)) continue;
      if (isPostdatedPastEnd(m, live, entry)) return "from-the-future";
      // The fold checks that an organizer's machine has signed for it.
      if (entry.dropped !== undefined) continue;
      if (isReceiptOf(m, entry, live.bodies.get(entry.submission) ?? bodies.get(entry.submission))) continue;
      // The id does not cover the signature, so a stored copy may be spoiled. The next append fetches it again.
      live.bodies.delete(entry.submission);
      return "false-receipt";
    }
  }
  return undefined;
}

/**
 * Suppose that Ann submits 12 s before the end, and the leader dates her receipt 13 s ahead, which the clocks' skew
 * would allow. Her solution would become practice. Without a receipt, she has its time attested instead.
 */
function isPostdatedPastEnd({ now }: Machine, { ledger }: Live, { submitter, at }: EntryOf<"receipt">): boolean {
  const { timeline } = ledger.administration;
  return at > now + RECEIPT_SKEW_MAX_MS && isOverFor(timeline, submitter, at) && !isOverFor(timeline, submitter, now);
}

/**
 * Whether a command would take effect only because the log lacks its signer's removal, which this node has heard of.
 * Otherwise a leader could undo the lock-out of a stolen machine by ignoring that one message.
 */
function ignoresRemoval(m: Machine, { ledger }: Live, signer: NodeId, tail: readonly LinkedBlock[]): boolean {
  const heard = m.joining.seats;
  if (heard?.wasRemoved(signer) !== true || !ledger.administration.seats.isHolder(signer)) return false;
  // An honest leader may log the removal and the command together, and the command is void then.
  const seats = new Seats(ledger.basis.manifest);
  const verifier = cachingVerifierOf(m);
  for (const message of ledger.administration.seats.chain) seats.apply(message, verifier, m.contest);
  for (const entry of tail.flatMap(({ block }) => block.entries)) {
    if (entry.type === "order" && entry.message.signer === signer && seats.isHolder(signer)) return true;
    if (entry.type === "authority") seats.apply(entry.message, verifier, m.contest);
  }
  return false;
}

/** Otherwise a leader could log its own wrong answers in a rival's name. */
function isReceiptOf(m: Machine, receipt: EntryOf<"receipt">, message: SignedMessage | undefined): boolean {
  if (message?.kind !== "submission" || message.signer !== receipt.submitter) return false;
  const body = decodeBody("submission", message.body);
  if (body?.problem !== receipt.problem || body.language !== receipt.language) return false;
  if (body.login?.key !== receipt.login || !countersignatureHolds(cachingVerifierOf(m), m.contest, submission, body))
    return false;
  return (receipt.claimedAt ?? body.at) === body.at && verifySubmission(cachingVerifierOf(m), m.contest, message);
}

/**
 * Whether acknowledging this block would contradict an earlier acknowledgement, on a branch that this node has left.
 */
export function contradictsAcknowledged({ acknowledged }: Live, head: LogHead): boolean {
  return acknowledged?.term === head.term && acknowledged.index >= head.index && acknowledged.hash !== head.hash;
}

/** Whether this node's log ends below a block that it acknowledged. Its votes must then say so. */
export function isBehindAcknowledged({ acknowledged, chain }: Live): boolean {
  return acknowledged !== null && compareHeads(endOf(chain).head, acknowledged) < 0;
}
