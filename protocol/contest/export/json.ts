/** Standings as JSON, with the names of the CLICS Contest API's scoreboard where they mean the same. */
import { type ExportedStandings, measuredField, oneLine } from "./model.ts";
import type { BoardRow } from "../board.ts";
import { teamDetailsOf } from "../team-details.ts";

export function standingsJson({ contestName, board, confirmations, majority, notes }: ExportedStandings): string {
  const rows = board.rows.map((row) => ({
    rank: row.unofficial ? null : row.rank,
    team_id: row.team,
    team_name: oneLine(row.displayName),
    ...teamDetailsOf(row),
    score:
      board.rules === "icpc"
        ? { num_solved: row.solved, total_time: row.penaltyMinutes }
        : { score: row.pointsMicros / 1_000_000 },
    ...officialFigures(row),
    ...measuredField(board, row),
    problems: row.cells.map((cell) => ({
      problem_id: cell.problem,
      num_judged: cell.attempts,
      num_pending: cell.pending,
      solved: cell.solved,
      ...(cell.minutes === null ? {} : { time: cell.minutes }),
      ...measuredField(board, cell),
      ...(cell.first ? { first_to_solve: true } : {}),
      ...(board.rules === "icpc" ? {} : { score: cell.pointsMicros / 1_000_000 }),
    })),
  }));
  const whole = {
    contest: oneLine(contestName),
    scoreboard_type: board.rules === "icpc" ? "pass-fail" : "score",
    frozen: board.frozen,
    left_open: notes?.leftOpen,
    confirmations,
    majority,
    problems: board.problems.map(({ id, label, name }) => ({ id, label, name: oneLine(name) })),
    rows,
  };
  return `${JSON.stringify(whole, null, 2)}\n`;
}

interface OfficialFigures {
  readonly penalty_seconds?: number;
  readonly adjustment?: { readonly points: number; readonly penalty_time: number; readonly reason: string };
}

/** What explains a rank beyond the usual totals. */
export function officialFigures(row: Pick<BoardRow, "penaltySeconds" | "adjustment">): OfficialFigures {
  return {
    ...(row.penaltySeconds !== undefined && { penalty_seconds: row.penaltySeconds }),
    ...(row.adjustment && {
      adjustment: {
        points: row.adjustment.pointsMicros / 1_000_000,
        penalty_time: row.adjustment.penaltyMinutes,
        reason: oneLine(row.adjustment.reason),
      },
    }),
  };
}
