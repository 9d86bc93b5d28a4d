/**
 * `scoreboard.tsv` as the ICPC's tools read it (CLICS "Contest Control System requirements", "scoreboard.tsv"): a head line, and
 * for each team institution, id, rank, problems solved, penalty, and for each problem the tries and the minute of the accepted one or −1.
 */
import { formatExactPoints } from "../../model/format.ts";
import { plainText } from "./csv.ts";
import { type ExportedStandings, triesOf } from "./model.ts";

/** Under IOI rules the fourth column holds points and the fifth is 0. TSV knows no escapes: tabs and line ends in names become spaces. Spreadsheets open it, too. */
export function standingsTsv({ board }: ExportedStandings): string {
  const lines = board.rows.map((row) => {
    const score = board.rules === "icpc" ? String(row.solved) : formatExactPoints(row.pointsMicros);
    const cells = row.cells.flatMap((cell) => [triesOf(cell), cell.solved ? (cell.minutes ?? 0) : -1]);
    return [plainText(row.displayName), row.team, row.rank, score, row.penaltyMinutes, ...cells].join("\t");
  });
  return ["scoreboard\t1", ...lines, ""].join("\n");
}
