/** What the organizers say about a team. Only `unofficial` affects the ranking. */

export interface TeamDetails {
  readonly members?: readonly string[];
  readonly category?: string;
  readonly organization?: string;
  /** The three-letter code of ISO 3166-1. */
  readonly country?: string;
  /** The team is shown, but has rank 0 and wins nothing. */
  readonly unofficial?: true;
}

const FIELDS = ["members", "category", "organization", "country", "unofficial"] as const;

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
