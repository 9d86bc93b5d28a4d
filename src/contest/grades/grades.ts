/** A row for each contestant in alphabetical order, as a gradebook has them. */
import type { NodeId } from "../../model/index.ts";
import type { BoardRow } from "../board.ts";
import { teamColumns } from "../export/index.ts";
import { compareNames, type ContestResults, pointsFrom, type Sheet } from "./sheet.ts";

export function gradeSheet({ rules, board, submissions, disqualified }: ContestResults): Sheet {
  const hasPoints = board.rules === "ioi";
  const submitted = new Map<NodeId, number>();
  for (const { submitter } of submissions) submitted.set(submitter, (submitted.get(submitter) ?? 0) + 1);
  const isBounded = rules.problems.every(({ fullScoreMicros }) => fullScoreMicros !== null);
  const fullMicros = isBounded ? rules.problems.reduce((sum, { pointsMicros }) => sum + pointsMicros, 0) : 0;
  const percentOf = (row: BoardRow): number | "" => {
    const [got, full] = hasPoints ? [row.pointsMicros, fullMicros] : [row.solved, board.problems.length];
    return full === 0 ? "" : Math.round((1000 * got) / full) / 10;
  };
  const details = teamColumns(board.rows);
  const head = [
    "Name",
    ...details.map(({ heading }) => heading.charAt(0).toUpperCase() + heading.slice(1)),
    ...board.problems.map(({ label, name }) => `${label}. ${name}`),
    hasPoints ? "Total" : "Solved",
    "Percent",
    "Submissions",
    "Note",
  ];
  const graded = board.rows.map((row) => {
    const count = submitted.get(row.team) ?? 0;
    const pending = row.cells.reduce((sum, cell) => sum + cell.pending, 0);
    return [
      row.displayName,
      ...details.map((column) => column.of(row)),
      ...row.cells.map((cell) => (hasPoints ? pointsFrom(cell.pointsMicros) : Number(cell.solved))),
      hasPoints ? pointsFrom(row.pointsMicros) : row.solved,
      percentOf(row),
      count,
      count === 0 ? "No submissions" : pending > 0 ? `${pending} not judged yet` : "",
    ];
  });
  const blanks = head.slice(2).map(() => "");
  const rows = [...graded, ...disqualified.map((name) => [name, ...blanks, "Disqualified"])];
  return [head, ...rows.toSorted(([a], [b]) => compareNames(String(a), String(b)))];
}
