/** What the state machine makes of its uplink's reports (docs/internals/sending.md, "Slow is not dead"). */
import type { NodeId } from "../protocol/model/index.ts";
import type { LineReport } from "../protocol/model/machine.ts";
import { allowedDelayMs, expectedDelayMs } from "./sending/delays.ts";
import type { Machine } from "./state.ts";

/** Until the first report, and on a node whose peers are all on its own machine. */
export const UNLIMITED_LINE: LineReport = {
  bytesPerSecond: Number.POSITIVE_INFINITY,
  capacity: Number.POSITIVE_INFINITY,
  peers: new Map(),
  roundTripMs: 0,
  nearestMs: 0,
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

/** Whether the peer answers probes about as soon as the others do. */
export function isPrompt({ line }: Machine, peer: NodeId): boolean {
  return expectedDelayMs(line.peers.get(peer), 0) <= allowedDelayMs(line);
}

/** The rates at which these peers' bursts arrive, the best first. A peer that is slow now is left out. */
export function promptRatesOf(m: Machine, peers: Iterable<NodeId>): readonly number[] {
  return [...peers]
    .filter((peer) => isPrompt(m, peer))
    .flatMap((peer) => m.line.peers.get(peer)?.bytesPerSecond ?? [])
    .sort((a, b) => b - a);
}

/** Below 2 Mbit/s, a leader's heartbeats take more than a tenth of its line. */
export const THIN_BYTES_PER_SECOND = 250_000;

/** A leader whose thin line is full sends fewer heartbeats. Its followers wait for more than three of them anyway. */
export function heartbeatMsMin({ line, timing }: Machine): number {
  if (!line.isFull) return 0;
  return Math.min(timing.suspectMs / 2, timing.heartbeatMs * Math.min(2, THIN_BYTES_PER_SECOND / line.bytesPerSecond));
}
