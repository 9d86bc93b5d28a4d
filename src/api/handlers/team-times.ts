/**
 * When each team's time starts and ends.
 *
 * In a contest with individual windows, each team presses Start and then has `windowMs`. Otherwise `windowMs` is null,
 * and all start together. In both cases, the organizer can give a team extra time.
 */
import { currentStart, endOf, ownTimeline, type Timeline } from "../../../protocol/contest/index.ts";
import { rankedOf } from "../../../protocol/ledger/clusters/history.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { NamedTime, TeamTime } from "../views/index.ts";
import { nameOf } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";

export interface TeamTimes {
  readonly windowMs: number | null;
  /** With a limit, only teams that have a window or extra time are listed, the last to start first. */
  readonly teams: readonly NamedTime[];
  /** Present with a limit. Both count the teams that would be listed without it. */
  readonly counts?: { readonly teams: number; readonly started: number };
}

export function timeOf(timeline: Timeline, team: NodeId): TeamTime {
  const startedAt = timeline.windowMs === undefined ? timeline.startsAt : (currentStart(timeline, team) ?? null);
  const endsAt = startedAt === null ? null : endOf(ownTimeline(timeline, team));
  return { startedAt, endsAt, extraMs: timeline.extraMs?.[team] ?? 0 };
}

export function namedTimeOf(node: ServiceNode, timeline: Timeline, team: NodeId): NamedTime {
  return { team, displayName: nameOf(node, team), ...timeOf(timeline, team) };
}

const COLLATOR = new Intl.Collator();

export function teamTimesAt(node: ServiceNode, limit: number | undefined): TeamTimes {
  const { live, manifest } = node.state;
  const windowMs = manifest?.windowMs ?? null;
  if (live === null) return { windowMs, teams: [] };
  const {
    maps,
    administration: { timeline },
  } = live.ledger;
  if (limit === undefined) return { windowMs, teams: rankedOf(maps).map(({ id }) => namedTimeOf(node, timeline, id)) };

  // Without windows, only the teams with extra time differ from the rest.
  const ids =
    windowMs === null ? (Object.keys(timeline.extraMs ?? {}) as NodeId[]) : rankedOf(maps).map(({ id }) => id);
  const teams = ids
    .map((id) => namedTimeOf(node, timeline, id))
    .filter(({ extraMs }) => windowMs !== null || extraMs > 0)
    .sort((a, b) => (b.startedAt ?? 0) - (a.startedAt ?? 0) || COLLATOR.compare(a.displayName, b.displayName));
  const started = teams.filter(({ startedAt }) => startedAt !== null).length;
  return { windowMs, teams: teams.slice(0, limit), counts: { teams: teams.length, started } };
}
