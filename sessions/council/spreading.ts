/**
 * Keeps blocks as short as the leader's line requires (docs/internals/sending.md). The council must store a block's
 * sources before it commits, and everything else waits for that block.
 *
 * Suppose that Ann submits 4 MB of answers, and the leader needs a minute to upload them. They are spread to the
 * council beside the log, and her receipt stays in the queue until a majority has them. Bob's program passes it.
 */
import { majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import { endOf } from "../../protocol/ledger/chain.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { forward, signed } from "../effects.ts";
import { isLarge } from "../sending/classifying.ts";
import type { Leading, Live, Machine, Proposal } from "../state.ts";

type Receipt = Extract<Proposal, { readonly type: "receipt" }>;

/** A block's sources may take this long to upload, or a round trip if that is longer. */
const UPLOAD_MS = 250;
const BACKED_UP_MS = 1000;
/** A repetition costs only a name, and reaches a member that was not connected before. */
export const SPREAD_AGAIN_MS = 1000;

/** The receipts that must stay in the queue for now. Starts to spread the large sources among them. */
export function deferReceipts(m: Machine, live: Live, leading: Leading): ReadonlySet<Proposal> {
  const deferred = new Set<Proposal>();
  const { bytesPerSecond, roundTripMs } = m.line;
  const copies = new Set([m.self, ...endOf(live.chain).councils.flat()]).size - 1;
  const bytesMax = (bytesPerSecond * Math.max(UPLOAD_MS, roundTripMs)) / 1000 / copies;
  if (bytesMax === Number.POSITIVE_INFINITY) return deferred;
  const receipts = inTurns(leading.queue);
  // A receipt can leave the queue without entering a block.
  for (const id of leading.spreading.keys()) if (!receipts.some((each) => each.id === id)) leading.spreading.delete(id);
  // Finishing goes before accepting: while tasks wait for the line, new sources would only take it from them.
  const isBackedUp = m.line.isFull && m.line.delayMs >= BACKED_UP_MS && live.ledger.scheduler.assigned.size > 1;
  let bytes = 0;
  for (const receipt of receipts) {
    const { id, message } = receipt;
    if (leading.spreading.has(id) || (isLarge(message) && message.body.length > bytesMax)) {
      if (!spread(m, live, leading, receipt)) deferred.add(receipt);
    } else if (bytes < bytesMax && !isBackedUp) bytes += message.body.length;
    else deferred.add(receipt);
  }
  return deferred;
}

/** Every submitter's first receipt comes before anyone's second. */
function inTurns(queue: readonly Proposal[]): readonly Receipt[] {
  const counts = new Map<NodeId, number>();
  const turns: Receipt[][] = [];
  for (const proposal of queue) {
    if (proposal.type !== "receipt") continue;
    const turn = counts.get(proposal.message.signer) ?? 0;
    counts.set(proposal.message.signer, turn + 1);
    (turns[turn] ??= []).push(proposal);
  }
  return turns.flat();
}

/** Returns whether a majority has the source. */
function spread(m: Machine, live: Live, { spreading }: Leading, { id, message }: Receipt): boolean {
  const { councils } = endOf(live.chain);
  const source = spreading.get(id) ?? {
    message: signed(m, "submissions", { messages: [message] }),
    holders: new Set([m.self]),
    sentAt: Number.NEGATIVE_INFINITY,
  };
  spreading.set(id, source);
  if (majorityOfEach(councils, source.holders)) return true;
  if (Math.abs(m.now - source.sentAt) < SPREAD_AGAIN_MS) return false;
  source.sentAt = m.now;
  for (const member of new Set(councils.flat())) if (!source.holders.has(member)) forward(m, member, source.message);
  return false;
}

export function noteDeliveries({ line }: Machine, { spreading }: Leading): void {
  for (const { peer, submission } of line.delivered) spreading.get(submission)?.holders.add(peer);
}
