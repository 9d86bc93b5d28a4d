/**
 * The published scoring rules, written out plainly and in floating point. It shares no code with `protocol/contest`.
 */
import type { Manifest, NodeId, Verdict } from "../../../protocol/model/index.ts";
import { objectiveOf } from "../../contest/kinds.ts";
import type { ProblemKind } from "../../contest/scenario.ts";

type Rules = Manifest["rules"];
type Values = readonly (number | null)[];

/** A submission that counts. */
export interface Attempt {
  /** The jury has given these points. */
  readonly isRuling?: boolean;
  readonly team: NodeId;
  readonly problem: string;
  readonly at: number;
  /** On the team's own clock. */
  readonly minute: number;
  /** Undefined while it is pending or hidden. */
  readonly verdict: Verdict | undefined;
  readonly pointsMicros: number;
  readonly values: Values;
  /** The time or memory of an accepted run, if the contest ranks by it. */
  readonly measured: number | undefined;
}

export interface ExpectedCell {
  readonly attempts: number;
  readonly pending: number;
  readonly solved: boolean;
  readonly penaltyMinutes: number;
  readonly pointsMicros: number;
  readonly measured: number | undefined;
  /** Only under ICPC rules. */
  readonly minutes?: number | null;
}

const TESTS = [0, 1, 2];
/** Every simulated problem is worth one point. */
const FULL_MICROS = 1_000_000;

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/**
 * @param made one team's attempts at one problem, oldest first
 * @param best the best value of each test among all teams
 */
export function expectedCell(rules: Rules, kind: ProblemKind, made: readonly Attempt[], best: Values): ExpectedCell {
  const isIcpc = rules.type === "icpc";
  const isRelative = objectiveOf(kind) !== undefined;
  const accepted = made.find(({ verdict }) => verdict === "AC");
  const relevant = isIcpc && accepted !== undefined ? made.slice(0, made.indexOf(accepted) + 1) : made;
  const attempts = relevant.filter(({ verdict }) => verdict && (verdict !== "CE" || rules.compileErrorPenalty)).length;
  const tried = made.filter(
    (each) => each.verdict && (each.verdict !== "CE" || rules.compileErrorPenalty || each.pointsMicros > 0),
  );
  const deciding = !isIcpc && rules.scoreMode === "last" && kind === "program" ? tried.slice(-1) : made;
  const pointsMicros = isIcpc ? 0 : pointsOf(kind, deciding, best);
  const isValid = usedOf(kind, made).some(({ verdict }) => verdict === "AC") || !valuesOf(kind, made).includes(null);
  const solved = isIcpc ? accepted !== undefined : isRelative ? isValid : pointsMicros === FULL_MICROS;
  const isMeasured = solved && !isRelative && (rules.rankBy ?? rules.tieBreak) !== undefined;
  const figures =
    kind === "answers" ? [0] : deciding.flatMap((each) => (each.verdict === "AC" ? (each.measured ?? []) : []));
  // Where a faster program ranks higher, submissions after the first solution still matter.
  const awaited = isMeasured && kind === "program" ? made : relevant;
  return {
    attempts,
    pending: awaited.filter(({ verdict }) => verdict === undefined).length,
    solved,
    penaltyMinutes: isIcpc && accepted !== undefined ? accepted.minute + (attempts - 1) * rules.penaltyMinutes : 0,
    pointsMicros,
    measured: isMeasured && figures.length > 0 ? Math.min(...figures) : undefined,
    ...(isIcpc ? { minutes: accepted?.minute ?? null } : {}),
  };
}

/** All judged attempts give points, except in an optimization problem, where the last program that compiled does. */
function usedOf(kind: ProblemKind, made: readonly Attempt[]): readonly Attempt[] {
  const judged = made.filter(({ verdict }) => verdict !== undefined);
  return kind === "max" || kind === "min" ? judged.filter(({ verdict }) => verdict !== "CE").slice(-1) : judged;
}

export function bestOf(kind: ProblemKind, lists: readonly Values[]): Values {
  return TESTS.map((test) => {
    const found = lists.flatMap((values) => values[test] ?? []);
    return found.length === 0 ? null : Math[objectiveOf(kind) ?? "max"](...found);
  });
}

export function valuesOf(kind: ProblemKind, made: readonly Attempt[]): Values {
  return bestOf(
    kind,
    usedOf(kind, made).map(({ values }) => values),
  );
}

function pointsOf(kind: ProblemKind, made: readonly Attempt[], best: Values): number {
  const own = valuesOf(kind, made);
  // A liar can sign a score without values, which means nothing where the points depend on the best values.
  const scored = usedOf(kind, made).filter(
    ({ isRuling }) => isRuling === true || kind === "program" || kind === "answers",
  );
  const whole = Math.max(0, ...scored.map(({ pointsMicros }) => pointsMicros));
  if (kind === "program") return whole;
  if (kind === "answers") return Math.max(whole, (own[0] ?? 0) + Math.min(own[1] ?? 0, own[2] ?? 0));
  const shares = own.map((value, test) => {
    if (value === null) return 0;
    const top = best[test] ?? value;
    return kind === "min" ? (value === top ? 1 : top / value) : value === 0 ? 0 : value / top;
  });
  return Math.max(whole, (FULL_MICROS * sum(shares)) / TESTS.length);
}

type RankedCell = Omit<ExpectedCell, "measured"> & { readonly measured?: number | undefined };

type RankedRow = Pick<ExpectedCell, "pointsMicros" | "penaltyMinutes"> & { readonly cells: readonly RankedCell[] };

/** Teams rank by the first of these numbers in which they differ, and the lower one wins. */
export function rankingKey(
  { type, rankBy }: Rules,
  { cells, pointsMicros, penaltyMinutes: penalty }: RankedRow,
): readonly number[] {
  const figures = cells.flatMap(({ measured }) => measured ?? []);
  const measure = [-figures.length, sum(figures)];
  if (type === "ioi") return [-pointsMicros, ...measure];
  return [
    -cells.filter(({ solved }) => solved).length,
    ...(rankBy === undefined ? [penalty, ...measure] : [...measure, penalty]),
    Math.max(0, ...cells.map(({ minutes }) => minutes ?? 0)),
  ];
}
