/** Balloons: one for each problem that a team has solved, in the order of the solves. */
import type { Instant, NodeId } from "../model/index.ts";
import type { JudgedSubmission, Team } from "./rules.ts";

export interface Balloon {
  readonly team: NodeId;
  readonly problem: string;
  /** When the solution was received. */
  readonly at: Instant;
  /** True if no team solved the problem earlier. */
  readonly isFirst: boolean;
}

/** The balloons of ranked teams. A pending verdict may still change who was first. */
export function balloonsOf(
  submissions: Iterable<JudgedSubmission>,
  teams: ReadonlyMap<NodeId, Team>,
): readonly Balloon[] {
  const solved = new Set<string>();
  const first = new Set<string>();
  const balloons: Balloon[] = [];
  const inOrder = [...submissions].toSorted((one, other) => one.at - other.at || one.index - other.index);
  for (const { submitter: team, problem, at, verdict } of inOrder) {
    if (verdict !== "AC" || !teams.has(team) || solved.has(`${team}/${problem}`)) continue;
    solved.add(`${team}/${problem}`);
    balloons.push({ team, problem, at, isFirst: !first.has(problem) });
    first.add(problem);
  }
  return balloons;
}
