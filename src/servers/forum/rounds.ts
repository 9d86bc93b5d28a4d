/** What the page and the calendar show of a round, whether it is only announced or open for registration. */
import {
  type Announcement,
  type ListedContest,
  type OpenedEntry,
  type Stage,
  stageOfListed,
} from "../../node/directory/index.ts";

export interface Round extends Pick<ListedContest, "name" | "start" | "durationMs" | "details"> {
  /** It stays the same when registration opens, so links and calendar events do too. */
  readonly id: string;
  readonly creator: string;
  readonly stage: Stage;
  readonly rules: ListedContest["rules"] | null;
  /** Null until registration opens. */
  readonly invite: string | null;
}

export function openRound({ listed, creator, announcedAs }: OpenedEntry, nowMs: number): Round {
  return { ...listed, id: announcedAs ?? listed.contest, creator, stage: stageOfListed(listed, nowMs) };
}

export function announcedRound(announcement: Announcement): Round {
  const { id, creator, name, startsAt, durationMs, rules, at, description, organizer } = announcement;
  const start = startsAt === null ? null : new Date(startsAt).toISOString();
  const details = { at, description, organizer, durationMs, registered: 0, guestsUrl: null, results: null };
  return { id, creator, name, start, durationMs, rules, details, stage: "upcoming", invite: null };
}
