/** The scoreboard endpoint. */
import {
  type BoardCell,
  type BoardRow,
  boardOf,
  boardOfDivision,
  elapsedMs,
  rankedTogether,
} from "../../protocol/contest/index.ts";
import { stateOf } from "./course.ts";
import { durationOf, idOf, minutesOf, pointsOf, teamIdOf, timeOf } from "./values.ts";
import { type ApiObject, type ContestView, showsProblems } from "./view.ts";

/** The main scoreboard or, with the ids of a group's `members`, those teams ranked among themselves. */
export function scoreboardOf(view: ContestView, members?: ReadonlySet<unknown>): ApiObject {
  const { ledger, at } = view;
  const board = boardOf(ledger.standings, view.hiddenFrom);
  const rows =
    members === undefined
      ? boardOfDivision(board, view.division).rows
      : rankedTogether(
          board,
          board.rows.filter(({ team }) => members.has(teamIdOf(team))),
        );
  return {
    time: timeOf(at),
    contest_time: durationOf(elapsedMs(ledger.administration.timeline, at)),
    state: stateOf(view),
    rows: rows
      .filter(({ unofficial }) => !unofficial)
      .map((row) => ({
        rank: row.rank,
        team_id: teamIdOf(row.team),
        score: scoreOf(view, row),
        problems: showsProblems(view) ? row.cells.map((cell) => problemOf(view, cell)) : [],
      })),
  };
}

function isIcpc({ ledger }: ContestView): boolean {
  return ledger.basis.manifest.rules.type === "icpc";
}

function scoreOf(view: ContestView, row: BoardRow): ApiObject {
  const { version } = view;
  const last = row.cells.reduce<number | null>((latest, { minutes }) => {
    return minutes === null ? latest : Math.max(latest ?? 0, minutes);
  }, null);
  // 2026-01 requires the last improvement's time in every row, 2023-06 only if there is one.
  const time = last !== null ? { time: minutesOf(version, last) } : version === "2023-06" ? {} : { time: null };
  return isIcpc(view)
    ? { num_solved: row.solved, total_time: penaltyOf(view, row), ...time }
    : { score: pointsOf(row.pointsMicros), ...time };
}

/** 2023-06 has only whole minutes. */
function penaltyOf({ version }: ContestView, { penaltyMinutes, penaltySeconds }: BoardRow): number | string {
  if (penaltySeconds === undefined || version === "2023-06") return minutesOf(version, penaltyMinutes);
  return durationOf(penaltySeconds * 1000);
}

function problemOf(view: ContestView, cell: BoardCell): ApiObject {
  const scored = isIcpc(view) ? cell.solved : cell.pointsMicros > 0;
  return {
    problem_id: idOf(cell.problem),
    num_judged: cell.attempts,
    num_pending: cell.pending,
    ...(isIcpc(view) ? { solved: cell.solved } : { score: pointsOf(cell.pointsMicros) }),
    ...(scored ? { time: minutesOf(view.version, cell.minutes ?? 0) } : {}),
  };
}
