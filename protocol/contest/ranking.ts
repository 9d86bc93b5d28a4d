/**
 * Builds the scoreboard from all teams' cells. A verdict changes only one row and perhaps the first solver, so the rest
 * is reused from the previous ranking. An update for two thousand teams then costs only a sort.
 */
import type { NodeId } from "../model/index.ts";
import type { Board, BoardCell, BoardRow } from "./board.ts";
import { cellOf, isFull, isPending, countsLast } from "./cell.ts";
import { roundedPoints } from "./precision.ts";
import type { Ranked, ScoredProblem, ScoringRules, Team } from "./rules.ts";
import { competesForRank, teamDetailsOf } from "./team-details.ts";
import { isScored, ownElapsedMs } from "./windows.ts";
import { compare, type Comparison, newComparison } from "./relative.ts";

export type { Ranked };
export type Submissions = Ranked["submissions"];

/** A team's earliest submission to a problem that is a full solution, or may turn out to be one. */
interface Contender {
  readonly team: NodeId;
  readonly division: string | undefined;
  readonly at: number;
  readonly index: number;
  readonly isJudged: boolean;
}

/** The cells of optimization problems, by problem and team. One team's verdict can change all of them. */
type RelativeCells = ReadonlyMap<string, Comparison>;

/** What decides the totals and the order of the rows. */
export type Order = Pick<Board, "rules" | "measure" | "scorePrecision" | "penaltyRounding" | "sharedRanks">;

/** By problem. Each division has at most one. */
type FirstSolvers = ReadonlyMap<string, ReadonlySet<NodeId>>;

export interface Ranking {
  readonly hiddenFrom: number | null;
  readonly board: Board;
  /** In the board's order. */
  readonly rows: readonly UnrankedRow[];
  readonly first: FirstSolvers;
  readonly relative: RelativeCells;
  /** By problem and team. */
  readonly contenders: ReadonlyMap<string, Map<NodeId, Contender>>;
  /** The teams that changed since then. */
  readonly changedTeams: Set<NodeId>;
  readonly changedProblems: Set<string>;
}

export interface UnrankedRow extends Omit<BoardRow, "rank"> {
  /** When the last problem was solved: the ICPC tie-break. It has a fraction if the penalty is not rounded. */
  readonly lastMinutes: number;
}

/** The sorted rows, without and with their ranks. */
export interface Places {
  readonly rows: readonly UnrankedRow[];
  readonly board: Pick<Board, "rows">;
}

/** Reads only the submissions of the teams that changed since `before`, which has the same freeze and is used up. */
export function rank(ranked: Ranked, hiddenFrom: number | null, before?: Ranking): Ranking {
  const { rules, teams } = ranked;
  const first = new Map(before?.first);
  const relative = new Map(before?.relative);
  const contenders = new Map(before?.contenders);
  const changed = before?.changedTeams ?? new Set(teams.keys());
  const stale = new Set(changed);
  for (const problem of rules.problems) {
    const { id } = problem;
    if (before?.changedProblems.has(id) === false) continue;
    // Any valid answer is accepted in an optimization problem, so being first there means nothing.
    if (problem.optimization !== undefined) {
      const comparison = relative.get(id) ?? newComparison();
      relative.set(id, comparison);
      for (const team of compare(comparison, ranked, problem, changed, hiddenFrom)) stale.add(team);
      continue;
    }
    const known = contenders.get(id) ?? new Map<NodeId, Contender>();
    contenders.set(id, known);
    const was = first.get(id) ?? new Set();
    const is = firstSolvers(known, ranked, problem, changed, hiddenFrom);
    for (const team of [...was, ...is]) if (was.has(team) !== is.has(team)) stale.add(team);
    first.set(id, is);
  }
  const order = orderOf(rules);
  const rows = before?.rows.filter(({ team }) => !stale.has(team)) ?? [];
  for (const id of stale) {
    const team = teams.get(id);
    if (team !== undefined && team.hidden !== true) rows.push(rowOf(ranked, order, team, first, relative, hiddenFrom));
  }
  const places = placesOf(order, rows, before);
  const board: Board = {
    ...order,
    problems: rules.problems.map(({ id, label, name, optimization, outputOnly }) => ({
      id,
      label,
      name,
      ...(optimization && { isRelative: true as const }),
      ...(countsLast(rules, { outputOnly }) && { countsLast: true as const }),
    })),
    frozen: hiddenFrom !== null,
    rows: places.board.rows,
  };
  return {
    hiddenFrom,
    board,
    rows: places.rows,
    first,
    relative,
    contenders,
    changedTeams: new Set(),
    changedProblems: new Set(),
  };
}

