/** What an outage of the organizer's host means for the contestants who work in a browser. */
import {
  awaitsStart,
  elapsedMs,
  extraTimeFromNow,
  ownTimeline,
  type Timeline,
} from "../../../../protocol/contest/index.ts";
import type { NodeId } from "../../../../protocol/model/index.ts";

/** An organizer's machine was off or asleep. */
export interface Outage {
  readonly by: NodeId;
  readonly from: number;
  readonly until: number;
  /** Absent until the organizer has decided. */
  readonly answer?: OutageAnswer | undefined;
}

export type Period = Pick<Outage, "from" | "until">;

export const OUTAGE_ANSWERS = ["give-back", "accept"] as const;
/** `decline` gives no time back. `accept` also stops waiting for those who have not been back. */
export type OutageAnswer = (typeof OUTAGE_ANSWERS)[number] | "decline";

/** A browser's last recorded contact. After an outage, it is recorded again once it has delivered everything. */
export interface Visit {
  readonly device: string;
  readonly host: NodeId;
  readonly at: number;
  /** The hosts that this browser has used before, if it has failed over. */
  readonly formerHosts?: readonly NodeId[];
  /** The last few times at which it arrived from another host. */
  readonly movedAt?: readonly number[];
  /** The last few periods in which it worked through contestants' nodes, as it has reported them. */
  readonly carried?: readonly Period[];
  /** When it reported after its end that it has nothing left to deliver. */
  readonly doneAt?: number;
  /** Its page was closed with nothing left to deliver, or the organizer stopped waiting. It has not reported since. */
  readonly hasLeft?: boolean;
  /** It has been here only outside its time, for example to read the results. */
  readonly missedTime?: true;
  /** A recent report of a pupil's page, which is stored for a restart and for standbys. */
  readonly contact?: { readonly heardAt: number; readonly hadEdits?: boolean };
}

export function hostsOf({ host, formerHosts = [] }: Visit): readonly NodeId[] {
  return [...formerHosts, host];
}

/** A visit keeps this many moves. An outage has two: to the standby, and back. */
export const MOVES_MAX = 6;

/** The machine that a browser was using at that time. Undefined if its visit does not tell. */
function hostAt({ host, formerHosts = [], movedAt = [] }: Visit, time: number): NodeId | undefined {
  const movesSince = movedAt.filter((at) => at >= time).length;
  if (formerHosts.length === 0) return host;
  if (movedAt.length === 0 || movesSince >= MOVES_MAX) return undefined;
  if (movesSince === 0) return host;

  // Between two machines, every second move leads back.
  if (formerHosts.length > 1) return undefined;
  return movesSince % 2 === 0 ? host : formerHosts[0];
}

export interface Attendee {
  readonly team: NodeId;
  readonly name: string;
  readonly visits: readonly Visit[];
  readonly hasSubmitted: boolean;
  /** When the log took in its submissions. */
  readonly loggedAt?: readonly number[];
}

export interface AffectedTeam {
  readonly team: NodeId;
  readonly name: string;
  /** The time that has been neither given back nor written off. */
  readonly lostMs: number;
  /** It continued at a standby, or through contestants' nodes. */
  readonly reachedStandby?: true;
  /**
   * Why this team is not accounted for. With `not-back` and `other-device`, a browser may hold undelivered work. With
   * `never-seen`, the team may have tried to take part while the host was off.
   */
  readonly absence?: "not-back" | "other-device" | "never-seen";
}

export interface OutageReport {
  readonly outages: readonly Outage[];
  readonly teams: readonly AffectedTeam[];
  /** Some guests continued elsewhere so soon that they lost no time. */
  readonly hasUnharmed?: true;
}

export interface OutageFacts {
  readonly timeline: Timeline;
  readonly outages: readonly Outage[];
  readonly attendees: readonly Attendee[];
  /** True if only the organizer's machines serve the contest, so that their outage also keeps newcomers out. */
  readonly dependsOnHost: boolean;
  /** When the log's blocks were made. */
  readonly blockTimes?: readonly number[];
}

/** Work from the last seconds before the end may still be on its way when the host fails. */
export const DELIVERY_MS = 5_000;

/**
 * A machine notices that it was away a moment after it is back. Suppose that the laptop wakes at 10:05:00, logs the
 * submission that Ann's page has held since 10:01, and ends its outage at 10:05:01. That receipt proves no other path.
 */
const WAKING_MS = 5_000;

