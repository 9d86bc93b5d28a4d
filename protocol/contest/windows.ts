/** A team's own time: an individual window that opens when the team presses Start, and extra time. */
import type { Instant, NodeId } from "../model/index.ts";
import type { JudgedSubmission, ScoringRules } from "./rules.ts";
import { elapsedMs, isOver, type Timeline } from "./timeline.ts";

/**
 * The timeline by which the team's submissions count. A window closes with the contest at the latest, and extra time
 * comes on top of that. A team that has yet to press Start has the contest's timeline.
 */
export function ownTimeline(timeline: Timeline, team: NodeId): Timeline {
  return timelineFrom(timeline, team, currentStart(timeline, team));
}

/** The timeline of a submission made at `at`. After a restart, earlier submissions stay in their own window. */
export function ownTimelineAt(timeline: Timeline, team: NodeId, at: number): Timeline {
  const later = timeline.laterStarts?.[team]?.findLast((start) => start <= at);
  return timelineFrom(timeline, team, later ?? timeline.starts?.[team]);
}

/** The team's own contest time at `at`. */
export function ownElapsedMs(timeline: Timeline, team: NodeId, at: number): number {
  return elapsedMs(ownTimelineAt(timeline, team, at), at);
}

/** Undefined until the team presses Start, and again from a restart until it does so once more. */
export function currentStart({ starts, restarts, laterStarts }: Timeline, team: NodeId): Instant | undefined {
  const last = laterStarts?.[team]?.at(-1) ?? starts?.[team];
  return last !== undefined && last > (restarts?.[team]?.at(-1) ?? -1) ? last : undefined;
}

function timelineFrom(timeline: Timeline, team: NodeId, startsAt: Instant | undefined): Timeline {
  const extraMs = timeline.extraMs?.[team] ?? 0;
  const { durationMs, windowMs = durationMs, pauses = [] } = timeline;
  if (startsAt === undefined)
    return extraMs === 0 ? timeline : { startsAt: timeline.startsAt, durationMs: durationMs + extraMs, pauses };
  // After a merge, a start can fall in a pause that the team never heard of. Only its own clock ran then.
  const unheard = timeline.pausedStarts && pauses.findLast(({ from }) => from < startsAt);
  const unheardMs = unheard === undefined ? 0 : Math.max(0, (unheard.until ?? Number.POSITIVE_INFINITY) - startsAt);
  return {
    startsAt,
    durationMs: Math.min(windowMs, durationMs - elapsedMs(timeline, startsAt) + unheardMs) + extraMs,
    pauses: pauses.filter(({ from }) => from >= startsAt),
  };
}

export function isOverFor(timeline: Timeline, team: NodeId, at: number): boolean {
  return isOver(ownTimelineAt(timeline, team, at), at);
}

/**
 * Whether a submission that is not practice is scored. After a restart all of them are, because the extra time that
 * an earlier window had may have been taken back for the new one.
 */
export function isScored(
  timeline: Timeline & Pick<ScoringRules, "withdrawn">,
  { submitter, problem, at, afterEnd }: JudgedSubmission,
): boolean {
  if (timeline.withdrawn?.includes(problem) === true) return false;
  return afterEnd === true || timeline.restarts?.[submitter] !== undefined || !isOverFor(timeline, submitter, at);
}

/** The total extra time with which the team has `leftMs` left at `at`. */
export function extraTimeFromNow(timeline: Timeline, team: NodeId, at: number, leftMs: number): number {
  const own = ownTimeline(timeline, team);
  return Math.ceil((timeline.extraMs?.[team] ?? 0) + elapsedMs(own, at) + leftMs - own.durationMs);
}

/** Whether the team has yet to press Start. */
export function awaitsStart(timeline: Timeline, team: NodeId): boolean {
  return timeline.windowMs !== undefined && currentStart(timeline, team) === undefined;
}

/** The contest's timeline, lengthened until the last team's extra time ends. */
export function withOvertime(timeline: Timeline): Timeline {
  if (timeline.extraMs === undefined) return timeline;
  let { durationMs } = timeline;
  for (const team of Object.keys(timeline.extraMs) as NodeId[]) {
    const own = ownTimeline(timeline, team);
    const latestMs = timeline.durationMs + (timeline.extraMs[team] ?? 0);
    durationMs = Math.max(durationMs, Math.min(latestMs, elapsedMs(timeline, own.startsAt) + own.durationMs));
  }
  return { ...timeline, durationMs };
}

/** Results and keys may be revealed only when no team can submit any more. */
export function isOverForAll(timeline: Timeline, at: number): boolean {
  return isOver(withOvertime(timeline), at);
}

/** The timeline without anything that concerns single teams. */
export function withoutOwnTimes<T extends Timeline>(timeline: T): T {
  const { starts: _starts, extraMs: _extraMs, restarts: _restarts, laterStarts: _laterStarts, ...shared } = timeline;
  return shared as T;
}
