/** The changes that other modules may make to this node's elections. None of them casts a vote. */
import { type Instant, later } from "../../protocol/model/index.ts";
import type { Election, Live, Machine } from "../state.ts";
import { newElection } from "./state.ts";
import { clusterTiming } from "./first-clusters.ts";

/** The clock has stepped, so this node may be in another session now. Its votes still bind it (`promise.ts`). */
export function forgetElections(live: Live): void {
  live.clusterElection = null;
  live.centralElection = newElection();
  live.leader = null;
  live.heardLeaderAt = 0 as Instant;
  live.reportedAt = 0 as Instant;
}

/** The round of an election never falls within a session. */
export function advanceCentralRound({ centralElection }: Live, round: number): void {
  centralElection.round = Math.max(centralElection.round, round);
}

/** The voters have promised this round, so only a higher one can win. */
export function skipCentralRound(live: Live, round: number): void {
  const { role } = live.centralElection;
  if (role.type === "candidate") role.refusedBelow = Math.max(role.refusedBelow, round);
  else advanceCentralRound(live, round + 1);
}

export function leaveCentralElection({ centralElection }: Live): void {
  centralElection.role = { type: "idle" };
}

export function noteLeaderHeard(m: Machine, live: Live): void {
  live.heardLeaderAt = m.now;
}

/**
 * An idle cluster's heartbeats are slower. When work arrives, the long silence before it must not count against anyone.
 */
export function setResting(m: Machine, live: Live, election: Election, rests: boolean): void {
  election.rests = rests;
  if (rests || election.role.type !== "settled") return;
  if (election.role.certificate.leader === m.self) election.settledAt = m.now;
  else election.heardAt = later(m.now, -Math.min(m.now - election.heardAt, clusterTiming(m, live).heartbeatMs));
}
