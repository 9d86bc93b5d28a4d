/**
 * The one measure by which a node judges its peers as sources, judges and leaders (docs/internals/sending.md, "Slow
 * machines"). It uses only what this node has timed on its own clock.
 */
import type { LineReport, PeerTiming } from "../../protocol/model/machine.ts";

const SLOW_FACTOR = 2;
/** Jitter and one lost packet stay below this, and no user notices it. */
const MARGIN_MS = 200;
/** A peer that gets no work cannot be timed, so it has another chance after this long. */
export const WORK_COUNTS_MS = 30_000;

/**
 * How long a peer is expected to take for an answer of that size. `workMs` is what it has lately taken for such a
 * request, which also shows a slow processor or disk. What has not been timed is not held against it.
 */
export function expectedDelayMs(peer: PeerTiming | undefined, bytes: number, workMs = 0): number {
  const { roundTripMs = 0, bytesPerSecond = Number.POSITIVE_INFINITY } = peer ?? {};
  return Math.max(workMs, roundTripMs + (1000 * bytes) / bytesPerSecond);
}

/** A peer is slow if it takes longer than this for what takes others `usualMs`. */
export function slowAfterMs(usualMs: number): number {
  return SLOW_FACTOR * usualMs + MARGIN_MS;
}

/** The longest delay that is not slow, for an answer that others would upload in `uploadMs`. */
export function allowedDelayMs(line: Pick<LineReport, "roundTripMs" | "nearestMs">, uploadMs = 0): number {
  // This node's own line is part of every round trip, and would hide the differences between its peers.
  return line.nearestMs + slowAfterMs(line.roundTripMs - line.nearestMs + uploadMs);
}
