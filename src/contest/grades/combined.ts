/** Adds up several contests. Contestants are matched by name, because their keys can differ between contests. */
import { nameKey } from "../../model/index.ts";
import type { BoardRow } from "../board.ts";
import { compareNames, type ContestResults, pointsFrom, type Sheet } from "./sheet.ts";
import { teamColumns } from "../export/index.ts";

/** A solved problem is worth this much if other contests give points. */
const SOLVED_MICROS = 100_000_000;

interface Result {
  /** Problems solved if no contest gives points, and otherwise millionths of a point. */
  readonly score: number;
  readonly penalty: number;
}

/** With `best`, only each contestant's best contests count. Details come from a team's last contest. */
export function combinedSheet(contests: readonly Pick<ContestResults, "name" | "board">[], best?: number): Sheet {
  const hasPoints = contests.some(({ board }) => board.rules === "ioi");
  const resultOf = (row: BoardRow, rules: "icpc" | "ioi"): Result =>
    hasPoints
      ? { score: rules === "ioi" ? row.pointsMicros : row.solved * SOLVED_MICROS, penalty: 0 }
      : { score: row.solved, penalty: row.penaltyMinutes };
  const people = new Map<string, { readonly latest: BoardRow; readonly results: Map<number, Result> }>();
  for (const [index, { board }] of contests.entries())
    for (const row of board.rows) {
      const key = nameKey(row.displayName);
      const results = people.get(key)?.results ?? new Map<number, Result>();
      people.set(key, { latest: row, results: results.set(index, resultOf(row, board.rules)) });
    }
  const totals = [...people.values()]
    .map(({ latest, results }) => ({
      name: latest.displayName,
      latest,
      results,
      ...sumOf([...results.values()].toSorted(byRank).slice(0, best)),
    }))
    .toSorted((a, b) => byRank(a, b) || compareNames(a.name, b.name));
  const shown = (result: Result | undefined): number | "" =>
    result === undefined ? "" : hasPoints ? pointsFrom(result.score) : result.score;
  let rank = 0;
  let officials = 0;
  let previous: Result | undefined;
  const details = teamColumns(totals.map(({ latest }) => latest));
  const rows = totals.map((total) => {
    const { latest } = total;
    if (!latest.unofficial) {
      officials += 1;
      if (previous === undefined || byRank(previous, total) !== 0) rank = officials;
      previous = total;
    }
    const each = contests.map((_, index) => shown(total.results.get(index)));
    return [
      latest.unofficial ? "" : rank,
      total.name,
      ...details.map((column) => column.of(latest)),
      ...each,
      shown(total),
      ...(hasPoints ? [] : [total.penalty]),
    ];
  });
  const names = contests.map(({ name }) => name);
  return [
    [
      "Rank",
      "Name",
      ...details.map(({ heading }) => heading.charAt(0).toUpperCase() + heading.slice(1)),
      ...names,
      ...(hasPoints ? ["Total"] : ["Solved", "Penalty"]),
    ],
    ...rows,
  ];
}

function byRank(a: Result, b: Result): number {
  return b.score - a.score || a.penalty - b.penalty;
}

function sumOf(results: readonly Result[]): Result {
  return {
    score: results.reduce((sum, { score }) => sum + score, 0),
    penalty: results.reduce((sum, { penalty }) => sum + penalty, 0),
  };
}
