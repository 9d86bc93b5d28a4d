/** Creates and resets the deadlines that a council member sets for its leader. */
import { type Instant, type LeaderCertificate, termOfCertificate } from "../../protocol/model/index.ts";
import type { Distrust, Live } from "../state.ts";

export function newDistrust(): Distrust {
  return {
    by: new Map(),
    abandonedTerm: -1,
    tenure: -1,
    givenUpAt: 0,
    commits: null,
    lot: { tenure: -1, followedAt: 0 as Instant },
    verdicts: { tenure: -1, lookAt: 0, blamed: null, blamedAt: 0, objections: 0 },
    stuck: null,
  };
}

/** The clock has stepped, so no deadline can be held against the leader. */
export function restartLeaderWatch(live: Live): void {
  live.watched.clear();
  live.presented.clear();
  Object.assign(live.distrust, newDistrust());
}

/** Another node leads from now on, so its deadlines start. */
export function beginTenure({ distrust }: Live, leader: LeaderCertificate): void {
  distrust.tenure = termOfCertificate(leader);
}

/** This node no longer follows that leader, and will vote for a successor. */
export function stopFollowing(live: Live, leader: LeaderCertificate): void {
  live.distrustedTerm = termOfCertificate(leader);
}
