/** A team's category and organization in words. */
import type { TeamDetails } from "../../protocol/contest/index.ts";
import { boardTexts } from "../texts/en/board.ts";

/** For example `Unofficial · Northfield University · Year 9`. Empty if the team has no details. */
export function affiliationOf(team: TeamDetails): string {
  return [team.unofficial && boardTexts().teams.unofficial, team.organization, team.category]
    .filter(Boolean)
    .join(" · ");
}
