/** A contest's grades as plain data, from which a grade book is made without the contest's log. */
import type { NodeId } from "../../model/index.ts";
import { maximumOf, type TeamGrade, teamGradesOf } from "./marks.ts";
import type { ContestResults, Entrant } from "./sheet.ts";

export type EntrantGrade = TeamGrade & Entrant & { readonly isDisqualified?: true };

export interface ContestGrades {
  readonly contest: string;
  readonly name: string;
  /** Null before the start. */
  readonly startsAt: number | null;
  readonly hasPoints: boolean;
  readonly problems: readonly {
    readonly id: string;
    readonly label: string;
    readonly name: string;
    readonly maxMicros: number | null;
  }[];
  /** Someone who took part twice is here twice. */
  readonly teams: readonly EntrantGrade[];
}

export function contestGradesOf(contest: string, results: ContestResults): ContestGrades {
  const { name, rules, board } = results;
  const grades = new Map(teamGradesOf(results).map((grade) => [grade.team, grade]));
  const entrants = new Map<NodeId, Entrant>(results.entrants);
  for (const { team, displayName } of board.rows) if (!entrants.has(team)) entrants.set(team, { name: displayName });
  return {
    contest,
    name,
    startsAt: rules.startsAt,
    hasPoints: rules.type === "ioi",
    problems: rules.problems.map((problem) => ({
      id: problem.id,
      label: problem.label,
      name: problem.name,
      maxMicros: maximumOf(rules, problem),
    })),
    teams: Array.from(entrants, ([team, entrant]) => ({
      ...entrant,
      ...(grades.get(team) ?? emptyGrade(team, rules.problems.length)),
      ...(results.disqualified.includes(entrant.name) && { isDisqualified: true as const }),
    })),
  };
}

export function emptyGrade(team: NodeId, problems: number): TeamGrade {
  const cells = Array.from({ length: problems }, () => ({ micros: 0 }));
  return { team, cells, submissions: 0, pending: 0, penalty: 0 };
}
