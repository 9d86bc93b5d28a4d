/** How long elections may take (`sessions/election/intervals.ts`), for checkers of their end. */
import type { Timing } from "../../sessions/index.ts";

/** Timers and waits widen after lost rounds, up to so much. */
const WIDEST = 16;
/** Three round trips of the slowest network that is drawn, about. */
const TRIPS_MS = 500;
/** A clock that is set right runs slower by so much. */
const SLOWEST = 1.3;

/**
 * How long a leader that nothing waits for is silent before its cluster misses it, at most
 * (`sessions/election/first-clusters.ts`).
 */
function silenceMs({ suspectMs, deadMs }: Timing): number {
  return Math.max(suspectMs, 2 * deadMs);
}

/** Silence, the longest wait and the longest round, by a clock that is slowed down to be set right. */
export function longestWaitMs(timing: Timing): number {
  const { electionSpreadMaxMs, electionTimeoutMaxMs } = timing;
  return SLOWEST * (silenceMs(timing) + 1.5 * electionSpreadMaxMs + 1.25 * electionTimeoutMaxMs);
}

/**
 * A leader that stands only where none of the first does (`standingClusters`) waits so much longer, in silence and then
 * for them.
 */
export function reserveMs({ deadMs, centralOpenMs, electionSpreadMaxMs }: Timing, clusters: number): number {
  return SLOWEST * (2 * deadMs + centralOpenMs + Math.max(electionSpreadMaxMs, clusters * TRIPS_MS));
}

/** What so many of the longest rounds take, with the silence before the first one. */
export function roundsMs(timing: Timing, rounds: number): number {
  const { electionSpreadMaxMs, electionTimeoutMaxMs, electionTimeoutMinMs } = timing;
  const timerMs = Math.min(electionTimeoutMaxMs, WIDEST * Math.max(electionTimeoutMinMs, TRIPS_MS));
  return silenceMs(timing) + rounds * (electionSpreadMaxMs + timerMs);
}
