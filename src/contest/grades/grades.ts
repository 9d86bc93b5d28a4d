/** A row for each contestant, as a grade book has them: in the order of the class list, or else alphabetically. */
import type { NodeId } from "../../model/index.ts";
import type { BoardRow } from "../board.ts";
import { teamColumns } from "../export/index.ts";
import { compareNames, type ContestResults, type ListedTeam, pointsFrom, type Sheet } from "./sheet.ts";
import { hasMaximum } from "../cell.ts";

interface Graded {
  readonly name: string;
  readonly listed: ListedTeam | undefined;
  readonly details: readonly string[];
  readonly results: Sheet[number];
}

const position = ({ listed }: Graded): number => listed?.position ?? Number.MAX_SAFE_INTEGER;

export function gradeSheet({ rules, board, submissions, disqualified, classList }: ContestResults): Sheet {
  const hasPoints = board.rules === "ioi";
  const submitted = new Map<NodeId, number>();
  for (const { submitter } of submissions) submitted.set(submitter, (submitted.get(submitter) ?? 0) + 1);
  const isBounded = rules.problems.every(hasMaximum);
  const fullMicros = isBounded ? rules.problems.reduce((sum, { pointsMicros }) => sum + pointsMicros, 0) : 0;
  const percentOf = (row: BoardRow): number | "" => {
    const [got, full] = hasPoints ? [row.pointsMicros, fullMicros] : [row.solved, board.problems.length];
    return full === 0 ? "" : Math.round((1000 * got) / full) / 10;
  };
  const details = teamColumns(board.rows);
  const resultHeadings = [
    ...board.problems.map(({ label, name }) => `${label}. ${name}`),
    hasPoints ? "Total" : "Solved",
    "Percent",
    "Submissions",
    "Note",
  ];
  const ranked = board.rows.map((row): Graded => {
    const count = submitted.get(row.team) ?? 0;
    const pending = row.cells.reduce((sum, cell) => sum + cell.pending, 0);
    const results = [
      ...row.cells.map((cell) => (hasPoints ? pointsFrom(cell.pointsMicros) : Number(cell.solved))),
      hasPoints ? pointsFrom(row.pointsMicros) : row.solved,
      percentOf(row),
      count,
      count === 0 ? "No submissions" : pending > 0 ? `${pending} not judged yet` : "",
    ];
    const name = row.displayName;
    return { name, listed: classList?.get(name), details: details.map((column) => column.of(row)), results };
  });
  const removed = disqualified.map((name): Graded => {
    const results = [...resultHeadings.slice(1).map(() => ""), "Disqualified"];
    return { name, listed: classList?.get(name), details: details.map(() => ""), results };
  });
  const all = [...ranked, ...removed].toSorted((a, b) => position(a) - position(b) || compareNames(a.name, b.name));
  if (all.some(hasCells)) return withListColumns(all, resultHeadings);
  return [
    ["Name", ...details.map(({ heading }) => heading.charAt(0).toUpperCase() + heading.slice(1)), ...resultHeadings],
    ...all.map(({ name, details: cells, results }) => [name, ...cells, ...results]),
  ];
}

function hasCells({ listed }: Graded): boolean {
  return listed !== undefined && listed.rows.length > 0;
}

/** Each row of the list comes back with its results, so every member of a team gets the team's. */
function withListColumns(all: readonly Graded[], resultHeadings: readonly string[]): Sheet {
  const columns = new Map<string, string>();
  const rows = all.flatMap(({ name, listed, results }) => {
    const seen: string[] = [];
    return (listed?.rows.length ? listed.rows : [[]]).map((row) => {
      seen.length = 0;
      const cells = new Map<string, string>();
      for (const [index, cell] of row.entries()) {
        // Lists of several classes share the columns that have the same heading, and a heading may be repeated.
        const heading = listed?.headings[index] ?? "";
        const key = `${seen.filter((each) => each === heading).length} ${heading}`;
        seen.push(heading);
        columns.set(key, heading);
        cells.set(key, cell);
      }
      return { name, cells, results };
    });
  });
  // Those who joined without being on the list have only their name.
  const named = all.every(hasCells) ? [] : ["Name in the contest"];
  return [
    [...columns.values(), ...named, ...resultHeadings],
    ...rows.map(({ name, cells, results }) => [
      ...[...columns.keys()].map((key) => cells.get(key) ?? ""),
      ...named.map(() => name),
      ...results,
    ]),
  ];
}
