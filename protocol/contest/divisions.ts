/** Parts of a scoreboard: one division, or any teams ranked among themselves. */
import type { Board, BoardRow } from "./board.ts";
import { compareDivisions, placesOf, summed } from "./rows.ts";
import { countBefore } from "./sorted.ts";

/** The divisions that have a ranked team, in the scoreboard's order. The teams without one are `undefined`. */
export function divisionsOf({ rows }: Pick<Board, "rows">): readonly (string | undefined)[] {
  return [...new Set(rows.filter(({ unofficial }) => !unofficial).map(({ division }) => division))];
}

/** Each division has its own ranks, so its rows stand under a heading. That is null if there is only one. */
export function sectionsOf<Row extends { readonly division?: string | undefined }>(
  rows: readonly Row[],
): readonly { readonly heading: string | null; readonly rows: readonly Row[] }[] {
  const divisions = [...new Set(rows.map(({ division }) => division))];
  return divisions.map((division) => ({
    heading: divisions.length === 1 ? null : (division ?? "No division"),
    rows: rows.filter((row) => row.division === division),
  }));
}

/** The first row of a division, for lists that place each row themselves. */
export interface DivisionStart {
  readonly place: number;
  readonly division: string | null;
}

/** Empty if no team has a division. The rows are in the scoreboard's order. */
export function divisionStarts(rows: readonly Pick<BoardRow, "division">[]): readonly DivisionStart[] {
  if (rows.at(-1)?.division === undefined) return [];
  const starts: DivisionStart[] = [];
  for (let place = 0; place < rows.length; ) {
    const first = rows[place] ?? {};
    starts.push({ place, division: first.division ?? null });
    place = Math.max(
      place + 1,
      countBefore(rows, (row) => compareDivisions(row, first) <= 0),
    );
  }
  return starts;
}

/** The line of a row, if each division's heading takes one too. */
export function lineOfPlace(starts: readonly DivisionStart[], place: number): number {
  return place + starts.filter((start) => start.place <= place).length;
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
