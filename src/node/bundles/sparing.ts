/** How long a node waits for other contestants before it asks a sage for chunks that the sage has already given out. */
import type { NodeId } from "../../../protocol/model/index.ts";

/** A home line of 10 Mbit/s. */
export const SAGE_BYTES_PER_MS = 1_250;
/** The holders of a chunk double in about this time. */
const DOUBLING_MS = 1_000;
/** A node that has no direct path to a contestant by then will probably get none. */
const MEETING_MS = 3_000;

export interface Swarm {
  isSage(peer: NodeId): boolean;
  readonly knownContestants: number;
}

/** `fraction` is uniform in [0, 1). If a chunk is really lost, few then ask for it, and the others get it from them. */
export function sparingMs(bytes: number, contestants: number, hasNeighbour: boolean, fraction: number): number {
  // Waiting is pointless if the sage could serve everyone sooner.
  const servingMs = (bytes * contestants) / SAGE_BYTES_PER_MS;
  const spreadingMs = DOUBLING_MS * Math.log2(1 + contestants) * (1 + fraction);
  return Math.min(servingMs, spreadingMs, hasNeighbour ? Number.POSITIVE_INFINITY : MEETING_MS);
}
