/**
 * Compares the official scoreboard with an independent one, which follows from the manifest, the teams' signatures, the
 * council's times and the judges' verdicts alone (docs/internals/results.md). The audit and every node use it.
 */
import {
  type Board,
  boardOf,
  type BoardRow,
  type CheckedReceipt,
  type Correction,
  type Difference,
  isClaim,
  type JudgedSubmission,
  type Loss,
  newStandings,
  type RankChange,
  rankingOf,
  recordTeam,
  type Team,
} from "../../contest/index.ts";
import type { Hash, Instant, ListedGuest, NodeId } from "../../model/index.ts";
import { decide, type Decided } from "../../result/decisions.ts";
import { withWindows } from "../../result/outcomes.ts";
import { acceptanceOf } from "../claims.ts";
import { displayNameOf, rankedOf } from "../clusters/history.ts";
import { type Ledger, scoringRules } from "../state.ts";
import { judged, type LedgerSubmission, type LedgerVerdict } from "../submission.ts";
import { supposing } from "../supposing.ts";
import { type Context, contextOf, unexplainedUnless } from "./context.ts";
import { withRankChanges } from "./incomplete.ts";
import { correctionsOf, lostRank, lostScore } from "./losses.ts";
import { signedWorkOf } from "./signed-work.ts";
import { ruleDifferences } from "./rules.ts";
import { compareTeam, type Registrations, registrationsOf } from "./teams.ts";
import { type CouncilTimes, councilTimesOf, timeDifferences, windowDifferences } from "./times.ts";
import { compareVerdict, type VerdictHistory, verdictHistoryOf } from "./verdicts.ts";

export interface ResultComparison {
  readonly differences: readonly Difference[];
  /** The teams whose rank differs, whatever the cause. */
  readonly ranks: readonly (RankChange & { readonly team: NodeId; readonly displayName: string })[];
  readonly receipts: ReadonlyMap<NodeId, readonly CheckedReceipt[]>;
  /** They leave out what announced corrections have changed. */
  readonly losses: ReadonlyMap<NodeId, Loss>;
  /** What announced corrections have changed in each team's score, for better or worse. */
  readonly corrections: ReadonlyMap<NodeId, Correction>;
  /** The decisions behind those corrections. */
  readonly announced: ReadonlySet<Hash>;
}

interface Inputs extends Context {
  /** The schedule without any decision. */
  readonly planned: Decided;
  readonly registrations: Registrations;
  readonly history: VerdictHistory;
}

/** What counts for a team by the council's times and the judges' verdicts. */
interface Counted {
  readonly windows: readonly Instant[];
  readonly submissions: readonly JudgedSubmission[];
}

interface TeamResult {
  readonly team: Team;
  /** Under the manifest's schedule, and under the one that was decided. */
  readonly planned: Counted;
  readonly decided: Counted;
  /** The same after announced corrections. Absent if they have changed none of its verdicts. */
  readonly corrected: Pick<TeamResult, "planned" | "decided"> | undefined;
  readonly delays: readonly Difference[];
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

/** The differences that only the final results make, if finalizing again would change a rank. */
export function outdatedIn({ differences }: ResultComparison): readonly Difference[] {
  return differences.filter(({ changesRank, awaitsVerdict }) => changesRank === true && awaitsVerdict !== true);
}

/** `compareResults` in short steps. The outcome is void if the results change in between. */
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
  const independent = rowsOf(yield* independentBoard(inputs, results, "planned"));
  const isAsPlanned = JSON.stringify(context.decided.timeline) === JSON.stringify(planned.timeline);
  const rescheduled = isAsPlanned ? independent : rowsOf(yield* independentBoard(inputs, results, "decided"));
  const corrected = results.some((each) => each.corrected)
    ? results.map((each) => ({ ...each, ...each.corrected }))
    : undefined;
  const expected = {
    independent: corrected ? rowsOf(yield* independentBoard(inputs, corrected, "planned")) : independent,
    rescheduled: corrected ? rowsOf(yield* independentBoard(inputs, corrected, "decided")) : rescheduled,
  };
  const official = rowsOf(boardOf(ledger.standings, null));
  const found = withDecisions(
    context,
    results.flatMap(({ differences }) => differences),
  );
  const changes = [...found, ...remainingDifferences(context, found, independent, official)];
  yield;
  const differences = [...withRankChanges(ledger, changes, official), ...results.flatMap(({ delays }) => delays)];

