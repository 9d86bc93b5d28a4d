/** A contest's grades as plain data, from which a grade book is made without the contest's log. */
import type { NodeId } from "../../../../protocol/model/index.ts";
import type { ResultsAge } from "../../../../protocol/model/results-age.ts";
import { createDoubtMarker } from "./doubts.ts";
import { maximumOf, type TeamGrade, teamGradesOf } from "./marks.ts";
import type { ContestResults, Entrant } from "./sheet.ts";
import { endOf } from "../../../../protocol/contest/index.ts";

export interface EntrantGrade extends TeamGrade, Entrant {
  readonly isDisqualified?: true;
  /** These two are as on the scoreboard. Grades that 0.11.0 or earlier saved lack them. */
  readonly isUnofficial?: true;
  readonly members?: readonly string[];
  /** In a club, the person behind each of those names, if it has one. */
  readonly memberIds?: readonly (string | null)[];
}

export interface ContestGrades {
  readonly contest: string;
  readonly name: string;
  /** Null before the start. */
  readonly startsAt: number | null;
  /** Absent before the start, and in grades that a release before 0.7.0 saved. */
  readonly age?: ResultsAge;
  readonly hasPoints: boolean;
  /** In the grade book. Grades that 0.5.0 saved have no weights. */
  readonly weight?: number;
  readonly problems: readonly {
    readonly id: string;
    readonly label: string;
    readonly name: string;
    readonly maxMicros: number | null;
    readonly weight?: number;
  }[];
  /** Someone who took part twice is here twice. */
  readonly teams: readonly EntrantGrade[];
}

export function contestGradesOf(contest: string, results: ContestResults): ContestGrades {
  const { name, rules, board, marks, age } = results;
  const withDoubts = createDoubtMarker(results);
  const grades = new Map(teamGradesOf(results).map((grade) => [grade.team, grade]));
  const rows = new Map(board.rows.map((row) => [row.team, row]));
  const weights = new Map(Object.entries(marks?.problemWeights ?? {}));
  const entrants = new Map<NodeId, Entrant>(results.entrants);
  for (const { team, displayName } of board.rows) if (!entrants.has(team)) entrants.set(team, { name: displayName });
  return {
    contest,
    name,
    startsAt: rules.startsAt,
    ...(age && { age }),
    hasPoints: rules.type === "ioi",
    weight: marks?.weight ?? 1,
    problems: rules.problems.map((problem) => ({
      id: problem.id,
      label: problem.label,
      name: problem.name,
      maxMicros: maximumOf(rules, problem),
      weight: rules.withdrawn?.includes(problem.id) ? 0 : (weights.get(problem.id) ?? 1),
    })),
    teams: Array.from(entrants, ([team, entrant]) => {
      const grade = grades.get(team) ?? { ...emptyGrade(team, rules.problems.length), dueAt: endOf(rules) };
      const { members, unofficial } = rows.get(team) ?? {};
      const shown = {
        ...(members?.length && !entrant.isErased && { members }),
        ...(unofficial && { isUnofficial: unofficial }),
      };
      if (!results.disqualified.includes(entrant.name)) return { ...entrant, ...shown, ...withDoubts(grade) };
      return asDisqualified({ ...entrant, ...grade }, results);
    }),
  };
}

/** A disqualified pupil cannot submit any more, so her zeros count at once. */
export function asDisqualified(grade: EntrantGrade, { rules }: ContestResults): EntrantGrade {
  return { ...grade, isDisqualified: true, dueAt: rules.startsAt };
}

export function hasWorkOrMarks({ submissions, cells }: TeamGrade): boolean {
  return submissions !== 0 || cells.some(({ source, late }) => (source ?? late) !== undefined);
}

/** Someone whom a wrong import added must not get a 0 for an assignment that was never theirs. */
export function getsGrade(grade: EntrantGrade): boolean {
  if (grade.isErased === true) return false;
  return grade.departure !== "undone" || hasWorkOrMarks(grade);
}

export function emptyGrade(team: NodeId, problems: number): TeamGrade {
  const cells = Array.from({ length: problems }, () => ({ micros: 0, awaits: "work" as const }));
  return { team, cells, submissions: 0, pending: 0, penalty: 0 };
}
