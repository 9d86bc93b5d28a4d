/** The one rule by which a node tells a slow peer from a usual one. It compares only delays that it has measured. */

const SLOW_FACTOR = 2;
/** Jitter and one lost packet stay below this, and no user notices it. */
const MARGIN_MS = 200;

/** A peer is slow if it takes longer than this for what takes others `usualMs`. */
export function slowAfterMs(usualMs: number): number {
  return SLOW_FACTOR * usualMs + MARGIN_MS;
}
