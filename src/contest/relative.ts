/**
 * Optimization problems: each test gives an equal share of the points, times the ratio between a team's value and the
 * best one. Hidden submissions take no part, so nothing about them shows in the points of others.
 */
import type { NodeId } from "../model/index.ts";
import { averageOf, type TestValues } from "../model/verdict.ts";
import type { BoardCell } from "./board.ts";
import { countedOf, isPending, isTry, minutesOf } from "./cell.ts";
import type { JudgedSubmission, ScoredProblem, ScoringRules, Team } from "./rules.ts";

type Cell = Omit<BoardCell, "first">;
type Objective = NonNullable<ScoredProblem["optimization"]>;

/** A team's cell before the comparison. */
interface Entry {
  readonly cell: Cell;
  readonly values: TestValues;
  /** The jury's points, which count if they are higher. */
  readonly awardedMicros: number;
}

/** The cells of all teams that submitted. Unofficial teams are compared with the best values, but do not set them. */
export function relativeCells(
  rules: ScoringRules,
  problem: ScoredProblem,
  teams: ReadonlyMap<NodeId, Team>,
  submissions: ReadonlyMap<NodeId, readonly JudgedSubmission[]>,
  hiddenFrom: number | null,
): ReadonlyMap<NodeId, Cell> {
  const { optimization: objective = "max" } = problem;
  const entries = [...submissions].flatMap(([id, all]) => {
    const team = teams.get(id);
    const made = all.filter((each) => each.problem === problem.id);
    return team === undefined || made.length === 0 ? [] : [{ team, ...entryOf(rules, problem, made, hiddenFrom) }];
  });
  // Values from different sets of tests cannot be compared one by one.
  const isMixed = new Set(entries.map(({ values }) => values.length).filter((length) => length > 0)).size > 1;
  const comparable = ({ values }: Entry): TestValues => (isMixed ? [averageOf(values, objective)] : values);
  const best: (number | null)[] = [];
  for (const entry of entries) if (!entry.team.unofficial) improve(best, comparable(entry), objective);
  return new Map(
    entries.map((entry) => {
      const earned = pointsAgainst(best, comparable(entry), objective, problem.pointsMicros);
      const pointsMicros = Math.max(earned, entry.awardedMicros);
      return [entry.team.id, { ...entry.cell, minutes: pointsMicros > 0 ? entry.cell.minutes : null, pointsMicros }];
    }),
  );
}

function entryOf(
  rules: ScoringRules,
  problem: ScoredProblem,
  made: readonly JudgedSubmission[],
  hiddenFrom: number | null,
): Entry {
  const { id, optimization: objective = "max", outputOnly } = problem;
  const counted = countedOf(rules, made);
  const judged = counted.filter((each) => !isPending(each) && (hiddenFrom === null || each.at < hiddenFrom));
  const last = lastCounted(rules, id, judged);
  const used = outputOnly !== undefined ? judged : last === undefined ? [] : [last];
  const values: (number | null)[] = [];
  let [awardedMicros, minutes]: [number, number | null] = [0, null];
  for (const each of used) {
    const isBetter = improve(values, each.testValues ?? [], objective) || (each.awardedMicros ?? 0) > awardedMicros;
    awardedMicros = Math.max(awardedMicros, each.awardedMicros ?? 0);
    if (isBetter) minutes = minutesOf(rules, each);
  }
  const average = averageOf(values, objective);
  const cell = {
    problem: id,
    attempts: judged.filter((each) => isTry(rules, each) || rules.signed === true).length,
    pending: counted.length - judged.length,
    solved: used.some(({ verdict }) => verdict === "AC") || (outputOnly !== undefined && isComplete(values)),
    minutes,
    penaltyMinutes: 0,
    pointsMicros: 0,
    ...(average === null ? {} : { valueMicros: average }),
  };
  return { cell, values, awardedMicros };
}

function isComplete(values: TestValues): boolean {
  return values.length > 0 && !values.includes(null);
}

/** The program that counts for a team, as at AtCoder: its last one that compiled. */
export function lastCounted(
  rules: ScoringRules,
  problem: string,
  made: readonly JudgedSubmission[],
): JudgedSubmission | undefined {
  return countedOf(rules, made).findLast(
    (each) => each.problem === problem && !isPending(each) && each.verdict !== "CE",
  );
}

/** Keeps the better value of each test. Returns whether anything changed. */
function improve(best: (number | null)[], values: TestValues, objective: Objective): boolean {
  let isImproved = false;
  for (const [index, value] of values.entries()) {
    const known = best[index] ?? null;
    const isBetter = value !== null && (known === null || (objective === "max" ? value > known : value < known));
    best[index] = isBetter ? value : known;
    isImproved ||= isBetter;
  }
  return isImproved;
}

/** Uses integers only, and rounds down. */
function pointsAgainst(best: TestValues, values: TestValues, objective: Objective, fullMicros: number): number {
  let sum = 0n;
  for (const [index, value] of values.entries()) {
    if (value === null || (objective === "max" && value === 0)) continue;
    const top = best[index] ?? value;
    const [lower, higher] = objective === "max" ? [value, top] : [top, value];
    sum += lower >= higher ? BigInt(fullMicros) : (BigInt(fullMicros) * BigInt(lower)) / BigInt(higher);
  }
  return values.length === 0 ? 0 : Number(sum / BigInt(values.length));
}
