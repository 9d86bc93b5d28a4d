/**
 * Limits the copies of the member list that a sage sends itself. Suppose that a thousand nodes poll every three
 * seconds, and gossip needs one second to reach them. The sage would otherwise upload 300 copies in that second, and
 * its line would still be full at the start. Those that get no copy ask their peers.
 */
import type { NodeId } from "../protocol/model/index.ts";
import type { Sage } from "./state.ts";

/** A classroom gets all its copies at once. */
export const BURST_BYTES = 128_000;
/** Less than a tenth of a home line. */
const BYTES_PER_MS = 100;

/** Returns false if the allowance is used up. A list that is larger than the burst still leaves, one at a time. */
export function takeListCopy(s: Sage, node: NodeId, bytes: number): boolean {
  // A copy for a node that may not read never leaves, so such nodes must not use up the members' allowance.
  if (!s.admitted.has(node) && s.config.isReader?.(node) === false) return false;

  const { at, spentBytes } = s.listCopies;
  // The clock can be set back.
  const owedBytes = Math.max(0, spentBytes - Math.abs(s.now - at) * BYTES_PER_MS);
  if (owedBytes >= BURST_BYTES) return false;
  s.listCopies = { at: s.now, spentBytes: owedBytes + bytes };
  return true;
}
