/** Lays out a statement's table, and wraps its cells if it is too wide. */
import { widthOf } from "../text-width.ts";
import { type Element, elementsIn, hasClass } from "./tree.ts";

type CellLines = (cell: Element, columns: number) => readonly string[];

const BORDER = " | ";
/** Spans multiply, so a few cells could otherwise ask for millions of places. */
const COLUMNS_MAX = 100;
/** Stands in each further place that a cell covers. */
const SPANNED = { above: "↑", left: "←" } as const;

type Place = Element | keyof typeof SPANNED | undefined;

export function tableLines(table: Element, columns: number, linesOf: CellLines): readonly string[] {
  const rows = rowsIn(table);
  const grid = gridOf(rows);
  const placeLines = (place: Place, width: number): readonly string[] =>
    typeof place === "object" ? linesOf(place, width) : [place === undefined ? "" : SPANNED[place]];
  const natural = grid.map((row) => Array.from(row, (place) => placeLines(place, Infinity)));
  const widths = widthsOf(natural, columns);
  if (widths === undefined) return natural.map((row) => row.map((cell) => cell.join(" ")).join(BORDER));
  const wrapped = grid.map((row) => widths.map((width, column) => placeLines(row[column], width)));
  const hasTallRows = wrapped.some((row) => row.some((cell) => cell.length > 1));
  const rule = widths.map((width) => "-".repeat(width)).join("-+-");
  const hasHead = grid[0]?.some((place) => typeof place === "object" && place.tag === "th") === true;
  return wrapped.flatMap((row, index) => {
    const isRuled = grid[index]?.some((place) => typeof place === "object" && hasClass(place, "rule-top")) === true;
    const hasRule = index > 0 && (hasTallRows || (index === 1 && (hasHead || isRuled)));
    return [...(hasRule ? [rule] : []), ...rowLines(row, widths)];
  });
}

function rowLines(cells: readonly (readonly string[])[], widths: readonly number[]): readonly string[] {
  const height = Math.max(1, ...cells.map((cell) => cell.length));
  return Array.from({ length: height }, (_, line) =>
    cells
      .map((cell) => cell[line] ?? "")
      .map((text, column) => text + " ".repeat(Math.max(0, (widths[column] ?? 0) - widthOf(text))))
      .join(BORDER)
      .trimEnd(),
  );
}

function rowsIn(part: Element): readonly Element[] {
  return elementsIn(part).flatMap((child) => (child.tag === "tr" ? [child] : rowsIn(child)));
}

function gridOf(rows: readonly Element[]): readonly (readonly Place[])[] {
  /** For each column, the first row that no cell above covers. */
  const freeFrom: number[] = [];
  return rows.map((row, index) => {
    const places: Place[] = Array.from(freeFrom, (free) => (free > index ? "above" : undefined));
    let at = 0;
    for (const cell of elementsIn(row)) {
      while (places[at] !== undefined) at += 1;
      places[at] = cell;
      const end = Math.min(COLUMNS_MAX, at + Number(cell.attributes["colspan"] ?? 1));
      for (let column = at; column < end; column += 1) {
        places[column] ??= "left";
        freeFrom[column] = index + Number(cell.attributes["rowspan"] ?? 1);
      }
    }
    return places;
  });
}

/** Narrows the widest columns first, but none below its longest word. Undefined if the table cannot fit. */
function widthsOf(rows: readonly (readonly (readonly string[])[])[], columns: number): readonly number[] | undefined {
  const needs: { least: number; most: number }[] = [];
  for (const row of rows)
    for (const [column, cell] of row.entries()) {
      const need = (needs[column] ??= { least: 1, most: 1 });
      for (const line of cell) {
        need.most = Math.max(need.most, widthOf(line));
        for (const word of line.split(" ")) need.least = Math.max(need.least, widthOf(word));
      }
    }
  const room = columns - BORDER.length * (needs.length - 1);
  for (let cap = room; cap > 0; cap -= 1) {
    const widths = needs.map(({ least, most }) => Math.max(least, Math.min(most, cap)));
    if (widths.reduce((sum, width) => sum + width, 0) <= room) return widths;
  }
  return undefined;
}
