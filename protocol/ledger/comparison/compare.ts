/**
 * Compares the official scoreboard with an independent one, which follows from the manifest, the teams' signatures, the
 * council's times and the judges' verdicts alone (docs/internals/results.md). The audit and every node use it.
 */
import {
  type Board,
  boardOf,
  type BoardRow,
  type CheckedReceipt,
  type Difference,
  type JudgedSubmission,
  newStandings,
  type RankChange,
  recordTeam,
  type Team,
} from "../../contest/index.ts";
import type { Hash, Instant, ListedGuest, NodeId } from "../../model/index.ts";
import { decide, type Decided } from "../../result/decisions.ts";
import { withWindows } from "../../result/outcomes.ts";
import { displayNameOf, rankedOf } from "../clusters/history.ts";
import { type Ledger, scoringRules } from "../state.ts";
import { judged, type LedgerSubmission } from "../submission.ts";
import { type Context, contextOf, unexplainedUnless } from "./context.ts";
import { ruleDifferences } from "./rules.ts";
import { compareTeam, type Registrations, registrationsOf } from "./teams.ts";
import { councilTimesOf, timeDifferences, windowDifferences } from "./times.ts";
import { compareVerdict, type VerdictHistory, verdictHistoryOf } from "./verdicts.ts";

export interface ResultComparison {
  readonly differences: readonly Difference[];
  /** The teams whose rank differs, whatever the cause. */
  readonly ranks: readonly (RankChange & { readonly team: NodeId; readonly displayName: string })[];
  readonly receipts: ReadonlyMap<NodeId, readonly CheckedReceipt[]>;
}

interface Inputs extends Context {
  /** The schedule without any decision. */
  readonly planned: Decided;
  readonly registrations: Registrations;
  readonly history: VerdictHistory;
}

interface TeamResult {
  readonly team: Team;
  readonly windows: readonly Instant[];
  readonly submissions: readonly JudgedSubmission[];
  readonly differences: readonly Difference[];
  readonly receipts: readonly CheckedReceipt[];
}

/** Ranking this many takes a few milliseconds. */
const SUBMISSIONS_PER_STEP = 5000;

