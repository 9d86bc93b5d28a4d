/**
 * The leader timeout (protocol.md §4). It adapts to the regularity of recent heartbeats, up to `suspectMs`, and to
 * the network's round trip. It is shorter after the connection closed, because the operating system closes the
 * connections of a dead process. A false suspicion is harmless: only a majority of the voters can replace a leader.
 */
import type { Instant, NodeId } from "../../protocol/model/index.ts";
import type { Election, Live, Machine } from "../state.ts";
import { councilsInForce } from "../recovery/councils.ts";
import { type ClusterTiming, isReserve } from "./first-clusters.ts";
import { roundTrip } from "./intervals.ts";
import { arrivingAt, slackMs } from "../line.ts";
import { reportDelayMs } from "../liveness/staggering.ts";

/** Heartbeats allowed beyond the longest recent silence. A live leader's process may stall for two of them. */
export const MISSED_BEATS = 2.2;
/** After a disconnect this node redials at once, which takes half a heartbeat or a few round trips. */
const DIAL_BEATS = 1 / 2;
const DIAL_TRIPS = 5;
/** How much of a past silence is remembered with each heartbeat. Half of it is left after a minute. */
const REMEMBERED = 1 - 1 / 512;
/** A timer that fires this many heartbeats late shows that this process stalled … */
const TIMER_LAG_BEATS = 1 / 2;
/** … so it first spends this many heartbeats reading the messages that arrived meanwhile. */
const READING_BEATS = 1 / 3;
/** Voters abandon a leader slightly before a candidate stands, because a heartbeat reaches nodes at different times. */
const VOTER_BEATS = 1 / 5;
/** With this many tasks a silent leader is probably just busy, and its successor would have to repeat all of them. */
const SWAMPED_TASKS = 256;
const SWAMPED_FACTOR = 3;

export function leaderTimeoutMs(
  m: Machine,
  live: Live,
  election: Election,
  { heartbeatMs, suspectMs }: ClusterTiming,
): number {
  const { heardAt, longestSilenceMs, disconnectedAt } = election;
  if (m.timing.suspicion === "fixed") return suspectMs;
  const isSwamped = live.ledger.scheduler.assigned.size >= SWAMPED_TASKS;
  const silentMs = isSwamped
    ? SWAMPED_FACTOR * suspectMs
    : Math.min(suspectMs, Math.max(heartbeatMs, longestSilenceMs) + MISSED_BEATS * heartbeatMs);
  const steadyMs = silentMs + slackMs(m) + arrivingMs(m, live, election);
  if (disconnectedAt === null) return steadyMs;
  const dialMs = Math.max(DIAL_BEATS * m.timing.heartbeatMs, DIAL_TRIPS * roundTrip(m, othersOf(m, live, election)));
  return Math.min(steadyMs, disconnectedAt - heardAt + dialMs);
}

/**
 * For how long the leader's bytes have kept arriving since its last heartbeat, which may be waiting behind them. That
 * is bounded, or a liar could stay in office by trickling bytes.
 */
function arrivingMs(m: Machine, live: Live, election: Election): number {
  const leader = leaderIn(live, election);
  return leader === undefined ? 0 : Math.min(m.timing.deadMs, Math.max(0, arrivingAt(m, leader) - election.heardAt));
}

function leaderIn(live: Live, { role }: Election): NodeId | undefined {
  return role.type === "settled" ? role.certificate.leader : live.leader?.leader;
}

/** The voters for the next leader, except this node and the current leader. */
export function othersOf({ self }: Machine, live: Live, election: Election): readonly NodeId[] {
  const leader = leaderIn(live, election);
  const voters = election === live.centralElection ? councilsInForce(live).flat() : (live.sessions[0]?.members ?? []);
  return [...new Set(voters)].filter((voter) => voter !== self && voter !== leader);
}

/** How long a candidate tolerates the central leader's silence before it requests votes. */
export function centralTimeoutMs(m: Machine, live: Live): number {
  if (!isReserve(m, live)) return leaderTimeoutMs(m, live, live.centralElection, m.timing);
  // It gets no heartbeats before it has reported.
  return 2 * m.timing.deadMs + reportDelayMs(m, live, live.sessions[0]?.cluster ?? null);
}

/** Whether a voter of this scope still hears its leader, and therefore votes for no one else. */
export function hearsLeader(m: Machine, live: Live, election: Election, pace: ClusterTiming): boolean {
  return m.now - election.heardAt < leaderTimeoutMs(m, live, election, pace) - VOTER_BEATS * pace.heartbeatMs;
}

export function noteHeartbeat(m: Machine, election: Election, { heartbeatMs, suspectMs }: ClusterTiming): void {
  const silentMs = Math.min(suspectMs, m.now - election.heardAt);
  election.longestSilenceMs = Math.max(silentMs, election.longestSilenceMs * REMEMBERED);
  election.heardAt = m.now;
  // Messages that were in flight when the connection closed prove nothing. Later heartbeats do.
  if (election.disconnectedAt !== null && m.now - election.disconnectedAt >= heartbeatMs)
    election.disconnectedAt = null;
}

/** Resets what is known about the leader. */
export function noteNewLeader(m: Machine, election: Election): void {
  election.heardAt = m.now;
  election.longestSilenceMs = 0;
  election.disconnectedAt = null;
}

/** @returns whether this is the leader that the election settled on. */
export function noteConnection(m: Machine, election: Election, peer: NodeId, isConnected: boolean): boolean {
  if (election.role.type !== "settled" || election.role.certificate.leader !== peer) return false;
  election.disconnectedAt = isConnected ? null : m.now;
  return true;
}

/**
 * The milliseconds until a silent leader is suspected, for setting the timer. Without a connection it returns the
 * earliest possible moment, because round trips are measured again until then.
 */
export function missedIn(m: Machine, election: Election, timeoutMs: number): number {
  const { heardAt, disconnectedAt } = election;
  const dialledAt = disconnectedAt === null ? m.now : disconnectedAt + DIAL_BEATS * m.timing.heartbeatMs;
  const missedAt = heardAt + timeoutMs;
  const inMs = Math.max(0, (m.now < dialledAt ? Math.min(dialledAt, missedAt) : missedAt) - m.now);
  election.missedAt = (m.now + inMs) as Instant;
  return inMs;
}

/**
 * Called when the timer of {@link missedIn} fires. @returns how much longer to wait, or 0 if the leader has timed out.
 */
export function waitOn(m: Machine, election: Election, timeoutMs: number, { heartbeatMs }: ClusterTiming): number {
  const leftMs = election.heardAt + timeoutMs - m.now;
  if (leftMs >= 1) return missedIn(m, election, timeoutMs);
  if (m.now - election.missedAt < TIMER_LAG_BEATS * heartbeatMs) return 0;
  const readingMs = READING_BEATS * heartbeatMs;
  election.missedAt = (m.now + readingMs) as Instant;
  return readingMs;
}