/** Null if no outage is left to decide about. */
export function outageReport(facts: OutageFacts): OutageReport | null {
  const used = new Set(facts.attendees.flatMap(({ visits }) => visits.flatMap(hostsOf)));
  // A standby that sleeps while the class works at another machine costs no one anything.
  const open = facts.outages.filter(({ by, answer }) => answer !== "accept" && (used.size === 0 || used.has(by)));
  const relevant = new Set<Outage>();
  const unharmed = new Set<NodeId>();
  const lastBlocks = new Map(
    open.map((outage) => [outage, facts.blockTimes?.findLast((at) => at < outage.until - WAKING_MS) ?? 0]),
  );
  const teams = facts.attendees.flatMap((attendee): readonly AffectedTeam[] => {
    const gaps: Period[] = [];
    let reachedStandby: AffectedTeam["reachedStandby"];
    let absence: AffectedTeam["absence"];
    for (const outage of open) {
      const effect = effectOf(outage, attendee, facts, lastBlocks.get(outage) ?? 0);
      if (effect.isUnharmed === true) unharmed.add(attendee.team);
      if (effect.gaps.length > 0 || effect.absence !== undefined) relevant.add(outage);
      gaps.push(...effect.gaps);
      absence ??= effect.absence;
      reachedStandby ??= effect.reachedStandby;
    }

    const { team, name } = attendee;
    const lostMs = coveredMs(ownTimeline(facts.timeline, team), gaps);
    if (lostMs === 0 && absence === undefined) return [];
    return [{ team, name, lostMs, ...(reachedStandby && { reachedStandby }), ...(absence && { absence }) }];
  });
  if (teams.length === 0) return null;
  return {
    outages: open.filter((outage) => relevant.has(outage)),
    teams,
    ...(unharmed.size > 0 && { hasUnharmed: true }),
  };
}

/** A busy host can stall this long, while everyone keeps typing. */
const STALL_MS_MAX = 30_000;
/** A page needs up to this long to notice that its host is asleep, and to continue elsewhere. */
const SWITCH_MS_MAX = 45_000;
/** Close to the end, even seconds can decide whether a correction is still in time. */
const CLOSE_TO_END_MS = 5 * 60_000;

/** Whether so little time was lost, and so early, that the organizer need not be asked about it. */
export function isMereStall({ outages, teams }: OutageReport, timeline: Timeline): boolean {
  const until = Math.max(...outages.map((outage) => outage.until));
  return teams.every(({ team, lostMs }) => {
    if (lostMs > STALL_MS_MAX) return false;
    const own = ownTimeline(timeline, team);
    return lostMs === 0 || own.durationMs - elapsedMs(own, until) > CLOSE_TO_END_MS;
  });
}

interface Effect extends Pick<AffectedTeam, "reachedStandby" | "absence"> {
  /** The periods in which the team has lost time. */
  readonly gaps: readonly Period[];
  readonly isUnharmed?: boolean;
}

function effectOf(outage: Outage, attendee: Attendee, facts: OutageFacts, lastBlockAt: number): Effect {
  const { team, visits, hasSubmitted } = attendee;
  const { timeline, outages, dependsOnHost } = facts;
  const own = ownTimeline(timeline, team);
  const [fromMs, untilMs] = [elapsedMs(own, outage.from), elapsedMs(own, outage.until)];
  if (outage.until <= own.startsAt || fromMs >= own.durationMs + DELIVERY_MS) return { gaps: [] };
  const working = visits.filter(({ at }) => at >= timeline.startsAt);
  const served = [
    ...alreadyElsewhere(outage, visits, outages),
    ...atStandby(outage, working, outages),
    ...throughNodes(outage, attendee, lastBlockAt),
  ];
  const lost = outage.answer === undefined ? lossOf(own, outage, served) : { gaps: [] };

  if (awaitsStart(timeline, team) || (working.length === 0 && !hasSubmitted)) {
    // Someone who was kept out only for a while could still have come afterwards.
    const wasKeptOut = dependsOnHost && lost.gaps.length > 0 && untilMs >= own.durationMs;
    return wasKeptOut ? { gaps: lost.gaps, absence: "never-seen" } : { gaps: [] };
  }
  // A browser that has moved to a standby, and stays there, has lost the time until it got there.
  const hasUsedHost = working.some((visit) => hostsOf(visit).includes(outage.by));
  if (!hasUsedHost && !dependsOnHost) return { gaps: [] };

  const atHost = working.filter(({ host }) => host === outage.by);
  if (atHost.every(({ at, hasLeft }) => at >= outage.until || hasLeft === true)) return lost;
  return { ...lost, absence: working.some(({ at }) => at >= outage.until) ? "other-device" : "not-back" };
}

/** If the class is back at the laptop, and the standby's owner goes home, that costs no one anything. */
function alreadyElsewhere(outage: Outage, visits: readonly Visit[], all: readonly Outage[]): readonly Period[] {
  const hosts = visits.map((visit) => hostAt(visit, outage.from));
  if (hosts.length === 0 || hosts.some((host) => host === undefined || host === outage.by)) return [];
  // An outage of the team's own machine that has been answered must not count again.
  const ownOutages = all.filter(({ by, answer }) => hosts.includes(by) && answer === undefined);
  return remainderOf(outage, ownOutages);
}

/** Once a browser has reached a standby, it loses only the time in which another machine was off too. */
function atStandby(outage: Outage, visits: readonly Visit[], all: readonly Outage[]): readonly Period[] {
  const moves = visits.flatMap(({ movedAt = [] }) => movedAt.filter((at) => at >= outage.from));
  const others = all.filter(({ by }) => by !== outage.by);
  return remainderOf({ from: Math.min(outage.until, ...moves), until: outage.until }, others);
}

