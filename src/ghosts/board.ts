/** Scores the ghosts by the round's own rules, and ranks them together with its teams. */
import {
  type Board,
  boardOf,
  type BoardRow,
  newStandings,
  rankedTogether,
  record,
  type ScoringRules,
  withoutOwnTimes,
} from "../../protocol/contest/index.ts";
import type { Hash, Instant, NodeId } from "../../protocol/model/index.ts";
import type { Ghosts } from "./ghosts.ts";

/** No key has a hyphen. */
const ID_PREFIX = "ghost-";

export function ghostIdOf(index: number): NodeId {
  return `${ID_PREFIX}${index}` as NodeId;
}

export function ghostBoardOf({ problems, teams, tries }: Ghosts, rules: ScoringRules): Board {
  const standings = newStandings(
    { ...withoutOwnTimes(rules), startsAt: 0 as Instant, pauses: [] },
    teams.map(({ name, isOfficial }, index) => ({
      id: ghostIdOf(index),
      displayName: name,
      ...(!isOfficial && { unofficial: true }),
    })),
  );
  for (const [index, [team, column, ms, result]] of tries.entries()) {
    const problem = problems[column];
    if (problem == null) continue;
    const made = { id: `${index}` as Hash, submitter: ghostIdOf(team), problem, at: ms as Instant, index };
    record(standings, result === "?" ? made : { ...made, verdict: result });
  }
  return boardOf(standings, null);
}

const asGhost = (row: BoardRow): BoardRow => ({
  ...row,
  isGhost: true,
  cells: row.cells.map((cell) => (cell.first ? { ...cell, first: false } : cell)),
});

/** One ranking without divisions. A first solve stays the round's own, because it can win an award. */
export function withGhosts(board: Board, ghosts: Board): Board {
  const rows = rankedTogether(board, [...board.rows, ...ghosts.rows]);
  return { ...board, rows: rows.map((row) => (row.team.startsWith(ID_PREFIX) ? asGhost(row) : row)) };
}
