/** Adds up the standings of several contests. */
import { nameKey } from "../../../../protocol/model/index.ts";
import { type Clues, matchPeople, plainNameOf } from "../roster/index.ts";
import type { BoardRow } from "../../../../protocol/contest/index.ts";
import { compareNames, type ContestResults, MICROS, pointsFrom, type Sheet } from "./sheet.ts";
import { teamColumns } from "../../../../protocol/contest/export/index.ts";

/** A solved problem is worth this much if other contests give points. */
export const SOLVED_POINTS = 100;

interface Result {
  /** Problems solved if no contest gives points, and otherwise millionths of a point. */
  readonly score: number;
  readonly penalty: number;
}

export interface CombinedContest extends Pick<ContestResults, "name" | "board"> {
  /** What is known about a contestant beyond the scoreboard. */
  readonly cluesOf?: (row: BoardRow) => Pick<Clues, "keys" | "listed">;
}

interface Contestant extends Clues {
  readonly latest: BoardRow;
  /** By the index of the contest. */
  readonly rows: ReadonlyMap<number, BoardRow>;
}

function isSamePlace({ latest: one }: Contestant, { latest: other }: Contestant): boolean {
  return agree(one.category, other.category) && agree(one.organization, other.organization);
}

/** Finds each contestant in all contests. `guesses` has a sentence for each decision that rests on a name. */
export function contestantsIn(contests: readonly CombinedContest[]): {
  readonly people: readonly Contestant[];
  readonly guesses: readonly string[];
} {
  const people = new Set<Contestant>();
  const byName = new Map<string, string[]>();
  for (const [index, { name: contest, board, cluesOf }] of contests.entries()) {
    const present = board.rows.map((latest): Contestant => {
      const { keys = [], listed } = cluesOf?.(latest) ?? {};
      return {
        name: latest.displayName,
        keys: [latest.team, ...keys],
        listed,
        latest,
        rows: new Map([[index, latest]]),
      };
    });
    const matches = matchPeople([...people], present, isSamePlace);
    for (const [at, each] of present.entries()) {
      const { known = each, by } = matches[at] ?? {};
      if (by === "name" || by === "order") byName.set(each.name, [...(byName.get(each.name) ?? []), contest]);
      people.delete(known);
      people.add({
        ...each,
        keys: [...new Set([...known.keys, ...each.keys])],
        listed: each.listed ?? known.listed,
        rows: new Map([...known.rows, ...each.rows]),
      });
    }
  }
  const namesakes = [...Map.groupBy(people, ({ name }) => plainNameOf(name)).values()].filter(
    ({ length }) => length > 1,
  );
  const guesses = [
    ...Array.from(byName, ([name, where]) => `${name} was matched by name alone in ${where.join(", ")}`),
    ...namesakes.map((same) => `${same.length} contestants called ${same[0]?.name} are counted as different people`),
  ];
  return { people: [...people], guesses };
}

/** With `best`, only each contestant's best contests count. Details come from a team's last contest. */
export function combinedSheet(contests: readonly CombinedContest[], best?: number): Sheet {
  const hasPoints = contests.some(({ board }) => board.rules === "ioi");
  const resultOf = (row: BoardRow, rules: string | undefined): Result =>
    hasPoints
      ? { score: rules === "ioi" ? row.pointsMicros : row.solved * SOLVED_POINTS * MICROS, penalty: 0 }
      : { score: row.solved, penalty: row.penaltyMinutes };
  const people = contestantsIn(contests).people.map(({ latest, rows }) => ({
    latest,
    results: new Map(Array.from(rows, ([index, row]) => [index, resultOf(row, contests[index]?.board.rules)])),
  }));
  const totals = people
    .map(({ latest, results }) => ({
      name: latest.displayName,
      latest,
      results,
      unofficial: latest.unofficial === true,
      ...sumOf([...results.values()].toSorted(byRank).slice(0, best)),
    }))
    .toSorted((a, b) => byRank(a, b) || compareNames(a.name, b.name));
  const shown = (result: Result | undefined): number | "" =>
    result === undefined ? "" : hasPoints ? pointsFrom(result.score) : result.score;
  const ranks = ranksOf(totals);
  const details = teamColumns(totals.map(({ latest }) => latest));
  const rows = totals.map((total, place) => {
    const { latest } = total;
    const each = contests.map((_, index) => shown(total.results.get(index)));
    return [
      ranks[place] ?? "",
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

/** Ties share a rank, and unofficial contestants have none. */
export function ranksOf(sorted: readonly (Result & { readonly unofficial: boolean })[]): readonly (number | null)[] {
  let [rank, officials] = [0, 0];
  let previous: Result | undefined;
  return sorted.map((each) => {
    if (each.unofficial) return null;
    officials += 1;
    if (previous === undefined || byRank(previous, each) !== 0) rank = officials;
    previous = each;
    return rank;
  });
}

export function byRank(a: Result, b: Result): number {
  return b.score - a.score || a.penalty - b.penalty;
}

function sumOf(results: readonly Result[]): Result {
  return {
    score: results.reduce((sum, { score }) => sum + score, 0),
    penalty: results.reduce((sum, { penalty }) => sum + penalty, 0),
  };
}

function agree(a = "", b = ""): boolean {
  return a === "" || b === "" || nameKey(a) === nameKey(b);
}
