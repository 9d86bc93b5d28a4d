/** The invariants of one node's state. */
import { termOfCertificate } from "../protocol/model/index.ts";
import { endOf, TAIL_MAX } from "../protocol/ledger/chain.ts";
import type { Live, Machine } from "./state.ts";
import { PENDING_MAX } from "./submissions/admissible.ts";

const NONE: readonly string[] = [];

/** Descriptions of the violated invariants. Empty if all hold. Never throws. */
export function checkInvariants(m: Machine): readonly string[] {
  const undone = m.local.length === 0 && m.pending.length === 0 ? undefined : "a step leaves nothing undone";
  const broken = m.live === null ? undefined : brokenAt(m.live);
  if (undone === undefined && broken === undefined) return NONE;
  return [undone, broken].filter((each) => each !== undefined);
}

/** The first violated invariant. The simulator calls this after every step, so it allocates nothing. */
function brokenAt({ chain, ledger, leading, leader, promised }: Live): string | undefined {
  const { committed, tail } = chain;
  const { pending } = ledger;
  if (tail.length > TAIL_MAX) return "the uncommitted tail is bounded";
  if (endOf(chain).head.index !== committed.head.index + tail.length) return "the tail follows the committed head";
  if (pending.size > ledger.submissions.size) return "what is pending was received";
  if (pending.size > 2 * PENDING_MAX) return "the pending queue is bounded";
  if (ledger.judged > ledger.receipts) return "nothing is judged without a receipt";
  if (leading === null) return undefined;
  if (leading.term < promised) return "a leader acknowledges nothing above its own term";
  if (leader === null || termOfCertificate(leader) !== leading.term) return "a leader knows itself";
  if (leading.inFlight !== null && leading.inFlight.end.hash !== tail.at(-1)?.hash)
    return "the block in flight ends the tail";
  return undefined;
}
