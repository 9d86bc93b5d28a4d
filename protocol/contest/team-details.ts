/** What the organizers say about a team. Only `unofficial`, `hidden` and `division` affect the ranking. */

export interface TeamDetails {
  readonly members?: readonly string[];
  readonly category?: string;
  readonly organization?: string;
  /** The three-letter code of ISO 3166-1. */
  readonly country?: string;
  /** The team is shown, but has rank 0 and wins nothing. */
  readonly unofficial?: true;
  /** The team takes part, but has no row on the scoreboard and wins nothing. */
  readonly hidden?: true;
  /** Each division has its own ranks, medals and first solves. The teams without one are ranked together. */
  readonly division?: string;
  /** The team's id in another system, such as the ICPC's. */
  readonly externalId?: string;
  /** What the team is called for short, usually a number. */
  readonly label?: string;
  readonly room?: string;
  readonly seat?: string;
}

const FIELDS = [
  "members",
  "category",
  "organization",
  "country",
  "unofficial",
  "hidden",
  "division",
  "externalId",
  "label",
  "room",
  "seat",
] as const;

/** Copies only the details, always in the same order, because a finalized scoreboard is hashed as text. */
export function teamDetailsOf(team: TeamDetails): TeamDetails {
  const details: Record<string, unknown> = {};
  for (const field of FIELDS) if (team[field] !== undefined) details[field] = team[field];
  return details;
}

/** An unofficial team has a dash instead of a rank. */
export function rankText({ rank }: { readonly rank: number }): string {
  return rank === 0 ? "–" : `${rank}`;
}

export function competesForRank({ unofficial, hidden }: TeamDetails): boolean {
  return unofficial !== true && hidden !== true;
}

/** A hidden team still has results of its own, and a grade. For those it counts as an unofficial team. */
export function unhidden<Team extends TeamDetails>(team: Team): Team {
  const { hidden, ...shown } = team;
  return hidden === true ? ({ ...shown, unofficial: true } as Team) : team;
}
