/** Whether a submission counts, given its time: the contest's end, the team's window, its login and the limits. */
import { isOverFor, type Timeline } from "../contest/index.ts";
import type { Instant, Manifest, NodeId } from "../model/index.ts";
import { actionInForce, type Decided, isLoginValid, timelineAsOf } from "./decisions.ts";
import type { StartFact, SubmissionFact, TeamFact } from "./facts.ts";
import { type BelievedTime, COUNCIL_LEAD_MS } from "./times.ts";

/**
 * - counts: it is on the scoreboard.
 * - practice: it came after the team's end.
 * - not-started, too-many, old-login: an honest leader would have refused it.
 * - dismissed: the jury has taken it out.
 */
export type Status = "counts" | "practice" | "not-started" | "too-many" | "old-login" | "dismissed";

export interface Timed<Fact extends TeamFact> {
  readonly fact: Fact;
  readonly time: BelievedTime;
  /** The time of its own stamps, if it counts at its successor's instead (`order.ts`). */
  readonly ownTime?: BelievedTime;
}

export interface Outcome extends Timed<SubmissionFact> {
  /** The believed time, or a later one that keeps its distance from the team's previous submission. */
  readonly at: Instant;
  readonly status: Status;
}

export interface Rules {
  readonly manifest: Manifest;
  readonly decided: Decided;
  /** With the teams' starts. */
  readonly timeline: Timeline;
}

export function compareTimed(a: Timed<TeamFact>, b: Timed<TeamFact>): number {
  if (a.fact.id === b.fact.id) return 0;
  return a.time.at - b.time.at || a.fact.signedAt - b.fact.signedAt || (a.fact.id < b.fact.id ? -1 : 1);
}

/** Whether a submission of this time comes before the team's first window. After the end it is practice instead. */
export function isBeforeWindow(timeline: Timeline, team: NodeId, at: number): boolean {
  if (timeline.windowMs === undefined) return false;
  const startsAt = timeline.starts?.[team];
  return startsAt === undefined ? !isOverFor(timeline, team, at) : at < startsAt;
}

/** What a stamper says by its flag. It goes by all the decisions that it knows. */
export function isOpenFor({ decided, timeline }: Omit<Rules, "manifest">, fact: TeamFact, at: number): boolean {
  if (!isLoginValid(decided, fact.team, fact.login, at)) return false;
  if (fact.type === "start") return true;
  return !isOverAt({ decided, timeline }, fact.team, at) && !isBeforeWindow(timeline, fact.team, at);
}

/** @param earlier the team's outcomes that come before it, in order */
export function outcomeOf(rules: Rules, timed: Timed<SubmissionFact>, earlier: readonly Outcome[]): Outcome {
  const { fact, time, ownTime } = timed;
  // No two submissions of a team have the same time, so no tie is left to the order in which they were logged.
  const at = Math.max(time.at, earliestTimeOf(rules.timeline, fact.team), (earlier.at(-1)?.at ?? 0) + 1);
  const status = statusOf(rules, timed, earlier);
  if (status !== "counts") return { fact, time, at: at as Instant, status, ...(ownTime && { ownTime }) };
  const allowedAt = Math.max(at, endOfInterval(rules.manifest, earlier));
  const isPushedOut = allowedAt - time.at > COUNCIL_LEAD_MS && allowedAt > at && isOverAt(rules, fact.team, allowedAt);
  const outcome: Outcome = { fact, time, at: allowedAt as Instant, status: isPushedOut ? "practice" : "counts" };
  return ownTime === undefined ? outcome : { ...outcome, ownTime };
}

function earliestTimeOf({ startsAt, starts }: Timeline, team: NodeId): number {
  return Math.min(startsAt, starts?.[team] ?? startsAt);
}

function statusOf(rules: Rules, { fact, time }: Timed<SubmissionFact>, earlier: readonly Outcome[]): Status {
  const { manifest, decided, timeline } = rules;
  if (actionInForce(decided, "dismiss", fact.id) !== undefined) return "dismissed";
  // A cut-off room cannot know that the contest was ended or a login was reset. What it was told has to stay true.
  if (!time.wasOpen) {
    const at = Math.max(time.at, earliestTimeOf(timeline, fact.team));
    if (!isLoginValid(decided, fact.team, fact.login, at)) return "old-login";
    if (isOverAt(rules, fact.team, at)) return "practice";
    if (isBeforeWindow(timeline, fact.team, at)) return "not-started";
  }
  const limit = manifest.problems.find(({ id }) => id === fact.problem)?.submissionsMax ?? null;
  if (limit === null) return "counts";
  const used = earlier.filter((each) => each.status === "counts" && each.fact.problem === fact.problem).length;
  return used < limit ? "counts" : "too-many";
}

function isOverAt({ decided, timeline }: Omit<Rules, "manifest">, team: NodeId, at: number): boolean {
  return isOverFor(timelineAsOf(decided, timeline, team, at), team, at);
}

/**
 * A submission that comes too soon counts later instead of not at all. An honest one can look too soon, because its
 * leader and its stamper have different clocks, or because an outage gave several submissions the same time.
 */
function endOfInterval({ rules }: Manifest, earlier: readonly Outcome[]): number {
  if (rules.submissionIntervalMs <= COUNCIL_LEAD_MS) return 0;
  const last = earlier.findLast(({ status }) => status === "counts");
  return last === undefined ? 0 : last.at + rules.submissionIntervalMs - COUNCIL_LEAD_MS;
}

/** A window opens at the team's first start, and each restart allows one more that was signed after it. */
export function windowsOf(decided: Decided, team: NodeId, starts: readonly Timed<StartFact>[]): readonly Instant[] {
  const { restarts } = decided.timeline;
  const [first, ...others] = starts
    .filter(({ fact, time }) => time.wasOpen || isLoginValid(decided, team, fact.login, time.at))
    .sort(compareTimed);
  if (first === undefined) return [];
  const later = (restarts?.[team] ?? []).flatMap(
    (restartedAt) => others.find(({ fact, time }) => Math.min(fact.signedAt, time.at) > restartedAt) ?? [],
  );
  return [...new Set([first, ...later].map(({ fact, time }) => openingOf(decided.timeline, fact, time.at)))];
}

/**
 * Suppose that the lab starts the contest at 10:00 and the hall at 10:05, and the hall's start prevails. Ann's window
 * from 10:01 must not begin again at 10:05, so her Start names the start that it is counted from.
 */
export function openingOf({ startsAt }: Timeline, fact: StartFact, at: number): Instant {
  return Math.max(at, Math.min(startsAt, fact.startsAt ?? startsAt)) as Instant;
}

/** The timeline with these teams' windows, each in order. */
export function withWindows(timeline: Timeline, windows: ReadonlyMap<NodeId, readonly Instant[]>): Timeline {
  if (windows.size === 0) return timeline;
  const starts: Record<NodeId, Instant> = {};
  const laterStarts: Record<NodeId, readonly Instant[]> = {};
  for (const [team, [first, ...later]] of windows) {
    if (first !== undefined) starts[team] = first;
    if (later.length > 0) laterStarts[team] = later;
  }
  return { ...timeline, starts, ...(Object.keys(laterStarts).length > 0 && { laterStarts }) };
}