function orderOf({ type, rankBy, tieBreak, scorePrecision, penaltyRounding, sharedRanks }: ScoringRules): Order {
  const of = rankBy ?? tieBreak;
  return {
    rules: type,
    ...(of && { measure: { of, ranks: rankBy !== undefined } }),
    ...(type === "ioi" && scorePrecision !== undefined && { scorePrecision }),
    ...(type === "icpc" && penaltyRounding !== undefined && { penaltyRounding }),
    ...(type === "icpc" && sharedRanks === true && { sharedRanks }),
  };
}

/** Sorts the rows as the rules require. */
export function placesOf(order: Order, rows: readonly UnrankedRow[], before?: Places): Places {
  const sorted = rows.toSorted(
    (a, b) =>
      compareText(a.division ?? "", b.division ?? "") ||
      compareRows(order, a, b) ||
      compareText(a.displayName, b.displayName) ||
      compareText(a.team, b.team),
  );
  return { rows: sorted, board: { rows: withRanks(order, sorted, before) } };
}

/** Unchanged rows keep their identity, so that views can skip them. */
function withRanks(order: Order, rows: readonly UnrankedRow[], before?: Places): BoardRow[] {
  const known = new Map(before?.rows.map((row, index) => [row, before.board.rows[index]]));
  const result: BoardRow[] = [];
  let above: UnrankedRow | undefined;
  let officials = 0;
  let shared = 0;
  for (const unranked of rows) {
    if (!unranked.unofficial) {
      if (above?.division !== unranked.division) [above, officials] = [undefined, 0];
      officials += 1;
      if (above === undefined || compareRows(order, above, unranked) !== 0) shared = officials;
      above = unranked;
    }
    const place = unranked.unofficial ? 0 : shared;
    const same = known.get(unranked);
    if (same?.rank === place) result.push(same);
    else {
      const { lastMinutes: _, ...row } = unranked;
      result.push({ ...row, rank: place });
    }
  }
  return result;
}

function rowOf(
  { rules, submissions }: Ranked,
  order: Order,
  team: Team,
  first: FirstSolvers,
  relative: RelativeCells,
  hiddenFrom: number | null,
): UnrankedRow {
  const { id } = team;
  const mine = submissions.get(id) ?? [];
  const cells = rules.problems.map((problem) => {
    const made = mine.length === 0 ? mine : mine.filter((each) => each.problem === problem.id);
    if (made.length === 0) return untried(problem);
    const cell = relative.get(problem.id)?.cells.get(id) ?? cellOf(rules, problem, made, hiddenFrom);
    return { ...cell, first: first.get(problem.id)?.has(id) === true && (cell.solved || !countsLast(rules, problem)) };
  });
  const adjustment = rules.adjustments?.[id];
  return summed(adjustment === undefined ? team : { ...team, adjustment }, cells, order);
}

/** Sums a team's cells into its row. */
export function summed(
  team: Team & Pick<BoardRow, "adjustment">,
  cells: readonly BoardCell[],
  { scorePrecision, penaltyRounding }: Partial<Order> = {},
): UnrankedRow {
  const { id, displayName, adjustment } = team;
  const row = { team: id, displayName, solved: 0, penaltyMinutes: 0, pointsMicros: 0, lastMinutes: 0 };
  let measured: number | undefined;
  let penaltySeconds = 60 * (adjustment?.penaltyMinutes ?? 0);
  for (const cell of cells) {
    if (cell.measured !== undefined) measured = (measured ?? 0) + cell.measured;
    penaltySeconds += cell.penaltySeconds ?? 60 * cell.penaltyMinutes;
    row.pointsMicros += cell.pointsMicros;
    if (!cell.solved) continue;
    row.solved += 1;
    const minutes = penaltyRounding === "none" ? (cell.seconds ?? 0) / 60 : (cell.minutes ?? 0);
    row.lastMinutes = Math.max(row.lastMinutes, minutes);
  }
  penaltySeconds = Math.max(0, penaltySeconds);
  row.penaltyMinutes = Math.floor(penaltySeconds / 60);
  const adjustedMicros = Math.max(0, row.pointsMicros + (adjustment?.pointsMicros ?? 0));
  row.pointsMicros = roundedPoints(adjustedMicros, scorePrecision, cells.length);
  return {
    ...row,
    ...(penaltyRounding === "none" && { penaltySeconds }),
    ...(adjustment && { adjustment }),
    ...(measured === undefined ? {} : { measured }),
    ...teamDetailsOf(team),
    cells,
  };
}

