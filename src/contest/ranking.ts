/**
 * Builds the scoreboard from all teams' cells. A verdict changes only one row and perhaps the first solver, so the rest
 * is reused from the previous ranking. An update for two thousand teams then costs only a sort.
 */
import type { Instant, NodeId } from "../model/index.ts";
import type { Board, BoardCell, BoardRow } from "./board.ts";
import { cellOf, isFull, isPending } from "./cell.ts";
import type { JudgedSubmission, ScoredProblem, ScoringRules, Team } from "./rules.ts";
import { teamDetailsOf } from "./team-details.ts";
import { isScored, ownElapsedMs } from "./windows.ts";
import { relativeCells } from "./relative.ts";

/** By team. */
export type Submissions = ReadonlyMap<NodeId, readonly JudgedSubmission[]>;

/** The cells of optimization problems, by problem and team. One team's verdict can change all of them. */
type RelativeCells = ReadonlyMap<string, ReadonlyMap<NodeId, Omit<BoardCell, "first">>>;

/** What decides the order of the rows. */
export type Order = Pick<Board, "rules" | "measure">;

export interface Ranking {
  readonly hiddenFrom: number | null;
  readonly board: Board;
  /** In the board's order. */
  readonly rows: readonly UnrankedRow[];
  readonly first: ReadonlyMap<string, NodeId>;
  readonly relative: RelativeCells;
  /** The teams that changed since then. */
  readonly changedTeams: Set<NodeId>;
  readonly changedProblems: Set<string>;
}

export interface UnrankedRow extends Omit<BoardRow, "rank"> {
  /** When the last problem was solved: the ICPC tie-break. */
  readonly lastMinutes: number;
}

/** The sorted rows, without and with their ranks. */
export interface Places {
  readonly rows: readonly UnrankedRow[];
  readonly board: Pick<Board, "rows">;
}

export interface Ranked {
  readonly rules: ScoringRules;
  readonly teams: ReadonlyMap<NodeId, Team>;
  readonly submissions: Submissions;
}

/** `before` must have the same rules, teams and freeze. */
export function rank(ranked: Ranked, hiddenFrom: number | null, before?: Ranking): Ranking {
  const { rules, teams } = ranked;
  const problems = rules.problems.filter(({ id }) => before?.changedProblems.has(id) !== false);
  const first = new Map(before?.first);
  const changed = new Set(before?.changedTeams);
  for (const [problem, is] of firstSolvers(ranked, problems, hiddenFrom)) {
    const was = first.get(problem);
    if (was !== undefined) changed.add(was);
    if (is !== undefined) changed.add(is);
    if (is === undefined) first.delete(problem);
    else first.set(problem, is);
  }
  const relative = new Map(before?.relative);
  for (const problem of problems.filter(({ optimization }) => optimization !== undefined)) {
    const cells = relativeCells(rules, problem, teams, ranked.submissions, hiddenFrom);
    const old = relative.get(problem.id);
    for (const [team, cell] of cells) if (old?.get(team)?.pointsMicros !== cell.pointsMicros) changed.add(team);
    relative.set(problem.id, cells);
  }
  const rows =
    before === undefined
      ? Array.from(teams.values(), (team) => rowOf(ranked, team, first, relative, hiddenFrom))
      : before.rows.map((row) => {
          const team = changed.has(row.team) ? teams.get(row.team) : undefined;
          return team === undefined ? row : rowOf(ranked, team, first, relative, hiddenFrom);
        });
  const of = rules.rankBy ?? rules.tieBreak;
  const order = { rules: rules.type, ...(of && { measure: { of, ranks: rules.rankBy !== undefined } }) };
  const places = placesOf(order, rows, before);
  const board: Board = {
    ...order,
    problems: rules.problems.map(({ id, label, name, optimization }) => ({
      id,
      label,
      name,
      ...(optimization && { isRelative: true as const }),
    })),
    frozen: hiddenFrom !== null,
    rows: places.board.rows,
  };
  return { hiddenFrom, board, rows: places.rows, first, relative, changedTeams: new Set(), changedProblems: new Set() };
}

