/**
 * Creates what a node knows about catching up and about forks, and has the changes that other modules may make to it.
 */
import { type Hash, type Instant, invariant, type NodeId, STORED } from "../../protocol/model/index.ts";
import type { CatchUp, Forks, Live, Replay } from "../state.ts";

export function newCatchUp(): CatchUp {
  return {
    asked: null,
    askedAt: 0 as Instant,
    target: -1,
    awaited: -1,
    early: new Map(),
    startedFrom: -1,
    claimant: null,
    referred: new Set(),
    attempts: 0,
    gathered: null,
    liedInTerm: -1,
  };
}

export function newForks(): Forks {
  return {
    probe: null,
    pausedUntil: new Map(),
    replay: null,
    review: null,
    toReview: [],
    fetches: new Map(),
    reviewed: new Set(),
    droppedCouncils: null,
    seen: [],
  };
}

/** The clock has stepped, so any peer may be asked for blocks at once. */
export function restartCatchUp(live: Live): void {
  Object.assign(live.catchUp, newCatchUp());
  live.forks.pausedUntil.clear();
}

export function restoreSeenFork({ forks }: Live, key: string): void {
  if (key.startsWith(STORED.fork)) forks.seen.push(Number(key.slice(STORED.fork.length)));
}

/** The losing branches that this node has looked at will be looked at again if they are shown to it. */
export function forgetReviews({ forks }: Live): void {
  forks.reviewed.clear();
}

export function noteReportedWeight({ forks }: Live, member: NodeId, list: Hash, weight: number): void {
  forks.reportedWeights ??= new Map();
  forks.reportedWeights.set(member, { list, weight });
}

export function forgetReportedWeight({ forks }: Live, member: NodeId): void {
  forks.reportedWeights?.delete(member);
}

/**
 * Begins the switch to a log that starts from another member list. That log is empty until this node has caught up, so
 * it counts with the reported weight meanwhile. Otherwise it would give way to the old one again.
 */
export function beginListSwitch(live: Live, replay: Replay, weight: number): void {
  invariant(live.forks.replay === null, "a node makes one switch at a time");
  replay.fresh.forks.listWeight = weight;
  live.forks.review = null;
  live.forks.replay = replay;
}
