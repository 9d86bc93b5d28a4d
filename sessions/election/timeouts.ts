/**
 * How long a leader may be silent before it is missed (protocol.md §4): as regularly as its heartbeats came lately, within `suspectMs`;
 * sooner where its connection ended, as the system closes those of a process that is gone. A doubt in vain costs nothing: a leader is
 * replaced only if a majority of the voters misses it.
 */
import type { Instant, NodeId } from "../../src/model/index.ts";
import type { Election, Live, Machine } from "../state.ts";
import { councilsInForce } from "../recovery/councils.ts";
import { type ClusterTiming, isReserve } from "./first-clusters.ts";
import { roundTrip } from "./intervals.ts";

/** So many heartbeats more than its longest silence of late: the process of a living leader may stand still for two of them. */
const MISSED_BEATS = 2.2;
/** Without a connection: this node dials anew at once, which takes half a heartbeat, or so many round trips. */
const DIAL_BEATS = 1 / 2;
const DIAL_TRIPS = 5;
/** What is left of a silence with each heartbeat that follows: half of it after a minute. */
const REMEMBERED = 1 - 1 / 512;
/** A timer that fires late by so many heartbeats was not served: this process stood still itself … */
const TIMER_LAG_BEATS = 1 / 2;
/** … and first reads for so long what came meanwhile. */
const READING_BEATS = 1 / 3;
/** Voters give a leader up a little earlier than a candidate stands: heartbeats reach no two nodes at once. */
const VOTER_BEATS = 1 / 5;

export function leaderTimeoutMs(
  m: Machine,
  live: Live,
  election: Election,
  { heartbeatMs, suspectMs }: ClusterTiming,
): number {
  const { heardAt, longestSilenceMs, disconnectedAt } = election;
  if (m.timing.suspicion === "fixed") return suspectMs;
  const steadyMs = Math.min(suspectMs, Math.max(heartbeatMs, longestSilenceMs) + MISSED_BEATS * heartbeatMs);
  if (disconnectedAt === null) return steadyMs;
  const dialMs = Math.max(DIAL_BEATS * m.timing.heartbeatMs, DIAL_TRIPS * roundTrip(m, othersOf(m, live, election)));
  return Math.min(steadyMs, disconnectedAt - heardAt + dialMs);
}

/** Who votes for the next leader, but for this node and the one it follows. */
export function othersOf({ self }: Machine, live: Live, election: Election): readonly NodeId[] {
  const { role } = election;
  const leader = role.type === "settled" ? role.certificate.leader : live.leader?.leader;
  const voters = election === live.centralElection ? councilsInForce(live).flat() : (live.sessions[0]?.members ?? []);
  return [...new Set(voters)].filter((voter) => voter !== self && voter !== leader);
}

/** How long a node that may stand hears nothing of the central leader before it does. */
export function centralTimeoutMs(m: Machine, live: Live): number {
  return isReserve(m, live) ? 2 * m.timing.deadMs : leaderTimeoutMs(m, live, live.centralElection, m.timing);
}

/** Whether a voter of this scope still hears its leader, and votes for nobody else. */
export function hearsLeader(m: Machine, live: Live, election: Election, pace: ClusterTiming): boolean {
  return m.now - election.heardAt < leaderTimeoutMs(m, live, election, pace) - VOTER_BEATS * pace.heartbeatMs;
}

export function noteHeartbeat(m: Machine, election: Election, { heartbeatMs, suspectMs }: ClusterTiming): void {
  const silentMs = Math.min(suspectMs, m.now - election.heardAt);
  election.longestSilenceMs = Math.max(silentMs, election.longestSilenceMs * REMEMBERED);
  election.heardAt = m.now;
  // What was under way when the connection ended proves nothing; later heartbeats do.
  if (election.disconnectedAt !== null && m.now - election.disconnectedAt >= heartbeatMs)
    election.disconnectedAt = null;
}

/** A leader that nothing is known of yet. */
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
 * In how many milliseconds the leader is missed if it stays silent; the timer is to be set to it. Without a connection at the earliest
 * moment that this may be: round trips are measured anew until then.
 */
export function missedIn(m: Machine, election: Election, patience: number): number {
  const { heardAt, disconnectedAt } = election;
  const dialledAt = disconnectedAt === null ? m.now : disconnectedAt + DIAL_BEATS * m.timing.heartbeatMs;
  const missedAt = heardAt + patience;
  const inMs = Math.max(0, (m.now < dialledAt ? Math.min(dialledAt, missedAt) : missedAt) - m.now);
  election.missedAt = (m.now + inMs) as Instant;
  return inMs;
}

/** The timer of {@link missedIn} fired. @returns how long to wait on before the leader is missed; 0: it is. */
export function waitOn(m: Machine, election: Election, patience: number, { heartbeatMs }: ClusterTiming): number {
  const leftMs = election.heardAt + patience - m.now;
  if (leftMs >= 1) return missedIn(m, election, patience);
  if (m.now - election.missedAt < TIMER_LAG_BEATS * heartbeatMs) return 0;
  const readingMs = READING_BEATS * heartbeatMs;
  election.missedAt = (m.now + readingMs) as Instant;
  return readingMs;
}
