/** Balloons: one for each problem that a team has solved, in the order of the solves. */
import type { Instant, NodeId } from "../model/index.ts";
import type { BoardRow } from "./board.ts";
import { countedOf, isFull, runningPointsOf } from "./cell.ts";
import { rankingOf, type Standings } from "./standings.ts";

export interface Balloon {
  readonly team: NodeId;
  readonly problem: string;
  /** When the solution was received. */
  readonly at: Instant;
  /** True if the scoreboard marks the solve as the first. */
  readonly isFirst: boolean;
}

/** A balloon with the log index of its solution, which orders those of one instant. */
export interface Solve {
  readonly index: number;
  readonly balloon: Balloon;
}

/** One for each solved cell of the unfrozen scoreboard. */
export function balloonsIn(standings: Standings): readonly Balloon[] {
  const solves = rankingOf(standings, null).rows.flatMap((row) => solvesOf(standings, row));
  return solves.sort(compareSolves).map(({ balloon }) => balloon);
}

/** The row is from the unfrozen scoreboard. */
export function solvesOf(
  { rules, submissions }: Standings,
  { team, cells }: Pick<BoardRow, "team" | "cells">,
): Solve[] {
  return rules.problems.flatMap((problem, column) => {
    const cell = cells[column];
    if (cell?.solved !== true) return [];
    const made = countedOf(rules, submissions.get(team)?.filter((each) => each.problem === problem.id) ?? []);
    // Several submissions can solve a problem together, each with some of its subtasks.
    const points = rules.type === "ioi" ? runningPointsOf(rules, problem, made) : undefined;
    const solve = made.find((each) => isFull(rules, problem, each) || points?.get(each.id) === cell.pointsMicros);
    const { at, index } = solve ?? made.reduce((_earlier, later) => later);
    return [{ index, balloon: { team, problem: problem.id, at, isFirst: cell.first } }];
  });
}

export function compareSolves(a: Solve, b: Solve): number {
  return a.balloon.at - b.balloon.at || a.index - b.index;
}