  const undelayed = rowsWithOwnTimes(ledger, differences.filter(isClaim));
  const nameOf = (team: NodeId): string => displayNameOf(ledger.maps, team) ?? official.get(team)?.displayName ?? "";
  const rankOf = (team: NodeId): RankChange => ({
    before: independent.get(team)?.rank || null,
    after: official.get(team)?.rank || null,
  });
  const ranks = [...independent.keys()].map((team) => ({ team, displayName: nameOf(team), ...rankOf(team) }));
  const described = (difference: Difference): Difference => {
    const { team, type, basis } = difference;
    if (team === undefined) return difference;
    if (isClaim(difference)) {
      // Both scoreboards contain the delay, so comparing them would say that it has cost nothing.
      const [before, { after }] = [undelayed.get(team)?.rank || null, rankOf(team)];
      const hasCostRank = before !== null && after !== null && before < after;
      return { ...difference, displayName: nameOf(team), ...(hasCostRank && { rank: { before, after } }) };
    }
    const row = type === "team-omitted" && basis !== "decision" ? rescheduled.get(team) : undefined;
    return { ...difference, displayName: nameOf(team), rank: rankOf(team), ...(row && { row }) };
  };
  return {
    differences: differences.map(described),
    ranks: changes.length === 0 ? [] : ranks.filter(({ before, after }) => before !== after),
    receipts: new Map(results.map(({ team, receipts }) => [team.id, receipts])),
    losses: lossesOf(ledger, changes, { ...expected, official }),
    corrections: correctionsOf(ledger, rescheduled, expected.rescheduled),
    announced: inputs.history.announced,
  };
}

/** The scoreboard if all these delayed submissions counted from when their teams signed them. */
function rowsWithOwnTimes(ledger: Ledger, delays: readonly Difference[]): ReadonlyMap<NodeId, BoardRow> {
  const actions = delays.flatMap(({ submission: id }) => {
    const [submission, fact] = [id && ledger.submissions.get(id), id && ledger.facts.result.teamFacts.get(id)];
    return submission && fact ? [acceptanceOf({ submission, at: fact.signedAt })] : [];
  });
  if (actions.length === 0) return new Map();
  return rowsOf(boardOf(supposing(ledger, { actions, at: ledger.blockAt }).standings, null));
}

/** Adds the decisions, apart from those that already explain a difference of their team. */
function withDecisions(context: Context, effects: readonly Difference[]): readonly Difference[] {
  const listed = new Set(effects.map(keyOf));
  // A reset can come in one command with a new name, but it has effects that no scoreboard shows.
  const decisions = ruleDifferences(context).filter((each) => each.type === "login" || !listed.has(keyOf(each)));
  return [...decisions, ...effects];
}

/**
 * Ranks are compared under the official schedule, because no one has lost by a fire alarm or by a classmate's extra
 * time. The manifest's schedule shows whether that schedule has cut off the team's own work.
 */
