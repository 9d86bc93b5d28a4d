/** The rows of a scoreboard that one viewer has on the screen, with the totals that only the whole can give. */
import type { Board, BoardRow } from "./board.ts";
import { type DivisionStart, divisionStarts } from "./divisions.ts";

export const PART_ROWS_MAX = 400;
export const FAVOURITES_MAX = 1_000;
/** A favourite is sent as the end of its id, so that all of them fit in a small request. */
export const FAVOURITE_CHARACTERS = 16;
export const FILTER_CHARACTERS_MAX = 200;

/** An empty text matches every row. */
export interface RowFilter {
  readonly search: string;
  readonly category: string;
  readonly organization: string;
  /** Unless null, only these teams and the viewer's match. */
  readonly favourites: readonly string[] | null;
}

export interface BoardPart {
  /** Has only the requested rows. */
  readonly board: Board;
  /** The place of the first of them among the `total` rows that match the filter. */
  readonly from: number;
  readonly total: number;
  /** Among all rows that match. Absent if no team has a division. */
  readonly divisions?: readonly DivisionStart[];
  /** The viewer's row, if it matches. */
  readonly own: { readonly place: number; readonly row: BoardRow } | null;
  /** In the order of `Board.problems`. */
  readonly solvedBy: readonly number[];
}

export function partOf(board: Board, viewer: string | null, filter?: RowFilter, from = 0, count = Infinity): BoardPart {
  const rows = filter === undefined ? board.rows : matching(board.rows, viewer, filter);
  const place = rows.findIndex(({ team }) => team === viewer);
  const row = rows[place];
  const divisions = divisionStarts(rows);
  return {
    ...(divisions.length > 0 && { divisions }),
    board: { ...board, rows: rows.slice(from, from + count) },
    from,
    total: rows.length,
    own: row === undefined ? null : { place, row },
    solvedBy: solvedBy(board),
  };
}

function matching(rows: readonly BoardRow[], viewer: string | null, filter: RowFilter): readonly BoardRow[] {
  const { category, organization, favourites } = filter;
  const wanted = filter.search.trim().toLowerCase();
  if (wanted + category + organization === "" && favourites === null) return rows;
  const marked = new Set(favourites);
  return rows.filter(
    (row) =>
      (favourites === null || row.team === viewer || marked.has(row.team.slice(-FAVOURITE_CHARACTERS))) &&
      [row.category, ""].includes(category) &&
      [row.organization, ""].includes(organization) &&
      (wanted === "" || [row.displayName, row.organization, row.members].join("\n").toLowerCase().includes(wanted)),
  );
}

/** Many viewers read the same scoreboard. */
const solves = new WeakMap<Board, readonly number[]>();

function solvedBy(board: Board): readonly number[] {
  const counts =
    solves.get(board) ??
    board.problems.map((_, index) => board.rows.reduce((sum, { cells }) => sum + (cells[index]?.solved ? 1 : 0), 0));
  solves.set(board, counts);
  return counts;
}

export type FilterChoices = Readonly<Record<"category" | "organization", readonly string[]>>;

export function filterChoicesOf(rows: readonly BoardRow[]): FilterChoices {
  const valuesOf = (field: keyof FilterChoices): string[] => [...new Set(rows.flatMap((row) => row[field] ?? []))];
  return { category: valuesOf("category"), organization: valuesOf("organization") };
}
