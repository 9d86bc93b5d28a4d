/** The extra columns of an export: only those that some team uses, so a contest without them keeps its layout. */
import type { TeamDetails } from "../team-details.ts";

export interface TeamColumn {
  readonly heading: string;
  readonly of: (team: TeamDetails) => string;
}

const COLUMNS: readonly TeamColumn[] = [
  { heading: "category", of: ({ category = "" }) => category },
  { heading: "organization", of: ({ organization = "" }) => organization },
  { heading: "country", of: ({ country = "" }) => country },
  { heading: "members", of: ({ members = [] }) => members.join("; ") },
  { heading: "unofficial", of: ({ unofficial }) => (unofficial ? "yes" : "") },
];

export function teamColumns(teams: readonly TeamDetails[]): readonly TeamColumn[] {
  return COLUMNS.filter((column) => teams.some((team) => column.of(team) !== ""));
}
