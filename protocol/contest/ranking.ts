/**
 * All teams' rows in the scoreboard's order, with their totals. A verdict moves one row, and perhaps changes the first
 * solver. It can change the ranks of thousands, so ranks are not stored: a binary search finds that of a shown row.
 */
import type { NodeId } from "../model/index.ts";
import type { Board, BoardCell, BoardRow } from "./board.ts";
import { cellOf, countsLast } from "./cell.ts";
import { copyOfRace, newRace, type Race, updateRace } from "./first-solvers.ts";
import { compare, type Comparison, copyOfComparison, newComparison } from "./relative.ts";
import { matches, type RowTest } from "./row-filter.ts";
import {
  compareDivisions,
  compareRows,
  orderOf,
  overallOrderOf,
  rowOrderOf,
  summed,
  type UnrankedRow,
  withRank,
  withRanks,
} from "./rows.ts";
import type { Ranked, ScoredProblem, ScoringRules, Team } from "./rules.ts";
import { countBefore, placeIn, replaceIn } from "./sorted.ts";

export type { Ranked };
export type Submissions = Ranked["submissions"];

/** Each selection costs every verdict a binary search. One that was dropped costs its next reader a scan. */
const SELECTIONS_MAX = 64;

/** The rows that match a filter, in the scoreboard's order. */
interface Selection {
  readonly test: RowTest;
  readonly rows: UnrankedRow[];
}

export interface Ranking {
  readonly hiddenFrom: number | null;
  /** The scoreboard without its rows. */
  readonly head: Omit<Board, "rows">;
  /** In the scoreboard's order. */
  readonly rows: UnrankedRow[];
  /** Those that take no rank, in the same order. */
  readonly unofficialRows: UnrankedRow[];
  /** The ranked rows of all divisions together, best first. Undefined until someone asks for an overall rank. */
  overallRows: UnrankedRow[] | undefined;
  readonly rowOfTeam: Map<NodeId, UnrankedRow>;
  /** The number of rows that have solved each problem. */
  readonly solvedBy: number[];
  /** The number of rows with each category and each organization. */
  readonly labels: Readonly<Record<"category" | "organization", Map<string, number>>>;
  /** By filter. The one that was used longest ago is first. */
  readonly selections: Map<string, Selection>;
  /** By problem. */
  readonly races: Map<string, Race>;
  /** The cells of optimization problems, by problem. One team's verdict can change all of them. */
  readonly relative: Map<string, Comparison>;
  /** What has changed since the last update. */
  readonly changedTeams: Set<NodeId>;
  readonly changedProblems: Set<string>;
  /** Each update adds the teams whose rows it replaces. An index that follows the rows empties its own set. */
  readonly followers: Set<NodeId>[];
  /** The whole scoreboard, if someone has asked for it since the last update. */
  board: Board | undefined;
}

export function rank(ranked: Ranked, hiddenFrom: number | null): Ranking {
  const { rules, teams } = ranked;
  const ranking: Ranking = {
    hiddenFrom,
    head: { ...orderOf(rules), problems: problemsOf(rules), frozen: hiddenFrom !== null },
    rows: [],
    unofficialRows: [],
    overallRows: undefined,
    rowOfTeam: new Map(),
    solvedBy: rules.problems.map(() => 0),
    labels: { category: new Map(), organization: new Map() },
    selections: new Map(),
    races: new Map(),
    relative: new Map(),
    changedTeams: new Set(teams.keys()),
    changedProblems: new Set(rules.problems.map(({ id }) => id)),
    followers: [],
    board: undefined,
  };
  update(ranking, ranked);
  return ranking;
}

/** A copy that can change on its own. It costs a small part of ranking everyone again. */
export function copyOfRanking(ranking: Ranking): Ranking {
  const { labels, races, relative } = ranking;
  return {
    ...ranking,
    rows: [...ranking.rows],
    unofficialRows: [...ranking.unofficialRows],
    overallRows: undefined,
    rowOfTeam: new Map(ranking.rowOfTeam),
    solvedBy: [...ranking.solvedBy],
    labels: { category: new Map(labels.category), organization: new Map(labels.organization) },
    selections: new Map(),
    races: new Map(Array.from(races, ([problem, race]) => [problem, copyOfRace(race)])),
    relative: new Map(Array.from(relative, ([problem, comparison]) => [problem, copyOfComparison(comparison)])),
    changedTeams: new Set(ranking.changedTeams),
    changedProblems: new Set(ranking.changedProblems),
    followers: [],
  };
}

function problemsOf(rules: ScoringRules): Board["problems"] {
  return rules.problems.map(({ id, label, name, optimization, outputOnly }) => ({
    id,
    label,
    name,
    ...(optimization && { isRelative: true as const }),
    ...(countsLast(rules, { outputOnly }) && { countsLast: true as const }),
  }));
}

/** Reads only the submissions of the teams that have changed. */
export function update(ranking: Ranking, ranked: Ranked): void {
  const { changedTeams, changedProblems, rowOfTeam } = ranking;
  if (changedTeams.size === 0) return;
  const stale = new Set(changedTeams);
  for (const problem of ranked.rules.problems)
    if (changedProblems.has(problem.id)) for (const team of updateProblem(ranking, ranked, problem)) stale.add(team);
  changedTeams.clear();
  changedProblems.clear();

  const removed: UnrankedRow[] = [];
  const added: UnrankedRow[] = [];
  for (const id of stale) {
    const before = rowOfTeam.get(id);
    if (before !== undefined) removed.push(before);
    for (const follower of ranking.followers) follower.add(id);
    const team = ranked.teams.get(id);
    if (team === undefined || team.hidden === true) rowOfTeam.delete(id);
    else {
      const row = rowOf(ranking, ranked, team);
      rowOfTeam.set(id, row);
      added.push(row);
    }
  }
  replaceRows(ranking, removed, added);
}

