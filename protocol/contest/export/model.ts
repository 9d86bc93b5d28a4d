/** The input of the exports, and figures that several of them show. */
import type { Medals } from "../awards.ts";
import type { Board, BoardCell, BoardRow } from "../board.ts";
import type { ConfirmationCounts } from "../../model/confirmation-counts.ts";
import { EXACT_COST_PER_MS } from "../../model/format.ts";
import type { MajorityCounts } from "../../model/majority-counts.ts";
import type { ResultsAge } from "../../model/results-age.ts";
import type { ResultNotes } from "../result-notes.ts";

export interface ExportedStandings {
  readonly contestName: string;
  readonly board: Board;
  /** Only the ICPC's results file has medals. */
  readonly medals?: Medals | null;
  /** Left out of a frozen scoreboard. */
  readonly confirmations?: ConfirmationCounts | undefined;
  readonly majority?: MajorityCounts | undefined;
  /** Only the page shows these two in full, because the other formats are read by programs. */
  readonly age?: ResultsAge | undefined;
  readonly notes?: ResultNotes | null | undefined;
}

/** Why these are not the whole results, for the formats that have room for only one remark. */
export function caveatOf({ board, notes }: ExportedStandings): string | undefined {
  const caveats = [
    ...(board.frozen ? ["frozen: the latest results are not shown"] : []),
    ...(notes?.leftOpen === undefined ? [] : [oneLine(`finalized while this was still open: ${notes.leftOpen}`)]),
  ];
  return caveats.length === 0 ? undefined : caveats.join("; ");
}

/** The first line of an ICPC file. Its readers take the first two fields. */
export function tsvHead(name: string, standings: ExportedStandings): string {
  return [name, 1, caveatOf(standings) ?? []].flat().join("\t");
}

/** The number of counted and pending submissions in a cell. */
export function triesOf(cell: BoardCell): number {
  return cell.attempts + cell.pending;
}

/** Minutes of the last problem that scored; null if none did. */
export function lastScoreMinutes(row: BoardRow): number | null {
  const minutes = row.cells.flatMap((cell) => (cell.minutes === null ? [] : [cell.minutes]));
  return minutes.length === 0 ? null : Math.max(...minutes);
}

/** One line, without control and direction characters: names come from contestants. */
export function oneLine(text: string): string {
  return text
    .toWellFormed()
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069\u200e\u200f]+/gu, " ")
    .trim();
}

/** For exports: the exact time in milliseconds or the memory in bytes, under its name. Empty if neither counts. */
export function measuredField(
  { measure }: Pick<Board, "measure">,
  { measured }: Pick<BoardRow, "measured">,
): { readonly run_time_ms?: number; readonly memory_bytes?: number } {
  if (measure === undefined || measured === undefined) return {};
  return measure.of === "time" ? { run_time_ms: measured / EXACT_COST_PER_MS } : { memory_bytes: measured };
}
