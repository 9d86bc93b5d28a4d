/** What an organizer's machine remembers so that it can tell its owner about the results. */
import type { NodeId } from "../../protocol/model/index.ts";

export interface Review {
  /** The last roll call, which is stored. `endsAt` is the end that it followed. */
  roll: { readonly endsAt: number; readonly unheard: ReadonlySet<NodeId> } | null;
  /** How often this process has greeted the unheard since that end. */
  greetings: { readonly endsAt: number; readonly count: number } | null;
  /** What the organizer has been told of. */
  told: Readonly<Record<ReviewReason, number>>;
}

/**
 * - late: work has arrived that only another finalization can include.
 * - conflict: two machines decided on one subject without knowing of each other.
 * - ignored: a machine without authority has signed decisions.
 */
export type ReviewReason = "late" | "conflict" | "ignored";

export function newReview(): Review {
  return { roll: null, greetings: null, told: { late: 0, conflict: 0, ignored: 0 } };
}
