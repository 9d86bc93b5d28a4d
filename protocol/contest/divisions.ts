/** Parts of a scoreboard: one division, or any teams ranked among themselves. */
import type { Board, BoardRow } from "./board.ts";
import { placesOf, summed } from "./ranking.ts";

/** The divisions that have a ranked team, in the scoreboard's order. The teams without one are `undefined`. */
export function divisionsOf({ rows }: Pick<Board, "rows">): readonly (string | undefined)[] {
  return [...new Set(rows.filter(({ unofficial }) => !unofficial).map(({ division }) => division))];
}

/** Each division has its own ranks, so its rows stand under a heading. That is null if there is only one. */
export function sectionsOf<Row extends { readonly division?: string | undefined }>(
  rows: readonly Row[],
  unnamed = "No division",
): readonly { readonly heading: string | null; readonly rows: readonly Row[] }[] {
  const divisions = [...new Set(rows.map(({ division }) => division))];
  return divisions.map((division) => ({
    heading: divisions.length === 1 ? null : (division ?? unnamed),
    rows: rows.filter((row) => row.division === division),
  }));
}

export function boardOfDivision(board: Board, division: string | undefined): Board {
  return { ...board, rows: board.rows.filter((row) => row.division === division) };
}

/** The division of this name in any letter case, or undefined if there is none. */
export function divisionNamed(board: Pick<Board, "rows">, name: string): string | undefined {
  const divisions = divisionsOf(board);
  return divisions.includes(name) ? name : divisions.find((each) => each?.toLowerCase() === name.toLowerCase());
}

export function unknownDivisionText(board: Pick<Board, "rows">, name: string): string {
  const names = divisionsOf(board).filter((each) => each !== undefined);
  return `there is no division "${name}"; the contest has ${names.length === 0 ? "none" : names.join(", ")}`;
}

/** Ranks these rows as if they were the only ones, whatever their divisions. */
export function rankedTogether(board: Board, rows: readonly BoardRow[]): readonly BoardRow[] {
  const unranked = rows.map(({ division: _division, ...row }) => summed({ ...row, id: row.team }, row.cells, board));
  return placesOf(board, unranked).board.rows;
}