/** Most cells are empty, so all empty cells of a problem share one object. */
const untriedCells = new WeakMap<ScoredProblem, BoardCell>();

function untried(problem: ScoredProblem): BoardCell {
  let cell = untriedCells.get(problem);
  if (cell === undefined) {
    cell = {
      problem: problem.id,
      attempts: 0,
      pending: 0,
      solved: false,
      minutes: null,
      penaltyMinutes: 0,
      pointsMicros: 0,
      // Keep this field order, because a finalized scoreboard's hash is the hash of its JSON.
      first: false,
    };
    untriedCells.set(problem, cell);
  }
  return cell;
}

/**
 * ICPC ranks by problems solved, then penalty, then the time of the last solve. IOI ranks by points alone. Equal rows
 * share a rank; names only decide the display order.
 */
function compareRows({ rules, measure, sharedRanks }: Order, a: UnrankedRow, b: UnrankedRow): number {
  if (rules === "ioi") return b.pointsMicros - a.pointsMicros || (measure === undefined ? 0 : compareMeasured(a, b));
  return (
    b.solved - a.solved ||
    (measure?.ranks === true ? compareMeasured(a, b) : 0) ||
    a.penaltyMinutes - b.penaltyMinutes ||
    (a.penaltySeconds ?? 0) - (b.penaltySeconds ?? 0) ||
    (measure?.ranks === false ? compareMeasured(a, b) : 0) ||
    (sharedRanks === true ? 0 : a.lastMinutes - b.lastMinutes)
  );
}

/** A sum over fewer problems would be smaller, so the number of measured solutions comes first. */
function compareMeasured(a: UnrankedRow, b: UnrankedRow): number {
  return measuredCount(b) - measuredCount(a) || (a.measured ?? 0) - (b.measured ?? 0);
}

function measuredCount({ cells }: UnrankedRow): number {
  return cells.reduce((count, { measured }) => count + (measured === undefined ? 0 : 1), 0);
}

/**
 * Each division's first team to solve a problem fully with one submission, by the time of the receipt. Only ranked
 * teams count. While an earlier submission of the division waits for its verdict, no team is first yet.
 */
function firstSolvers(
  contenders: Map<NodeId, Contender>,
  ranked: Ranked,
  problem: ScoredProblem,
  changed: ReadonlySet<NodeId>,
  hiddenFrom: number | null,
): ReadonlySet<NodeId> {
  for (const team of changed) {
    const contender = contenderOf(ranked, problem, team, hiddenFrom);
    if (contender === undefined) contenders.delete(team);
    else contenders.set(team, contender);
  }
  const first = new Map<string | undefined, Contender>();
  for (const each of contenders.values()) if (!isBefore(first.get(each.division), each)) first.set(each.division, each);
  return new Set([...first.values()].filter(({ isJudged }) => isJudged).map(({ team }) => team));
}

function contenderOf(
  { rules, teams, submissions }: Ranked,
  problem: ScoredProblem,
  team: NodeId,
  hiddenFrom: number | null,
): Contender | undefined {
  const details = teams.get(team);
  if (details === undefined || !competesForRank(details)) return undefined;
  let first: Contender | undefined;
  for (const each of submissions.get(team) ?? []) {
    if (each.problem !== problem.id || !(isPending(each) || isFull(rules, problem, each))) continue;
    if (!isScored(rules, each) || (hiddenFrom !== null && each.at >= hiddenFrom)) continue;
    // With individual windows, the first team is the one that took the least time.
    const at = rules.starts === undefined ? each.at : ownElapsedMs(rules, team, each.at);
    const contender = { team, division: details.division, at, index: each.index, isJudged: !isPending(each) };
    if (!isBefore(first, contender)) first = contender;
  }
  return first;
}

function isBefore(a: Contender | undefined, b: Contender): boolean {
  return a !== undefined && (a.at < b.at || (a.at === b.at && a.index < b.index));
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
