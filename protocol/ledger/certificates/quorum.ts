/** Majorities. */
import type { NodeId } from "../../model/index.ts";

/** The smallest number that is more than half of `size`. */
export function majorityOf(size: number): number {
  return Math.floor(size / 2) + 1;
}

/**
 * Whether `present` holds more than half of each council. This is Raft's joint consensus.
 *
 * Suppose that the council changes from A, B and C to D, E and F, and the leader dies while only some nodes have that
 * block. If either majority were enough, A and B could elect one leader while D and E elect another, and both could
 * commit. So until the change is known to be committed, every decision needs both.
 */
export function majorityOfEach(councils: readonly (readonly NodeId[])[], present: ReadonlySet<NodeId>): boolean {
  return councils.every(
    (council) => council.filter((member) => present.has(member)).length >= majorityOf(council.length),
  );
}
