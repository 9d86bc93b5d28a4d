/** How long elections may take (`sessions/election/intervals.ts`), for checkers of their end. */
import type { Timing } from "../../sessions/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import type { Host } from "../world/host.ts";

/** The maximum factor by which timeouts grow after lost rounds. */
const WIDEST = 16;
/** About three round trips on the slowest generated network. */
const TRIPS_MS = 500;
/** The factor by which a clock slows down while it is corrected. */
const SLOWEST = 1.3;

/** The longest that an idle leader can be silent before its cluster notices (`sessions/election/first-clusters.ts`). */
function silenceMs({ suspectMs, deadMs }: Timing): number {
  return Math.max(suspectMs, 2 * deadMs);
}

/** The silence, the longest wait and the longest round, on a clock that is being slowed down. */
export function longestWaitMs(timing: Timing): number {
  const { electionSpreadMaxMs, electionTimeoutMaxMs } = timing;
  return SLOWEST * (silenceMs(timing) + 1.5 * electionSpreadMaxMs + 1.25 * electionTimeoutMaxMs);
}

/** The extra wait of a reserve candidate, which stands only if no first cluster's leader does (`standingClusters`). */
export function reserveMs({ deadMs, centralOpenMs, electionSpreadMaxMs }: Timing, clusters: number): number {
  return SLOWEST * (2 * deadMs + centralOpenMs + Math.max(electionSpreadMaxMs, clusters * TRIPS_MS));
}

/** The duration of this many longest rounds, including the silence before the first. */
export function roundsMs(timing: Timing, rounds: number): number {
  const { electionSpreadMaxMs, electionTimeoutMaxMs, electionTimeoutMinMs } = timing;
  const timerMs = Math.min(electionTimeoutMaxMs, WIDEST * Math.max(electionTimeoutMinMs, TRIPS_MS));
  return silenceMs(timing) + rounds * (electionSpreadMaxMs + timerMs);
}

/** A node stays out of elections while it catches up after losing data, and while it compares its clock. */
export function isVoting(contest: ContestWorld, host: Host): boolean {
  const state = host.status === "up" ? contest.stateOf(host) : undefined;
  return state?.repair === null && state.clock.check?.isWaiting !== true;
}
