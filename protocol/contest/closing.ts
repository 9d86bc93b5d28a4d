/** What the closing page says about a contest: a few totals, and the winners. */
import type { BoardRow } from "./board.ts";
import { divisionStarts } from "./divisions.ts";
import { rankedRow, type Ranking } from "./ranking.ts";
import type { Standings } from "./standings.ts";

/** In an easy contest, thousands can share the first place. */
export const WINNERS_MAX = 400;

export interface Closing {
  readonly teams: number;
  readonly submissions: number;
  readonly solved: number;
  readonly isFrozen: boolean;
  /** Each division's first place, without the cells. Empty during the freeze. */
  readonly winners: readonly BoardRow[];
  /** How many more share a first place. */
  readonly unlistedWinners: number;
}

export function closingOf(ranking: Ranking, { submissions }: Pick<Standings, "submissions">): Closing {
  const { head, rows, solvedBy } = ranking;
  const starts = divisionStarts(rows).map(({ place }) => place);
  const byDivision = head.frozen
    ? []
    : (starts.length > 0 ? starts : [0]).map((from, index) => winnersAmong(ranking, from, starts[index + 1]));
  const share = Math.ceil(WINNERS_MAX / byDivision.length);
  const winners = byDivision.flatMap((first) => first.slice(0, share)).map((row) => ({ ...row, cells: [] }));
  return {
    teams: rows.length,
    submissions: rows.reduce((sum, { team }) => sum + (submissions.get(team)?.length ?? 0), 0),
    solved: solvedBy.reduce((sum, count) => sum + count, 0),
    isFrozen: head.frozen,
    winners,
    unlistedWinners: byDivision.flat().length - winners.length,
  };
}

function winnersAmong(ranking: Ranking, from: number, to: number | undefined): readonly BoardRow[] {
  const winners: BoardRow[] = [];
  for (const unranked of ranking.rows.slice(from, to)) {
    const row = rankedRow(ranking, unranked);
    if (row.rank > 1 || row.solved + row.pointsMicros === 0) break;
    if (row.rank === 1) winners.push(row);
  }
  return winners;
}
