/**
 * A pupil's total in each class, by the grade book's rules. Each contest reports its own grade, so the page adds
 * them.
 */
import type { OwnGrade } from "../../src/api/views/index.ts";
import { SOLVED_POINTS } from "../../src/classroom/rules/grades/index.ts";

export interface TermTotal {
  readonly name: string;
  readonly points: number;
  readonly possible: number | null;
}

/** `grades` are newest first, because an old one may remember an earlier choice of "best N". */
export function termTotals(grades: readonly OwnGrade[]): readonly TermTotal[] {
  const names = new Set(grades.filter(counts).flatMap(({ term }) => term?.name ?? []));
  return [...names].map((name) => ({ name, ...totalOf(grades.filter(({ term }) => term?.name === name)) }));
}

function counts({ isExcused, isPending, isNotDue, weight, possible }: OwnGrade): boolean {
  return !isExcused && isPending !== true && isNotDue !== true && weight !== 0 && possible !== 0;
}

function totalOf(grades: readonly OwnGrade[]): Omit<TermTotal, "name"> {
  const { kind, best } = grades[0]?.term ?? {};
  const hasPoints = grades.some(({ term }) => term?.hasPoints);
  const due = grades.filter(counts).map(({ points, possible, weight = 1, term }) => {
    const factor = hasPoints && term?.hasPoints === false ? weight * SOLVED_POINTS : weight;
    return { points: points * factor, possible: possible && possible * factor };
  });
  const isByShare = kind === "class" && due.every(({ possible }) => possible !== null);
  const shareOf = ({ points, possible }: (typeof due)[number]): number => (isByShare ? points / (possible ?? 1) : 0);
  // If two results are equal, the grade book counts the earlier one.
  const counted = due
    .toReversed()
    .toSorted((a, b) => shareOf(b) - shareOf(a) || b.points - a.points)
    .slice(0, best ?? undefined);
  const hasMaximum = counted.every(({ possible }) => possible !== null);
  return {
    points: counted.reduce((sum, { points }) => sum + points, 0),
    possible: hasMaximum ? counted.reduce((sum, { possible }) => sum + (possible ?? 0), 0) : null,
  };
}
