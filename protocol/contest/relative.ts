/**
 * Optimization problems: each test gives an equal share of the points, times the ratio between a team's value and the
 * best one. Hidden submissions take no part, so nothing about them shows in the points of others.
 */
import type { NodeId } from "../model/index.ts";
import { averageOf, type TestValues } from "../model/verdict.ts";
import type { BoardCell } from "./board.ts";
import { countedOf, isPending, isTry, minutesOf } from "./cell.ts";
import type { JudgedSubmission, Ranked, ScoredProblem, ScoringRules } from "./rules.ts";
import { roundedPoints } from "./precision.ts";
import { competesForRank } from "./team-details.ts";

type Cell = Omit<BoardCell, "first">;
type Objective = NonNullable<ScoredProblem["optimization"]>;

/** A team's cell before the comparison. */
interface Entry {
  readonly isOfficial: boolean;
  readonly cell: Cell;
  readonly values: TestValues;
  /** The jury's points, which count if they are higher. */
  readonly awardedMicros: number;
}

/** All teams' results in one problem. Unofficial teams are compared with the best values, but do not set them. */
export interface Comparison {
  readonly entries: Map<NodeId, Entry>;
  readonly cells: Map<NodeId, Cell>;
  /** How many entries have each number of values, other than none. */
  readonly lengths: Map<number, number>;
  best: TestValues;
  /** Values from different sets of tests cannot be compared one by one, so their averages are. */
  isMixed: boolean;
}

export function newComparison(): Comparison {
  return { entries: new Map(), cells: new Map(), lengths: new Map(), best: [], isMixed: false };
}

export function copyOfComparison({ entries, cells, lengths, best, isMixed }: Comparison): Comparison {
  return { entries: new Map(entries), cells: new Map(cells), lengths: new Map(lengths), best: [...best], isMixed };
}

/** Reads the submissions of the `changed` teams again. Returns the teams whose points moved. */
export function compare(
  comparison: Comparison,
  { rules, teams, submissions }: Ranked,
  problem: ScoredProblem,
  changed: ReadonlySet<NodeId>,
  hiddenFrom: number | null,
): readonly NodeId[] {
  const { optimization: objective = "max" } = problem;
  const { entries, cells, lengths } = comparison;
  const replaced = new Map<NodeId, Entry | undefined>();
  for (const id of changed) {
    const team = teams.get(id);
    const made = submissions.get(id)?.filter((each) => each.problem === problem.id) ?? [];
    replaced.set(id, entries.get(id));
    countLength(lengths, entries.get(id), -1);
    cells.delete(id);
    if (team === undefined || made.length === 0) entries.delete(id);
    else entries.set(id, { isOfficial: competesForRank(team), ...entryOf(rules, problem, made, hiddenFrom) });
    countLength(lengths, entries.get(id), 1);
  }

  const isMixed = lengths.size > 1;
  const comparable = ({ values }: Entry): TestValues => (isMixed ? [averageOf(values, objective)] : values);
  const official = (entry: Entry | undefined): TestValues => (entry?.isOfficial === true ? comparable(entry) : []);
  const losesBest = ([id, before]: readonly [NodeId, Entry | undefined]): boolean => {
    const after = official(entries.get(id));
    return official(before).some(
      (value, test) => value !== null && value === comparison.best[test] && value !== after[test],
    );
  };
  // The other teams are read only if a best value may be gone.
  const keepsBest = isMixed === comparison.isMixed && ![...replaced].some(losesBest);
  const best = keepsBest ? [...comparison.best] : [];
  for (const id of keepsBest ? changed : entries.keys()) improve(best, official(entries.get(id)), objective);

  const isSameBest = isMixed === comparison.isMixed && best.join() === comparison.best.join();
  Object.assign(comparison, { best, isMixed });
  const moved: NodeId[] = [];
  for (const id of isSameBest ? changed : entries.keys()) {
    const entry = entries.get(id);
    if (entry === undefined) continue;
    const earned = pointsAgainst(best, comparable(entry), objective, problem.pointsMicros);
    const pointsMicros = roundedPoints(Math.max(earned, entry.awardedMicros), problem.scorePrecision);
    if (cells.get(id)?.pointsMicros === pointsMicros) continue;
    cells.set(id, { ...entry.cell, minutes: pointsMicros > 0 ? entry.cell.minutes : null, pointsMicros });
    moved.push(id);
  }
  return moved;
}

function countLength(lengths: Map<number, number>, entry: Entry | undefined, change: 1 | -1): void {
  const length = entry?.values.length ?? 0;
  const count = (lengths.get(length) ?? 0) + change;
  if (length === 0 || count === 0) lengths.delete(length);
  else lengths.set(length, count);
}

function entryOf(
  rules: ScoringRules,
  problem: ScoredProblem,
  made: readonly JudgedSubmission[],
  hiddenFrom: number | null,
): Omit<Entry, "isOfficial"> {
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
  for (let index = 0; index < values.length; index += 1) {
    const value = values[index] ?? null;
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