/** Returns the teams whose cells have changed through other teams' submissions. */
function updateProblem(ranking: Ranking, ranked: Ranked, problem: ScoredProblem): readonly NodeId[] {
  const { races, relative, changedTeams, hiddenFrom } = ranking;
  // Any valid answer is accepted in an optimization problem, so being first there means nothing.
  if (problem.optimization !== undefined) {
    const comparison = relative.get(problem.id) ?? newComparison();
    relative.set(problem.id, comparison);
    return compare(comparison, ranked, problem, changedTeams, hiddenFrom);
  }
  const race = races.get(problem.id) ?? newRace();
  races.set(problem.id, race);
  return updateRace(race, ranked, problem, changedTeams, hiddenFrom);
}

function replaceRows(ranking: Ranking, removed: readonly UnrankedRow[], added: readonly UnrankedRow[]): void {
  const order = rowOrderOf(ranking.head);
  const replace = (rows: UnrankedRow[], belongs: (row: UnrankedRow) => boolean): void =>
    replaceIn(rows, removed.filter(belongs), added.filter(belongs), order);
  replaceIn(ranking.rows, removed, added, order);
  replace(ranking.unofficialRows, ({ unofficial }) => Boolean(unofficial));
  for (const { test, rows } of ranking.selections.values()) replace(rows, (row) => matches(test, row));
  if (ranking.overallRows !== undefined)
    replaceIn(ranking.overallRows, removed.filter(isRanked), added.filter(isRanked), overallOrderOf(ranking.head));

  for (const row of added) addToTotals(ranking, row, 1);
  for (const row of removed) addToTotals(ranking, row, -1);
  ranking.board = undefined;
}

function addToTotals({ solvedBy, labels }: Ranking, row: UnrankedRow, change: 1 | -1): void {
  for (const [column, { solved }] of row.cells.entries())
    if (solved) solvedBy[column] = (solvedBy[column] ?? 0) + change;
  for (const field of ["category", "organization"] as const) {
    const label = row[field];
    if (label === undefined) continue;
    const count = (labels[field].get(label) ?? 0) + change;
    if (count === 0) labels[field].delete(label);
    else labels[field].set(label, count);
  }
}

/** It takes time in proportion to the teams, so a view that shows only some rows reads those instead. */
export function wholeBoardOf(ranking: Ranking): Board {
  ranking.board ??= { ...ranking.head, rows: withRanks(ranking.head, ranking.rows) };
  return ranking.board;
}

/** A row's rank is one more than the number of ranked teams in its division that are strictly better. */
export function rankedRow({ head, rows, unofficialRows }: Ranking, row: UnrankedRow): BoardRow {
  if (row.unofficial) return withRank(row, 0);
  const betterIn = (list: readonly UnrankedRow[]): number =>
    countBefore(list, (other) => (compareDivisions(other, row) || compareRows(head, other, row)) < 0) -
    countBefore(list, (other) => compareDivisions(other, row) < 0);
  return withRank(row, 1 + betterIn(rows) - betterIn(unofficialRows));
}

/** The rank that a row would have if there were no divisions. */
export function overallRankOf(ranking: Ranking, row: UnrankedRow): number {
  if (!isRanked(row)) return 0;
  const { head, rows } = ranking;
  ranking.overallRows ??= rows.filter(isRanked).sort(overallOrderOf(head));
  return 1 + countBefore(ranking.overallRows, (other) => compareRows(head, other, row) < 0);
}

function isRanked({ unofficial }: UnrankedRow): boolean {
  return !unofficial;
}

/** Counts from 0 among `rows`, which are all rows or a selection. Returns -1 if the team is not among them. */
export function placeOfTeam(
  ranking: Ranking,
  team: string | null,
  rows: readonly UnrankedRow[] = ranking.rows,
): number {
  const row = ranking.rowOfTeam.get(team as NodeId);
  return row === undefined ? -1 : placeIn(rows, row, rowOrderOf(ranking.head));
}

/** The rows that match. An open scoreboard asks again after each verdict, so the selection is kept up to date. */
export function selectedRows({ rows, selections }: Ranking, test: RowTest | undefined): readonly UnrankedRow[] {
  if (test === undefined) return rows;
  const key = JSON.stringify({ ...test, favourites: test.favourites && [...test.favourites] });
  const selection = selections.get(key) ?? { test, rows: rows.filter((row) => matches(test, row)) };
  selections.delete(key);
  selections.set(key, selection);
  const [oldest = key] = selections.keys();
  if (selections.size > SELECTIONS_MAX) selections.delete(oldest);
  return selection.rows;
}

function rowOf(
  { head, races, relative, hiddenFrom }: Ranking,
  { rules, submissions }: Ranked,
  team: Team,
): UnrankedRow {
  const { id } = team;
  const mine = submissions.get(id) ?? [];
  const cells = rules.problems.map((problem) => {
    const made = mine.length === 0 ? mine : mine.filter((each) => each.problem === problem.id);
    if (made.length === 0) return untried(problem);
    const cell = relative.get(problem.id)?.cells.get(id) ?? cellOf(rules, problem, made, hiddenFrom);
    const isFirst = races.get(problem.id)?.winners.get(team.division ?? "") === id;
    return { ...cell, first: isFirst && (cell.solved || !countsLast(rules, problem)) };
  });
  const adjustment = rules.adjustments?.[id];
  return summed(adjustment === undefined ? team : { ...team, adjustment }, cells, head);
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
