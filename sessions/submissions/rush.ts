/**
 * How a node retries during a rush (load.md). On a quiet network a late receipt means that something is lost,
 * so copies go to everyone at once. In a rush it means a queue, which every copy would make longer.
 */
import type { Hash } from "../../protocol/model/index.ts";
import { SUBMISSIONS_ASKED_MAX } from "../../protocol/model/messages/evaluation.ts";
import { RUSH_LASTS_MS } from "../batching/load.ts";
import { backOff, send, setTimer } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

/** A node that holds this many submissions is in a rush, even if the log has stalled before it could show one. */
const BACKLOG_MIN = 64;
/** Full outboxes stop the arrivals, but the rush lasts while the clusters have this many tasks. */
const TASKS_MIN = 256;
/** In a rush, a node goes through what it holds at this interval, however many submissions arrive. */
export const SWEEP_MS = 250;

/** Whether the whole contest is in a rush: by its log, or because the leader's line is full. */
export function logShowsRush({ now, congestion }: Machine, { ledger }: Live): boolean {
  if (Math.abs(now - congestion.announcedAt) < RUSH_LASTS_MS) return true;
  const { arrivals, assigned } = ledger.scheduler;
  return now - arrivals.rushAt < RUSH_LASTS_MS || assigned.size >= TASKS_MIN;
}

export function isRush(m: Machine, live: Live): boolean {
  return m.outbox.size >= BACKLOG_MIN || live.attested.size >= BACKLOG_MIN || logShowsRush(m, live);
}

/** Such a node is not idle, even if its sandbox is. */
export function isHostInRush(m: Machine, live: Live): boolean {
  return m.outbox.size >= BACKLOG_MIN && logShowsRush(m, live);
}

/** Starts at about two seconds. */
export function slowBackOff(m: Machine, attempts: number): number {
  return backOff(m, attempts + 3);
}

/** Sets a backlog's timer, unless it fires sooner already. */
export function sweepWithin(m: Machine, backlog: { timerAt: number }, timer: string, inMs: number): void {
  // A timer that is long overdue has fired while the node was not taking part.
  if (m.now - backlog.timerAt > m.timing.deadMs) backlog.timerAt = Number.POSITIVE_INFINITY;
  if (m.now + inMs >= backlog.timerAt) return;
  backlog.timerAt = m.now + inMs;
  setTimer(m, timer, inMs);
}

/** Sends the leader only the ids. It asks for the submissions that it lacks. */
export function remind(m: Machine, { leader }: Live, ids: readonly Hash[]): void {
  if (leader === null) return;
  for (let from = 0; from < ids.length; from += SUBMISSIONS_ASKED_MAX)
    send(m, leader.leader, "reminder", { submissions: ids.slice(from, from + SUBMISSIONS_ASKED_MAX) });
}