/** Sorts the rows as the rules require. */
export function placesOf(order: Order, rows: readonly UnrankedRow[], before?: Places): Places {
  const sorted = rows.toSorted(
    (a, b) => compareRows(order, a, b) || compareText(a.displayName, b.displayName) || compareText(a.team, b.team),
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
  team: Team,
  first: ReadonlyMap<string, NodeId>,
  relative: RelativeCells,
  hiddenFrom: number | null,
): UnrankedRow {
  const { id } = team;
  const mine = submissions.get(id) ?? [];
  const cells = rules.problems.map((problem) => {
    const made = mine.length === 0 ? mine : mine.filter((each) => each.problem === problem.id);
    if (made.length === 0) return untried(problem);
    const cell = relative.get(problem.id)?.get(id) ?? cellOf(rules, problem, made, hiddenFrom);
    return { ...cell, first: first.get(problem.id) === id };
  });
  return summed(team, cells);
}

/** Sums a team's cells into its row. */
export function summed(team: Team, cells: readonly BoardCell[]): UnrankedRow {
  const { id, displayName } = team;
  const row = { team: id, displayName, solved: 0, penaltyMinutes: 0, pointsMicros: 0, lastMinutes: 0 };
  let measured: number | undefined;
  for (const cell of cells) {
    if (cell.measured !== undefined) measured = (measured ?? 0) + cell.measured;
    row.penaltyMinutes += cell.penaltyMinutes;
    row.pointsMicros += cell.pointsMicros;
    if (!cell.solved) continue;
    row.solved += 1;
    row.lastMinutes = Math.max(row.lastMinutes, cell.minutes ?? 0);
  }
  return { ...row, ...(measured === undefined ? {} : { measured }), ...teamDetailsOf(team), cells };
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
function compareRows({ rules, measure }: Order, a: UnrankedRow, b: UnrankedRow): number {
  if (rules === "ioi") return b.pointsMicros - a.pointsMicros || (measure === undefined ? 0 : compareMeasured(a, b));
  return (
    b.solved - a.solved ||
    (measure?.ranks === true ? compareMeasured(a, b) : 0) ||
    a.penaltyMinutes - b.penaltyMinutes ||
    (measure?.ranks === false ? compareMeasured(a, b) : 0) ||
    a.lastMinutes - b.lastMinutes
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
 * The first team to solve each problem fully with one submission, by the time of the receipt. Only ranked teams count.
 * While an earlier submission waits for its verdict, no team is first yet.
 */
function firstSolvers(
  { rules, teams, submissions }: Ranked,
  wanted: readonly ScoredProblem[],
  hiddenFrom: number | null,
): readonly (readonly [problem: string, NodeId | undefined])[] {
  const best: (JudgedSubmission | undefined)[] = [];
  const waiting: (JudgedSubmission | undefined)[] = [];
  // Any valid answer is accepted in an optimization problem, so being first there means nothing.
  const places = new Map(wanted.flatMap(({ id, optimization }, index) => (optimization ? [] : [[id, index] as const])));
  for (const [team, made] of submissions) {
    if (!teams.has(team) || teams.get(team)?.unofficial) continue;
    for (const logged of made) {
      // With individual windows, the first team is the one that took the least time.
      const each =
        rules.starts === undefined ? logged : { ...logged, at: ownElapsedMs(rules, team, logged.at) as Instant };
      const index = places.get(each.problem);
      if (index === undefined || isBefore(best[index], each)) continue;
      if (!isScored(rules, logged) || (hiddenFrom !== null && logged.at >= hiddenFrom)) continue;
      if (isFull(rules, wanted[index] as ScoredProblem, each)) best[index] = each;
      else if (isPending(each) && !isBefore(waiting[index], each)) waiting[index] = each;
    }
  }
  return wanted.map(({ id }, index) => {
    const first = best[index];
    return [id, first === undefined || isBefore(waiting[index], first) ? undefined : first.submitter];
  });
}

function isBefore(a: JudgedSubmission | undefined, b: JudgedSubmission): boolean {
  return a !== undefined && (a.at < b.at || (a.at === b.at && a.index < b.index));
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
