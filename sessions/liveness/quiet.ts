/** While nothing happens, heartbeats are nearly all of a node's work, so leaders send half as many. */
import { lastBlockTime } from "../council/block-time.ts";
import { MISSED_BEATS } from "../election/timeouts.ts";
import type { Live, Machine } from "../state.ts";

/** The interval grows by this share of the time that passes. */
const SLOWING = 1 / 8;

/** For how long the contest has counted as quiet, or 0. */
export function quietForMs(m: Machine, live: Live): number {
  if (live.ledger.pending.size > 0 || m.timing.suspicion === "fixed") return 0;
  return Math.max(0, m.now - Math.max(lastBlockTime(m, live), live.basis.startsAt) - m.timing.quietMs);
}

/**
 * Followers need not be told. Those of every release wait for the longest recent silence plus a margin, so a leader
 * that slows down gradually from its election on keeps nearly all of that margin.
 */
export function quietIntervalMs(m: Machine, live: Live): number {
  const electedAt = Math.max(live.leading?.openedAt ?? 0, live.clusterElection?.settledAt ?? 0);
  const { heartbeatMs, suspectMs } = m.timing;
  const slowedMs = heartbeatMs + Math.floor(SLOWING * Math.min(quietForMs(m, live), m.now - electedAt));
  return Math.min(slowedMs, 2 * heartbeatMs, suspectMs - MISSED_BEATS * heartbeatMs);
}
