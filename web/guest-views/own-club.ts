/** The club on the guests' home page: its standings, and its current round. */
import { signal } from "@preact/signals";
import { contestPath } from "../../protocol/model/contest-path.ts";
import type { Season } from "../../src/api/views/index.ts";
import type { Guest } from "../../src/guest-client/index.ts";
import type { ListedContest } from "../../src/servers/guests/index.ts";
import { urlAt } from "../base.ts";
import { hasJustArrived } from "../club/arrival.ts";
import { noteContests } from "./contests.ts";

/** By the club's name. */
export const seasons = signal<ReadonlyMap<string, Season>>(new Map());

let mayForward = true;

/** `guest` has a name in one of the listed contests. @throws NodeError */
export async function updateSeason(guest: Guest, listed: readonly ListedContest[]): Promise<void> {
  const season = guest.hasClub.peek() ? (await guest.ask("season", {}, () => {})).season : null;
  if (season === null) return;
  // A round in which she is not a member yet shows only the rounds up to itself.
  if (season.rounds.length >= (seasons.peek().get(season.club)?.rounds.length ?? 0))
    seasons.value = new Map(seasons.peek()).set(season.club, season);

  const current = season.current?.contest;
  // From another network, the host lists only the contests that the page names.
  if (current !== undefined) noteContests([current]);
  const hasChoice = listed.some(({ contest, stage }) => stage !== "finished" && contest !== current);
  if (mayForward && current !== undefined && !hasChoice && hasJustArrived())
    location.replace(urlAt(contestPath(current)));
  mayForward = false;
}

export function isCurrentRound(contest: string): boolean {
  return [...seasons.value.values()].some(({ current }) => current?.contest === contest);
}
