/**
 * Contest time, which excludes pauses and has a movable end. It is derived from the log, so all nodes show the same
 * clock.
 */
import type { Instant, NodeId } from "../model/index.ts";

export interface Pause {
  readonly from: Instant;
  /** Null while the pause continues. */
  readonly until: Instant | null;
}

export interface Timeline {
  readonly startsAt: Instant;
  /** With extensions, without pauses. */
  readonly durationMs: number;
  /** In order and without overlap. Only the last one may be unfinished. */
  readonly pauses?: readonly Pause[];
  /** The length of individual windows, if the contest has them. See `windows.ts` for the remaining fields. */
  readonly windowMs?: number;
  /** The capability of this name: a pause in which a window opened still postpones its latest end. */
  readonly pausedStarts?: true;
  /** When each team first pressed Start. */
  readonly starts?: Readonly<Record<NodeId, Instant>>;
  readonly extraMs?: Readonly<Record<NodeId, number>>;
  /** When an organizer restarted each team's window, in order. */
  readonly restarts?: Readonly<Record<NodeId, readonly Instant[]>>;
  /** When each team pressed Start after a restart, in order. */
  readonly laterStarts?: Readonly<Record<NodeId, readonly Instant[]>>;
}

/** The contest time at `at`, in milliseconds since the start (negative before it). Pauses do not count. */
export function elapsedMs({ startsAt, pauses = [] }: Timeline, at: number): number {
  let elapsed = at - startsAt;
  for (const { from, until } of pauses) {
    if (at > from) elapsed -= Math.min(at, until ?? at) - from;
  }
  return elapsed;
}

/** The instant at which this much of the duration has passed, or null if an open pause comes first. */
export function instantOf({ startsAt, pauses = [] }: Timeline, elapsed: number): Instant | null {
  let at = startsAt + elapsed;
  for (const { from, until } of pauses) {
    if (at <= from) break;
    if (until === null) return null;
    at += until - from;
  }
  return Math.max(0, at) as Instant;
}

/** Null while the contest is paused before its end. */
export function endOf(timeline: Timeline): Instant | null {
  return instantOf(timeline, timeline.durationMs);
}

export function isOver(timeline: Timeline, at: number): boolean {
  return elapsedMs(timeline, at) >= timeline.durationMs;
}

export function isPaused({ pauses = [] }: Timeline, at: number): boolean {
  return pauses.some(({ from, until }) => at >= from && (until === null || at < until));
}
