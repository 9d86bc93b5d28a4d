/** The extra columns of an export: only those that some team uses, so a contest without them keeps its layout. */
import { formatAdjustment } from "../row-text.ts";
import type { BoardRow } from "../board.ts";
import type { TeamDetails } from "../team-details.ts";

type DescribedTeam = TeamDetails & Pick<BoardRow, "adjustment" | "penaltySeconds">;

export interface TeamColumn {
  readonly heading: string;
  readonly of: (team: DescribedTeam) => string;
}

const COLUMNS: readonly TeamColumn[] = [
  { heading: "category", of: ({ category = "" }) => category },
  { heading: "organization", of: ({ organization = "" }) => organization },
  { heading: "country", of: ({ country = "" }) => country },
  { heading: "members", of: ({ members = [] }) => members.join("; ") },
  { heading: "unofficial", of: ({ unofficial }) => (unofficial ? "yes" : "") },
  { heading: "division", of: ({ division = "" }) => division },
  { heading: "label", of: ({ label = "" }) => label },
  { heading: "external id", of: ({ externalId = "" }) => externalId },
  { heading: "penalty in seconds", of: ({ penaltySeconds }) => `${penaltySeconds ?? ""}` },
  {
    heading: "adjustment",
    of: ({ adjustment }) => (adjustment ? `${adjustment.reason} (${formatAdjustment(adjustment)})` : ""),
  },
];

/** A page is made for publishing, so it leaves out why a team's total was adjusted. */
export function pageColumns(teams: readonly DescribedTeam[]): readonly TeamColumn[] {
  return teamColumns(teams).map((column) => (column.heading === "adjustment" ? { ...column, of: amountOf } : column));
}

export function teamColumns(teams: readonly DescribedTeam[]): readonly TeamColumn[] {
  return COLUMNS.filter((column) => teams.some((team) => column.of(team) !== ""));
}

function amountOf({ adjustment }: DescribedTeam): string {
  return adjustment ? formatAdjustment(adjustment) : "";
}