/** The contest must have protocol 7 or later. In older ones, the fold refuses any other scoreboard than the log's. */
export function compareResults(ledger: Ledger): ResultComparison {
  const steps = comparisonSteps(ledger);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** The same in short steps. The outcome is void if the results change in between. */
export function* comparisonSteps(ledger: Ledger): Generator<void, ResultComparison> {
  const context = contextOf(ledger);
  yield;
  const planned = decide(ledger.basis, []);
  const inputs = { ...context, planned, registrations: registrationsOf(context), history: verdictHistoryOf(context) };
  const results: TeamResult[] = [];
  for (const team of rankedOf(ledger.maps)) {
    yield;
    results.push(resultOfTeam(inputs, team));
  }
  const independent = rowsOf(yield* independentBoard(inputs, results));
  const official = rowsOf(boardOf(ledger.standings, null));
  const found = [...ruleDifferences(context), ...results.flatMap(({ differences }) => differences)];
  const differences = [...found, ...remainingDifferences(context, found, independent, official)];

  const nameOf = (team: NodeId): string => displayNameOf(ledger.maps, team) ?? official.get(team)?.displayName ?? "";
  const rankOf = (team: NodeId): RankChange => ({
    before: independent.get(team)?.rank || null,
    after: official.get(team)?.rank || null,
  });
  const ranks = [...independent.keys()].map((team) => ({ team, displayName: nameOf(team), ...rankOf(team) }));
  return {
    differences: differences.map((each) =>
      each.team === undefined ? each : { ...each, displayName: nameOf(each.team), rank: rankOf(each.team) },
    ),
    ranks: differences.length === 0 ? [] : ranks.filter(({ before, after }) => before !== after),
    receipts: new Map(results.map(({ team, receipts }) => [team.id, receipts])),
  };
}

function resultOfTeam(inputs: Inputs, listed: ListedGuest): TeamResult {
  const { ledger, decided, planned, history, registrations } = inputs;
  const { id: team } = listed;
  const official = new Map(ledger.standings.submissions.get(team)?.map((each) => [each.id, each]));
  // An extension is one difference, not one for each submission that it lets in. But an end that was moved back
  // afterwards must not hide the submissions that it cuts off.
  const wasCutOff = (id: Hash): boolean =>
    !official.has(id) && ledger.facts.result.councilStamps.get(id)?.some(({ isOpen }) => isOpen) === true;
  const scheduled = councilTimesOf(inputs, decided, team, wasCutOff);
  const { windows, outcomes } = councilTimesOf(inputs, planned, team);
  const times = new Map(outcomes.flatMap(({ fact, status, at }) => (status === "counts" ? [[fact.id, at]] : [])));

  const differences = [...timeDifferences(inputs, scheduled, official)];
  const changed = new Set(differences.map(({ submission }) => submission));
  const submissions: JudgedSubmission[] = [];
  const receipts: CheckedReceipt[] = [];
  let firstBlock = Number.POSITIVE_INFINITY;
  for (const { fact, status } of scheduled.outcomes) {
    const logged = ledger.submissions.get(fact.id) as LedgerSubmission;
    const isPractice = status !== "counts" && !official.has(fact.id) && !changed.has(fact.id);
    // Someone who joins only to practise after the final results has no place in them.
    if (!isPractice || logged.block <= inputs.horizon) firstBlock = Math.min(firstBlock, logged.block);
    if (isPractice) continue;
    const { independent: verdict, differences: steps } = compareVerdict(inputs, history, logged);
    const at = times.get(fact.id);
    if (at !== undefined)
      submissions.push(
        judged({ ...logged, at, verdict, afterEnd: true, finalFigures: undefined, override: undefined }),
      );
    if (official.has(fact.id)) differences.push(...steps);
    const counts = official.has(fact.id) && ledger.standings.teams.has(team);
    receipts.push({ submission: fact.id, counts, at: logged.at });
  }
  const compared = compareTeam(inputs, registrations, listed, firstBlock);
  const starts = scheduled.outcomes.length === 0 ? [] : windowDifferences(inputs, team, scheduled);
  return {
    team: compared.team,
    windows,
    submissions: submissions.sort((a, b) => a.index - b.index),
    differences: [...compared.differences, ...starts, ...differences].map((each) => ({ ...each, team })),
    receipts,
  };
}

function* independentBoard({ ledger, planned }: Inputs, results: readonly TeamResult[]): Generator<void, Board> {
  const windows = results
    .filter((each) => each.windows.length > 0)
    .map((each) => [each.team.id, each.windows] as const);
  const rules = { ...scoringRules(ledger.basis), ...withWindows(planned.timeline, new Map(windows)) };
  const standings = newStandings(
    rules,
    results.map(({ team }) => team),
  );
  let unranked = 0;
  for (const { team, submissions } of results) {
    recordTeam(standings, team.id, submissions);
    unranked += submissions.length;
    if (unranked < SUBMISSIONS_PER_STEP) continue;
    // The standings keep the rows that they have worked out.
    boardOf(standings, null);
    unranked = 0;
    yield;
  }
  return boardOf(standings, null);
}

function rowsOf({ rows }: Board): ReadonlyMap<NodeId, BoardRow> {
  return new Map(rows.map((row) => [row.team, row]));
}

function totalsOf(row: BoardRow): string {
  return [row.solved, row.penaltyMinutes, row.penaltySeconds, row.pointsMicros, row.measured].join();
}

/** Compares the rows themselves, so that a trick which the other checks do not know of still shows. */
function remainingDifferences(
  context: Context,
  found: readonly Difference[],
  independent: ReadonlyMap<NodeId, BoardRow>,
  official: ReadonlyMap<NodeId, BoardRow>,
): readonly Difference[] {
  const concerned = new Set(found.map(({ team }) => team));
  // In an optimization problem, one team's result changes everyone's points.
  const isRelative = context.ledger.standings.rules.problems.some(({ optimization }) => optimization !== undefined);
  const concernsAll = concerned.has(undefined) || (isRelative && found.length > 0);
  return [...official].flatMap(([team, row]): Difference[] => {
    const expected = independent.get(team);
    if (expected === undefined) return [{ type: "team-added", team, ...unexplainedUnless(context, context.isForked) }];
    if (concernsAll || concerned.has(team) || totalsOf(row) === totalsOf(expected)) return [];
    return [{ type: "total", team, ...unexplainedUnless(context, false) }];
  });
}
