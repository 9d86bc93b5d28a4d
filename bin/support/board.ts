/** The scoreboard as text. On a narrow terminal, the least important details are dropped first. */
import { formatMeasured, formatPoints } from "../../protocol/model/format.ts";
import { groupedBy } from "../../protocol/model/grouping.ts";
import {
  type Board,
  type BoardCell,
  type BoardRow,
  rankText,
  formatAdjustment,
  formatPenalty,
} from "../../protocol/contest/index.ts";
import { columns, fitted, printable, styled, table, widthOf } from "./output.ts";

/** Levels of detail in a cell: `+2 143` (two wrong attempts, solved in minute 143), `+2`, or `+`. */
const DETAILS = ["minutes", "tries", "marks"] as const;
type Detail = (typeof DETAILS)[number];

/** Names are truncated to this width before cells lose detail, and further only as a last resort. */
const NAME_COLUMNS_MIN = 14;
const NAME_COLUMNS_LAST = 6;

export function boardText(board: Board, width: number = columns()): string {
  const frozen = board.frozen ? `\n${styled("cyan", "the scoreboard is frozen")}` : "";
  const divisions = [...groupedBy(board.rows, ({ division }) => division)];
  const tables = divisions.map(([division, rows]) => {
    const heading = division === undefined ? [] : [styled("bold", fitted(printable(division), width))];
    const adjusted = rows.flatMap(({ displayName, adjustment }) =>
      adjustment
        ? [printable(`${displayName}: ${formatAdjustment(adjustment)} by the jury (${adjustment.reason})`)]
        : [],
    );
    return [...heading, fittedTable({ ...board, rows }, width), ...adjusted.map((line) => fitted(line, width))].join(
      "\n",
    );
  });
  return (tables.length === 0 ? fittedTable(board, width) : tables.join("\n\n")) + frozen;
}

function fittedTable(board: Board, width: number): string {
  for (const detail of DETAILS) {
    for (const gap of detail === "marks" ? [2, 1, 0] : [2, 1]) {
      const namesMax = width - widthOfOthers(board, detail, gap);
      if (namesMax >= NAME_COLUMNS_MIN || (gap === 0 && namesMax >= NAME_COLUMNS_LAST))
        return tableOf(board, detail, gap, namesMax);
    }
  }
  // With more problems than columns, only the standings are shown. The page and --json have the rest.
  const hidden = { ...board, problems: [], rows: board.rows.map((row) => ({ ...row, cells: [] })) };
  const rest = `${board.problems.length} problems do not fit; widen the terminal`;
  return `${tableOf(hidden, "marks", 1, Math.max(NAME_COLUMNS_LAST, width - 14))}\n${fitted(rest, width)}`;
}

/** The width of all columns except the names, including the gaps. */
function widthOfOthers(board: Board, detail: Detail, gap: number): number {
  const rows = cellsOf(board, detail).map(([rank, _name, ...others]) => [rank ?? "", ...others]);
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => widthOf(row[column] ?? ""))));
  const ends = 1 + headingsOf(board).length;
  // Problem columns are closer together than the columns before them.
  return widths.reduce((sum, each) => sum + each, 0) + 2 * ends + gap * Math.max(0, widths.length - ends);
}

function tableOf(board: Board, detail: Detail, gap: number, namesMax: number): string {
  const ends = 2 + headingsOf(board).length;
  const rows = cellsOf(board, detail).map(([rank = "", name = "", ...others]) => [
    rank,
    fitted(name, namesMax),
    ...others,
  ]);
  const right = [0, ...headingsOf(board).map((_, index) => 2 + index)];
  return table(rows, right, (column) => (column < ends ? 2 : gap));
}

function cellsOf(board: Board, detail: Detail): readonly (readonly string[])[] {
  const header = ["#", "team", ...headingsOf(board), ...board.problems.map(({ label }) => printable(label))];
  const rows = board.rows.map((row) => [
    rankText(row),
    row.isGhost ? styled("dim", printable(`~ ${row.displayName}`)) : printable(row.displayName),
    ...totalsOf(row, board),
    ...(board.measure === undefined
      ? []
      : [row.measured === undefined ? "" : formatMeasured(row.measured, board.measure.of)]),
    ...row.cells.map((cell) => cellText(cell, board.rules, detail)),
  ]);
  return [header.map((text) => styled("bold", text)), ...rows];
}

function headingsOf({ rules, measure }: Board): readonly string[] {
  const measured = measure === undefined ? [] : [measure.of === "time" ? "run time" : "memory"];
  return [...(rules === "icpc" ? ["=", "time"] : ["points"]), ...measured];
}

function totalsOf(row: BoardRow, { rules, scorePrecision }: Board): readonly string[] {
  return rules === "icpc"
    ? [`${row.solved}`, formatPenalty(row)]
    : [formatPoints(row.pointsMicros, undefined, scorePrecision)];
}

function cellText(cell: BoardCell, rules: Board["rules"], detail: Detail): string {
  const many = (count: number): string => (detail === "marks" || count === 0 ? "" : `${count}`);
  const pending = cell.pending > 0 ? styled("yellow", `?${many(cell.pending)}`) : "";
  // A one-character column has room only for the newest state.
  if (detail === "marks" && pending !== "") return pending;
  if (rules === "ioi") {
    if (cell.attempts === 0) return pending || ".";
    return (
      (detail === "minutes" ? formatPoints(cell.pointsMicros) : `${Math.floor(cell.pointsMicros / 1e6)}`) + pending
    );
  }
  if (cell.solved) {
    const minutes = detail === "minutes" ? ` ${cell.minutes ?? ""}` : "";
    return (
      styled(cell.first ? ["green", "bold"] : "green", `+${many(cell.attempts - 1)}${minutes}`.trimEnd()) + pending
    );
  }
  return (cell.attempts > 0 ? styled("red", `-${many(cell.attempts)}`) : "") + pending || ".";
}
