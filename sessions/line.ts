/** What the state machine makes of its uplink's reports (docs/internals/sending.md, "Slow is not dead"). */
import type { NodeId } from "../protocol/model/index.ts";
import type { LineReport } from "../protocol/model/machine.ts";
import type { Machine } from "./state.ts";

/** Until the first report, and on a node whose peers are all on its own machine. */
export const UNLIMITED_LINE: LineReport = {
  bytesPerSecond: Number.POSITIVE_INFINITY,
  capacity: Number.POSITIVE_INFINITY,
  peerCapacities: new Map(),
  roundTripMs: 0,
  slowPeers: [],
  backlogMs: 0,
  delayMs: 0,
  isFull: false,
  isSlow: false,
  arriving: [],
  delivered: [],
};

/** What a timeout adds for the network. TCP takes about two round trips to replace a lost packet. */
export function slackMs({ line, timing }: Machine): number {
  return Math.min(timing.deadMs, 2 * line.roundTripMs);
}

/** When part of a long message last came from this peer. */
export function arrivingAt({ peers, now }: Machine, peer: NodeId): number {
  const at = peers.get(peer)?.arrivingAt ?? Number.NEGATIVE_INFINITY;
  // The clock may have stepped back.
  return at <= now ? at : Number.NEGATIVE_INFINITY;
}

/** A line that could not carry a role is assumed to stay that slow for this long. */
const SLOW_LINE_MS = 30 * 60_000;

/** A node that has handed its role over stands only if no one else has won by then. */
export function candidacyDelayMs({ congestion, timing, now }: Machine): number {
  return Math.abs(now - congestion.handedOverAt) < SLOW_LINE_MS ? 2 * timing.deadMs : 0;
}

/** Whether most voters have just found this leader slow. They neither follow nor elect it until others have stood. */
export function isVotedOut({ congestion, timing, now }: Machine, node: NodeId): boolean {
  const at = congestion.votedOutAt.get(node);
  return at !== undefined && Math.abs(now - at) < 2 * timing.deadMs;
}

/** About what a leader sends for one submission. */
const TASK_BYTES = 32_000;
/** The estimates of equal lines differ by less than this. */
const EQUAL_UPLOAD_MS = 50;
const NEAR_ROUND_TRIP_MS = 100;
/** These weights let a clear difference outweigh a few places in the lot. */
const HANDICAP_WEIGHT = { upload: 6, roundTrip: 4 };

/**
 * A candidate lets rivals with better lines stand first, because everything would cross its own. A rival that
 * overstates its line gains nothing that standing at once would not give it.
 */
export function handicapMs({ line, timing }: Machine, rivals: readonly NodeId[], round: number): number {
  const prompt = rivals.filter((rival) => !line.slowPeers.includes(rival));
  if (prompt.length === 0) return 0;
  const best = Math.max(line.capacity, ...prompt.map((rival) => line.peerCapacities.get(rival) ?? 0));
  const uploadMs = Math.max(0, 1000 * (TASK_BYTES / line.capacity - TASK_BYTES / best) - EQUAL_UPLOAD_MS);
  // The rivals may be just as far away, so distance does not delay the replacement of a lost leader.
  const distanceMs = round === 0 ? Math.max(0, line.roundTripMs - NEAR_ROUND_TRIP_MS) : 0;
  const { upload, roundTrip } = HANDICAP_WEIGHT;
  return Math.min(timing.electionSpreadMaxMs, upload * uploadMs + roundTrip * distanceMs);
}

/** Below 2 Mbit/s, a leader's heartbeats take more than a tenth of its line. */
const THIN_BYTES_PER_SECOND = 250_000;

/** A leader whose thin line is full sends fewer heartbeats. Its followers wait for more than three of them anyway. */
export function heartbeatMsMin({ line, timing }: Machine): number {
  if (!line.isFull) return 0;
  return Math.min(timing.suspectMs / 2, timing.heartbeatMs * Math.min(2, THIN_BYTES_PER_SECOND / line.bytesPerSecond));
}
