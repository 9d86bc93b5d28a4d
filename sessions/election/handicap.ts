/** A candidate lets rivals with better lines stand first, because everything would cross its own. */
import type { NodeId } from "../../protocol/model/index.ts";
import { isVotedOut, promptRatesOf, THIN_BYTES_PER_SECOND } from "../line.ts";
import type { Machine } from "../state.ts";

/** About what a leader sends for one submission. */
const TASK_BYTES = 32_000;
/** The estimates of equal lines differ by less than this. */
const EQUAL_UPLOAD_MS = 50;
const NEAR_ROUND_TRIP_MS = 100;
/** These weights let a clear difference outweigh a few places in the lot. */
const WEIGHT = { upload: 6, roundTrip: 4 };

function uploadHandicapMs(bytesPerSecond: number, best: number): number {
  return WEIGHT.upload * Math.max(0, 1000 * (TASK_BYTES / bytesPerSecond - TASK_BYTES / best) - EQUAL_UPLOAD_MS);
}

export function handicapMs(m: Machine, rivals: readonly NodeId[], round: number): number {
  const { line, timing, congestion } = m;
  if (rivals.length === 0) return 0;
  // From a thin or distant line every rival looks as bad. A node assumes otherwise, unless the leader is lost.
  const isPlanned = round === 0 || [...congestion.votedOutAt.keys()].some((node) => isVotedOut(m, node));
  const best = Math.max(line.capacity, isPlanned ? THIN_BYTES_PER_SECOND : 0, ...promptRatesOf(m, rivals));
  const distanceMs = isPlanned ? Math.max(0, line.roundTripMs - NEAR_ROUND_TRIP_MS) : 0;
  const farMs = Math.min(timing.electionSpreadMaxMs / 2, WEIGHT.roundTrip * distanceMs);
  return Math.min(timing.electionSpreadMaxMs, uploadHandicapMs(line.capacity, best)) + farMs;
}

/** Whether that rival lets this node stand first, so that its place in the lot need not be waited for. */
export function givesWay({ line }: Machine, rival: NodeId, stepMs: number): boolean {
  const rate = line.peers.get(rival)?.bytesPerSecond;
  return rate !== undefined && uploadHandicapMs(rate, line.capacity) > stepMs;
}
