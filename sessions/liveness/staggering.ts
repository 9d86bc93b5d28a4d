/** Thousands of nodes take turns at what would otherwise reach one machine all at once (docs/internals/crowds.md). */
import { staggerMs } from "../../protocol/ledger/clusters/session-clock.ts";
import { randomWait } from "../effects.ts";
import { standsFirst } from "../election/first-clusters.ts";
import type { Live, Machine, SessionView } from "../state.ts";

/** A report costs the central leader a handshake, and a log entry that it uploads a dozen times. */
const REPORTS_SLOWER = 2;
/** Until its report, a cluster starts its first task late. */
const SESSION_SHARE_MAX = 1 / 4;

function spanMs({ line }: Machine, { roster }: Live): number {
  return Number.isFinite(line.bytesPerSecond) ? staggerMs(roster.members.length) : 0;
}

export function isStaggered(m: Machine, live: Live): boolean {
  return spanMs(m, live) > 0;
}

/** How long a node that has just got the member list waits before it asks the sage for the time and for addresses. */
export function preparationDelayMs(m: Machine, live: Live): number {
  const boundMs = Math.min(spanMs(m, live), live.basis.startsAt - m.timing.deadMs - m.now);
  return boundMs > 0 ? randomWait(m, boundMs) : 0;
}

/** How far into a session this cluster's leader reports to the central leader. */
export function reportDelayMs(m: Machine, live: Live, cluster: number | null): number {
  const map = live.sessions[0]?.drawn.map;
  if (map === undefined || cluster === null || standsFirst(m, map, cluster)) return 0;
  const allMs = Math.min(REPORTS_SLOWER * spanMs(m, live), SESSION_SHARE_MAX * live.basis.manifest.sessionMs);
  return Math.floor((allMs * cluster) / map.clusters.length);
}

/** A cluster that the log gives a task reports at once, because the central leader must know where to send it. */
export function isReportDue(m: Machine, live: Live, { session, cluster, enteredAt }: SessionView): boolean {
  const { scheduler } = live.ledger;
  const hasTask = scheduler.session === session && (scheduler.clusters[cluster ?? -1]?.tasks ?? 0) > 0;
  return hasTask || Math.abs(m.now - enteredAt) >= reportDelayMs(m, live, cluster);
}
