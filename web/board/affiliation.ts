/** A team's division, category and organization, and the jury's adjustment, in words. */
import { type BoardRow, type TeamDetails, formatAdjustment } from "../../protocol/contest/index.ts";
import { boardTexts } from "../texts/en/board.ts";

/** For example `Unofficial · Northfield University · Year 9`. Empty if the team has no details. */
export function affiliationOf(team: TeamDetails & Pick<BoardRow, "adjustment">): string {
  const { unofficial, division, organization, category, adjustment } = team;
  const adjusted = adjustment && formatAdjustment(adjustment);
  return [
    unofficial && boardTexts().teams.unofficial,
    division,
    adjusted,
    organization,
    category !== division && category,
  ]
    .filter(Boolean)
    .join(" · ");
}

/** The ceremony honours a team, so it does not say that the team was penalized. */
export function ceremonyAffiliationOf({
  adjustment: _adjustment,
  ...team
}: TeamDetails & Pick<BoardRow, "adjustment">): string {
  return affiliationOf(team);
}
