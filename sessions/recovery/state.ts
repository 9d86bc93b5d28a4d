/** Creates and resets what a node knows about recoveries. */
import type { Instant } from "../../protocol/model/index.ts";
import type { Live, Machine, RecoveryState } from "../state.ts";

export function newRecovery(): RecoveryState {
  return {
    known: null,
    signed: null,
    votes: new Map(),
    memberVotes: new Map(),
    silentPolls: 0,
    watchedSince: 0 as Instant,
    councilHeardAt: 0 as Instant,
    lookedAt: 0 as Instant,
    wokeAt: 0 as Instant,
    unreachableAt: 0 as Instant,
    silentAt: 0 as Instant,
    lotFollowedAt: 0 as Instant,
    greetedAt: 0 as Instant,
    rollCall: null,
    closing: null,
  };
}

/** The clock has stepped, so every silence is measured again. What has been signed stays. */
export function restartRecoveryWatch({ recovery }: Live): void {
  const { known, signed } = recovery;
  Object.assign(recovery, newRecovery(), { known, signed });
}

/** What has been signed holds on every branch of a fork. */
export function carryRecovery(old: Live, fresh: Live): void {
  fresh.recovery.signed = old.recovery.signed;
  fresh.recovery.known = old.recovery.known;
}

/** Another node has asked this one for the leader. */
export function noteGreeting(m: Machine, live: Live): void {
  live.recovery.greetedAt = m.now;
}
