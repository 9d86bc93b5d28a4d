/**
 * What the closing page says about a contest: a few totals, and the winners.
 *
 * A `ranking` has the scoreboard's rows, sorted by *division*: a group of teams with its own ranks.
 */
import type { BoardRow } from "./board.ts";
import { divisionStarts } from "./divisions.ts";
import { rankedRow, type Ranking } from "./ranking.ts";
import type { Standings } from "./standings.ts";

/** About this many winners are listed at most. In an easy contest, thousands can share the first place. */
export const WINNERS_MAX = 400;

export interface Closing {
  readonly teams: number;
  readonly submissions: number;
  /** The problems solved, summed over all teams. */
  readonly solved: number;
  readonly isFrozen: boolean;
  /** The rows in each division's first place, without their cells for the problems. Empty during the freeze. */
  readonly winners: readonly BoardRow[];
  /** How many more share a first place. */
  readonly unlistedWinners: number;
}

export function closingOf(ranking: Ranking, { submissions }: Pick<Standings, "submissions">): Closing {
  const { head, rows, solvedBy } = ranking;

  // The index of each division's first row. A scoreboard without divisions counts as one that starts at 0.
  const starts = divisionStarts(rows).map(({ place }) => place);
  const byDivision = head.frozen
    ? []
    : (starts.length > 0 ? starts : [0]).map((from, index) => winnersAmong(ranking, from, starts[index + 1]));

  // Each division gets an equal share of the list.
  const share = Math.ceil(WINNERS_MAX / byDivision.length);
  const winners = byDivision
    .flatMap((divisionWinners) => divisionWinners.slice(0, share))
    .map((row) => ({ ...row, cells: [] }));
  return {
    teams: rows.length,
    submissions: rows.reduce((sum, { team }) => sum + (submissions.get(team)?.length ?? 0), 0),
    solved: solvedBy.reduce((sum, count) => sum + count, 0),
    isFrozen: head.frozen,
    winners,
    unlistedWinners: byDivision.flat().length - winners.length,
  };
}

/** The winners among the rows of one division, from index `from` up to `to`. */
function winnersAmong(ranking: Ranking, from: number, to: number | undefined): readonly BoardRow[] {
  const winners: BoardRow[] = [];
  for (const unranked of ranking.rows.slice(from, to)) {
    const row = rankedRow(ranking, unranked);
    // A team without any result does not win. Unofficial teams have rank 0, and are passed over.
    if (row.rank > 1 || row.solved + row.pointsMicros === 0) break;
    if (row.rank === 1) winners.push(row);
  }
  return winners;
}
