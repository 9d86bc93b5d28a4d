/**
 * The club on the guests' home page: its standings, and its current round.
 *
 * The home page lists the contests at its address. A *season* is a club's standings over its rounds.
 */
import { signal } from "@preact/signals";
import { contestPath } from "../../protocol/model/contest-path.ts";
import type { Season } from "../../src/api/views/index.ts";
import type { Guest } from "../../src/guest-client/index.ts";
import type { ListedContest } from "../../src/servers/guests/index.ts";
import { urlAt } from "../base.ts";
import { hasJustArrived } from "../club/arrival.ts";
import { noteContests } from "./contests.ts";

/** The standings of each club, by its name. */
export const seasons = signal<ReadonlyMap<string, Season>>(new Map());

/** Only the first reply can redirect, so that no one is taken away from what she is reading. */
let mayForward = true;

/** Reads the standings through `guest`, who has joined one of the `listed` contests. @throws NodeError */
export async function updateSeason(guest: Guest, listed: readonly ListedContest[]): Promise<void> {
  const season = guest.hasClub.peek() ? (await guest.ask("season", {}, () => {})).season : null;
  if (season === null) return;
  // A round in which she is not a member yet shows only the rounds up to itself.
  if (season.rounds.length >= (seasons.peek().get(season.club)?.rounds.length ?? 0))
    seasons.value = new Map(seasons.peek()).set(season.club, season);

  const current = season.current?.contest;
  // The host lists only the private contests that the page names.
  noteContests([...season.rounds.map(({ contest }) => contest), current ?? []].flat());

  // A visitor who has just arrived is taken to the current round, unless another contest is open too.
  const hasChoice = listed.some(({ contest, stage }) => stage !== "finished" && contest !== current);
  if (mayForward && current !== undefined && !hasChoice && hasJustArrived())
    location.replace(urlAt(contestPath(current)));
  mayForward = false;
}

export function isOwnClubsRound(contest: string): boolean {
  const all = [...seasons.value.values()].flatMap(({ rounds, current }) => [...rounds, current]);
  return all.some((round) => round?.contest === contest);
}
