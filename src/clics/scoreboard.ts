/** The scoreboard, and the awards that follow from it. */
import {
  awardsOf as honoursOf,
  type Board,
  type BoardCell,
  type BoardRow,
  boardOf,
  elapsedMs,
} from "../../protocol/contest/index.ts";
import { stateOf } from "./course.ts";
import { durationOf, idOf, minutesOf, pointsOf, teamIdOf, timeOf } from "./values.ts";
import { type ApiObject, type ContestView, showsProblems } from "./view.ts";

export function scoreboardOf(view: ContestView): ApiObject {
  const { ledger, at } = view;
  return {
    time: timeOf(at),
    contest_time: durationOf(elapsedMs(ledger.administration.timeline, at)),
    state: stateOf(view),
    rows: boardOf(ledger.standings, view.hiddenFrom)
      .rows.filter(({ unofficial }) => !unofficial)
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
    ? { num_solved: row.solved, total_time: minutesOf(version, row.penaltyMinutes), ...time }
    : { score: pointsOf(row.pointsMicros), ...time };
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

/** The awards if the contest ended now, by the scoreboard that the role sees. */
export function awardsOf(view: ContestView): readonly ApiObject[] {
  const board = boardOf(view.ledger.standings, view.hiddenFrom);
  const { rows } = board;
  const problems = showsProblems(view) ? board.problems : [];
  const leaders = rows.filter(({ rank, solved, pointsMicros }) => rank === 1 && solved + pointsMicros > 0);
  return [
    { id: "winner", citation: "Contest winner", team_ids: leaders.map(({ team }) => teamIdOf(team)) },
    ...problems.map(({ id, label }, index) => ({
      id: idOf(`first-to-solve-${id}`),
      citation: `First to solve problem ${label}`,
      team_ids: rows.filter(({ cells }) => cells[index]?.first === true).map(({ team }) => teamIdOf(team)),
    })),
    ...medalsOf(view, board),
  ];
}

function medalsOf({ knowledge }: ContestView, board: Board): readonly ApiObject[] {
  const { medals = null } = knowledge?.appearance ?? {};
  if (medals === null) return [];
  const awards = [...honoursOf(board, medals, false)];
  return (["gold", "silver", "bronze"] as const)
    .filter((medal) => medals[medal] > 0)
    .map((medal) => ({
      id: `${medal}-medal`,
      citation: `${medal.charAt(0).toUpperCase()}${medal.slice(1)} medal winner`,
      team_ids: awards.flatMap(([team, all]) =>
        all.some((award) => award.type === "medal" && award.medal === medal) ? [teamIdOf(team)] : [],
      ),
    }));
}
