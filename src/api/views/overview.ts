/**
 * What the organizer's page reads: counts, and the rows that it shows.
 *
 * During the freeze, the public scoreboard hides new verdicts. `elapsedMs` is a time on the contest's clock. A team
 * gets a balloon for each problem that it solves.
 */
import type { BoardPart, JudgedSubmission } from "../../../protocol/contest/index.ts";
import type { Instant, NodeId } from "../../../protocol/model/index.ts";
import type { Bucket } from "./buckets.ts";
import type { BalloonView, MachineView } from "./organizer.ts";
import type { RosterTeam } from "./roster.ts";

/** The longest list that the page shows. A search finds the other rows. */
export const LIST_ROWS_MAX = 200;

export interface ActivityView {
  /** Newest first, with their verdicts even during the freeze. */
  readonly latest: readonly (JudgedSubmission & { readonly displayName: string; readonly elapsedMs: number })[];
  /** The start of the freeze, or null. */
  readonly hiddenFrom: number | null;
  /** When the oldest submission without a verdict was received. */
  readonly waitingSince: number | null;
  /** The totals, and each division's first rows without their cells. Null before the start. */
  readonly leaders: BoardPart | null;
}

/** How many teams' final results this machine has checked. Ranking them comes after the last one. */
export interface CheckProgress {
  readonly done: number;
  readonly total: number;
}

export interface ProblemStatistics {
  readonly problem: string;
  /** The counts for each time interval of the chart. */
  readonly buckets: readonly Bucket[];
  readonly submissions: number;
  /** `tried` and `solved` count teams. */
  readonly tried: number;
  readonly solved: number;
  /** The first team to solve it. */
  readonly first: { readonly displayName: string; readonly elapsedMs: number } | null;
}

/** The guests who take part, without the teams that have signed in on a node. */
export interface GuestCounts {
  readonly count: number;
  /** How many of them are at this machine now. */
  readonly online: number;
  /** Some of those, the last to register first. */
  readonly newestOnline: readonly Pick<MachineView, "displayName" | "registeredAt">[];
}

export interface TeamTime {
  /** Null until the team presses Start. */
  readonly startedAt: Instant | null;
  /** Null until then, and during a pause. */
  readonly endsAt: Instant | null;
  /** The extra time that the organizer has given it. */
  readonly extraMs: number;
}

export type NamedTime = TeamTime & { readonly team: NodeId; readonly displayName: string };

export interface PersonRow {
  readonly id: NodeId;
  readonly name: string;
  /** Absent for someone who was banned. */
  readonly team?: RosterTeam;
  /** A guest is `connected` if it is at this machine now. */
  readonly machine?: MachineView;
  /** Absent before the start. */
  readonly time?: NamedTime;
}

export const TEAM_GROUPINGS = ["category", "organization", "division", "room"] as const;
export type TeamGrouping = (typeof TEAM_GROUPINGS)[number];

export interface TeamGroupView {
  readonly name: string;
  readonly teams: number;
}

export interface PeopleView {
  /** The first of those who match. Teams whose names look alike come first. */
  readonly people: readonly PersonRow[];
  readonly matching: number;
  /** These counts ignore the search. `total` includes those who were banned. */
  readonly total: number;
  readonly teams: number;
  readonly logins: number;
  /** Sorted by name. Of a long list, it has the first that match the search, or else simply the first. */
  readonly groups: Readonly<Record<TeamGrouping, readonly TeamGroupView[]>>;
}

export interface BalloonPage {
  /** `has` lists the labels of the team's other delivered balloons. */
  readonly balloons: readonly (BalloonView & { readonly has?: readonly string[] })[];
  /** Present if the request has a limit. */
  readonly counts?: BalloonCounts;
}

export interface BalloonCounts {
  readonly waiting: number;
  /** Those of the waiting balloons that the freeze hides. */
  readonly hidden: number;
  readonly brought: number;
  /** The balloons' colours, by problem. */
  readonly colours: Readonly<Record<string, string>>;
}
