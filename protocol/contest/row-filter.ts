/**
 * The search and the filters above a scoreboard.
 *
 * A *favourite* is a team that the viewer has marked, and the *viewer* is the team that looks at the scoreboard.
 */
import type { BoardRow } from "./board.ts";

/** A favourite is sent as this many characters from the end of its id, so that all of them fit in a small request. */
export const FAVOURITE_CHARACTERS = 16;

/** An empty text matches every row. */
export interface RowFilter {
  readonly search: string;
  readonly category: string;
  readonly organization: string;
  /** Pages of 0.10.0 and earlier omit it. */
  readonly division?: string | undefined;
  /** Unless null, only these teams and the viewer's match. */
  readonly favourites: readonly string[] | null;
}

/** A filter in the form in which it is applied to many rows. */
export interface RowTest extends Omit<RowFilter, "favourites"> {
  readonly favourites: ReadonlySet<string> | null;
  /** It is null without favourites, because it then has no effect on which rows match. */
  readonly viewer: string | null;
}

/** Returns undefined if every row matches. */
export function rowTestOf(filter: RowFilter | undefined, viewer: string | null): RowTest | undefined {
  if (filter === undefined) return undefined;
  const { category, organization, division = "", favourites } = filter;
  const search = filter.search.trim().toLowerCase();
  const texts = { search, category, organization, division };
  if (favourites !== null) return { ...texts, favourites: new Set(favourites), viewer };
  if (search + category + organization + division === "") return undefined;
  return { ...texts, favourites, viewer: null };
}

export function matches(
  { search, category, organization, division = "", favourites, viewer }: RowTest,
  row: Omit<BoardRow, "rank">,
): boolean {
  const isChosen = favourites === null || row.team === viewer || favourites.has(row.team.slice(-FAVOURITE_CHARACTERS));
  return (
    isChosen &&
    (division === "" || division === row.division) &&
    (category === "" || category === row.category) &&
    (organization === "" || organization === row.organization) &&
    (search === "" || [row.displayName, row.organization, row.members].join("\n").toLowerCase().includes(search))
  );
}