function lossesOf(
  ledger: Ledger,
  changes: readonly Difference[],
  boards: Readonly<Record<"independent" | "rescheduled" | "official", ReadonlyMap<NodeId, BoardRow>>>,
): ReadonlyMap<NodeId, Loss> {
  const losses = new Map<NodeId, Loss>();
  if (changes.length === 0) return losses;
  const named = new Set(changes.map(({ team }) => team));
  for (const [team, before] of boards.rescheduled) {
    const after = boards.official.get(team);
    // It has joined only to practise.
    if (after === undefined && !named.has(team)) continue;
    const asPlanned = boards.independent.get(team) ?? before;
    const score = after && (lostScore(ledger, before, after) ?? lostScore(ledger, asPlanned, after));
    const loss = score ?? lostRank(before, after);
    if (loss !== undefined) losses.set(team, loss);
  }
  return losses;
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

  const differences = [...timeDifferences(inputs, scheduled, official)];
  const changed = new Set(differences.map(({ submission }) => submission));
  const verdicts = new Map<Hash, LedgerVerdict | null>();
  const corrections = new Map<Hash, LedgerVerdict | null>();
  let firstBlock = Number.POSITIVE_INFINITY;
  for (const { fact, status } of scheduled.outcomes) {
    const logged = ledger.submissions.get(fact.id) as LedgerSubmission;
    const isPractice = status !== "counts" && !official.has(fact.id) && !changed.has(fact.id);
    // Someone who joins only to practise after the final results has no place in them.
    if (!isPractice || logged.block <= inputs.horizon) firstBlock = Math.min(firstBlock, logged.block);
    if (isPractice) continue;
    const { independent: verdict, corrected, differences: steps } = compareVerdict(inputs, history, logged);
    verdicts.set(fact.id, verdict);
    if (corrected !== verdict) corrections.set(fact.id, corrected);
    if (official.has(fact.id)) differences.push(...steps);
  }
  const countedBy = ({ windows, outcomes }: CouncilTimes, known = verdicts): Counted => {
    const submissions = outcomes.flatMap(({ fact, status, at }) => {
      if (status !== "counts") return [];
      const logged = ledger.submissions.get(fact.id) as LedgerSubmission;
      // After an early end, practice shows what a team was still working on, but only until the results are final.
      if (!verdicts.has(fact.id) && logged.block > (ledger.facts.final?.block ?? Infinity)) return [];
      const verdict = known.has(fact.id) ? (known.get(fact.id) ?? null) : logged.verdict;
      // A forced finalization has counted the verdict without its source.
      const lacksSource = logged.lacksSource === true && logged.finalFigures === undefined;
      const unruled = { finalFigures: undefined, override: undefined, lacksSource };
      return [judged({ ...logged, at, verdict, afterEnd: true, ...unruled })];
    });
    return { windows, submissions: submissions.sort((a, b) => a.index - b.index) };
  };
  const compared = compareTeam(inputs, registrations, listed, firstBlock);
  const starts = scheduled.outcomes.length === 0 ? [] : windowDifferences(inputs, team, scheduled);
  const asPlanned = councilTimesOf(inputs, planned, team);
  const latest = corrections.size === 0 ? undefined : new Map([...verdicts, ...corrections]);
  return {
    team: compared.team,
    planned: countedBy(asPlanned),
    decided: countedBy(scheduled),
    corrected: latest && { planned: countedBy(asPlanned, latest), decided: countedBy(scheduled, latest) },
    differences: [...compared.differences, ...starts, ...differences].map((each) => ({ ...each, team })),
    ...signedWorkOf(inputs, team, official, differences),
  };
}

function* independentBoard(
  inputs: Inputs,
  teams: readonly TeamResult[],
  schedule: "planned" | "decided",
): Generator<void, Board> {
  const results = teams.map((each) => ({ team: each.team, ...each[schedule] }));
  const windows = results
    .filter((each) => each.windows.length > 0)
    .map((each) => [each.team.id, each.windows] as const);
  const rules = { ...scoringRules(inputs.ledger.basis), ...withWindows(inputs[schedule].timeline, new Map(windows)) };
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
    rankingOf(standings, null);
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

/** These decisions change a total only through a submission, which is then listed too. */
const INDIRECT: ReadonlySet<Difference["type"]> = new Set([
  "clock",
  "disputes",
  "finalized",
  "outage-accepted",
  "outage-rejected",
  "rejudging",
]);

/** Compares the rows themselves, so that a trick which the other checks do not know of still shows. */
function remainingDifferences(
  context: Context,
  found: readonly Difference[],
  independent: ReadonlyMap<NodeId, BoardRow>,
  official: ReadonlyMap<NodeId, BoardRow>,
): readonly Difference[] {
  const concerned = new Set(found.filter(({ type }) => !INDIRECT.has(type)).map(({ team }) => team));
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

function keyOf({ decision, team }: Difference): string {
  return `${decision}/${team}`;
}
