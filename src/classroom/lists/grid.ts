/** Collects the cells of a sheet. */
import { COLUMNS_MAX, type Line, LINES_MAX } from "./delimited.ts";

export interface Sheet {
  readonly name: string;
  readonly lines: readonly Line[];
}

export const SHEETS_MAX = 100;
/** A few bytes can repeat or merge a cell over a whole sheet. */
const CELLS_MAX = 1_000_000;
const EMPTY_CELLS_MAX = 5_000_000;
const CHARACTERS_MAX = 20_000_000;

export class Grid {
  readonly #rows = new Map<number, { cells: string[]; doubts?: Map<number, string>; isCut?: boolean }>();
  readonly #hidden = new Set<number>();
  readonly #merged: (readonly [top: number, bottom: number, column: number])[] = [];
  /** The limits apply to all sheets of a workbook together. */
  readonly used: { cells: number; characters: number; padding: number };

  constructor(used: Grid["used"] = { cells: 0, characters: 0, padding: 0 }) {
    this.used = used;
  }

  /** Rows count from 1 and columns from 0. @throws RangeError */
  set(number: number, column: number, text: string, doubt?: string): void {
    this.#count();
    this.used.characters += text.length;
    if (this.used.characters > CHARACTERS_MAX) throw new RangeError(`it has more than ${CHARACTERS_MAX} characters`);
    const row = this.#rows.get(number) ?? { cells: [] };
    if (this.#rows.set(number, row).size > LINES_MAX) throw new RangeError(`it has more than ${LINES_MAX} rows`);
    if (column >= COLUMNS_MAX) row.isCut = true;
    if (column < 0 || column >= COLUMNS_MAX) return;
    this.used.padding += Math.max(0, column - row.cells.length);
    if (this.used.padding > EMPTY_CELLS_MAX) throw new RangeError("it has too many empty cells");
    while (row.cells.length < column) row.cells.push("");
    row.cells[column] = text;
    if (doubt !== undefined) (row.doubts ??= new Map()).set(column, doubt);
  }

  hide(number: number): void {
    this.#hidden.add(number);
  }

  /** A cell that is merged over several rows belongs to each of them. */
  merge(top: number, bottom: number, column: number): void {
    this.#merged.push([top, bottom, column]);
  }

  /** @throws RangeError */
  lines(): readonly Line[] {
    for (const [top, bottom, column] of this.#merged) {
      const text = this.#rows.get(top)?.cells[column] ?? "";
      if (text === "") continue;
      for (let number = top + 1; number <= bottom; number += 1) {
        if (this.#rows.has(number)) this.set(number, column, text);
        else this.#count();
      }
    }
    return Array.from(this.#rows, ([number, row]) => ({ number, ...row, isHidden: this.#hidden.has(number) }));
  }

  #count(): void {
    this.used.cells += 1;
    if (this.used.cells > CELLS_MAX) throw new RangeError(`it has more than ${CELLS_MAX} cells`);
  }
}