/** The periods in which a team could submit through contestants' nodes. */
function throughNodes(outage: Outage, { visits, loggedAt = [] }: Attendee, lastBlockAt: number): readonly Period[] {
  // Two nodes carry a page too, but they are too few for a council, and give no receipts.
  const reported = visits.flatMap(({ carried = [] }) => carried).filter(({ from }) => from <= lastBlockAt);
  const hasMoved = visits.some(({ movedAt = [] }) => movedAt.some((at) => outage.from <= at && at < outage.until));
  if (hasMoved || reported.some(({ until }) => until > outage.from)) return reported;

  // Ann's page is closed before the laptop is back, and reports nothing. Her last receipt shows that she had a path.
  const lastAt = loggedAt.findLast((at) => outage.from + DELIVERY_MS < at && at < outage.until - WAKING_MS);
  return lastAt === undefined ? [] : [{ from: outage.from, until: lastAt }];
}

function lossOf(timeline: Timeline, outage: Outage, served: readonly Period[]): Effect {
  const gaps = remainderOf(outage, served).filter((gap) => overlapMs(timeline, gap) > 0);
  const lostMs = coveredMs(timeline, gaps);
  if (lostMs >= overlapMs(timeline, outage)) return { gaps };

  const isEarly = ({ until }: Period): boolean => timeline.durationMs - elapsedMs(timeline, until) > CLOSE_TO_END_MS;
  const isMereSwitch = lostMs <= SWITCH_MS_MAX && gaps.every(isEarly);
  return isMereSwitch ? { gaps: [], isUnharmed: true } : { gaps, reachedStandby: true };
}

/** A power cut stops both machines, and its time counts once. */
function coveredMs(timeline: Timeline, periods: readonly Period[]): number {
  const parts = periods.flatMap((period, index) => remainderOf(period, periods.slice(0, index)));
  return parts.reduce((sum, part) => sum + overlapMs(timeline, part), 0);
}

/** What is left of the period without the others. */
function remainderOf(period: Period, others: readonly Period[]): readonly Period[] {
  const parts: Period[] = [];
  let { from } = period;
  for (const other of others.toSorted((a, b) => a.from - b.from)) {
    parts.push({ from, until: Math.min(other.from, period.until) });
    from = Math.max(from, other.until);
  }
  return [...parts, { from, until: period.until }].filter((part) => part.from < part.until);
}

/** A pause costs no time, so it does not count. */
function overlapMs(timeline: Timeline, { from, until }: Period): number {
  const within = (at: number): number => Math.min(Math.max(0, elapsedMs(timeline, at)), timeline.durationMs);
  return Math.ceil(within(until) - within(from));
}

export interface Compensation {
  /** How much later the contest ends for everyone. */
  readonly extensionMs: number;
  /** The new total extra time of each team for which the extension is not enough. */
  readonly extraTimes: readonly { readonly team: NodeId; readonly extraMs: number }[];
}

/** Each team gets its lost time on top of what it has left. If its time is over, the lost time starts now. */
export function compensationFor(
  { outages, teams, hasUnharmed }: OutageReport,
  timeline: Timeline,
  now: number,
  mayExtend: boolean,
): Compensation {
  const unanswered = outages.filter(({ answer }) => answer === undefined);
  const offMs = coveredMs(timeline, unanswered);
  // If the contest continued elsewhere, the few who did not get there must not move everyone's end.
  const served = timeline.windowMs === undefined ? teams.filter(({ reachedStandby }) => reachedStandby) : [];
  const mostLostMs = served.reduce((most, { lostMs }) => Math.max(most, lostMs), 0);
  const hasContinued = served.length > 0 || (timeline.windowMs === undefined && hasUnharmed === true);
  const sharedMs = hasContinued ? Math.min(offMs, mostLostMs) : offMs;
  const overdueMs = Math.max(0, Math.ceil(elapsedMs(timeline, now) - timeline.durationMs));
  // An extension does not lengthen individual windows. It only helps those who could not open theirs.
  const helps = timeline.windowMs === undefined || teams.some(({ absence }) => absence === "never-seen");
  const extensionMs = mayExtend && helps && sharedMs > 0 ? overdueMs + sharedMs : 0;
  const extended = { ...timeline, durationMs: timeline.durationMs + extensionMs };
  const extraTimes = teams.flatMap(({ team, lostMs }) => {
    if (lostMs === 0 || awaitsStart(timeline, team)) return [];
    const own = ownTimeline(timeline, team);
    const leftMs = Math.max(0, own.durationMs - elapsedMs(own, now));
    const extraMs = extraTimeFromNow(extended, team, now, leftMs + lostMs);
    return extraMs > (timeline.extraMs?.[team] ?? 0) ? [{ team, extraMs }] : [];
  });
  return { extensionMs, extraTimes };
}
