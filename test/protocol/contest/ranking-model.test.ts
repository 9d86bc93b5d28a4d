/**
 * Whole rankings against a model that shares no code with the product. The contests have few distinct times and scores,
 * so most teams are tied on the first criteria and every tie-break gets to decide.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf, newStandings, record } from "../../../protocol/contest/index.ts";
import { fc } from "../../support/properties.ts";

const START = 1_800_000_000_000;
const DURATION_SECONDS = 300;
const PENALTY_MINUTES = 1;
const PROBLEMS = ["a", "b", "c"];
const TEAMS = ["ann", "bob", "cid", "dee", "eve", "fay"];
const GROUP_POINTS = 50;
const MICROS = 1_000_000;

const attempt = fc.record({
  team: fc.constantFrom(...TEAMS),
  problem: fc.constantFrom(...PROBLEMS),
  second: fc.constantFrom(0, 30, 60, 90, 120, 180, 240, DURATION_SECONDS),
  verdict: fc.constantFrom("AC", "AC", "AC", "AC", "AC", "WA", "WA", "CE", "JE", undefined),
  solvedGroup: fc.constantFrom(0, 1, null),
  cost: fc.constantFrom(1, 2),
});

const contestOf = (rules) =>
  fc.record({
    rules: fc.record({ compileErrorPenalty: fc.boolean(), ...rules }),
    attempts: fc.array(attempt, { minLength: 15, maxLength: 40 }),
    frozenAt: fc.constantFrom(null, null, 180),
    unofficial: fc.subarray(TEAMS, { maxLength: 1 }),
    hidden: fc.subarray(TEAMS, { maxLength: 1 }),
    juniors: fc.subarray(TEAMS, { maxLength: 3 }),
    penalized: fc.subarray(TEAMS, { maxLength: 1 }),
  });

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);
const groupsOf = ({ verdict, solvedGroup }) =>
  [0, 1].map((group) => (verdict === "AC" || (verdict === "WA" && solvedGroup === group) ? GROUP_POINTS : 0));

/** For each problem, the team's attempts whose verdicts are shown, in order. */
function shownAttempts({ attempts, frozenAt, rules }, team) {
  const shown = attempts
    .filter((each) => each.team === team && each.second < (frozenAt ?? DURATION_SECONDS))
    .filter(({ verdict }) => verdict === "AC" || verdict === "WA" || (verdict === "CE" && rules.compileErrorPenalty))
    .toSorted((a, b) => a.second - b.second);
  return PROBLEMS.map((problem) => shown.filter((each) => each.problem === problem));
}

const isAccepted = ({ verdict }) => verdict === "AC";
const bestCost = (attempts) => Math.min(...attempts.filter(isAccepted).map(({ cost }) => cost));

/** The criteria in the order of their weight. Less is better in each. */
function icpcCriteria(contest, team) {
  const { rankBy, tieBreak, penaltyRounding } = contest.rules;
  const solved = shownAttempts(contest, team).filter((attempts) => attempts.some(isAccepted));
  const seconds = solved.map((attempts) => attempts.find(isAccepted).second);
  const wholeMinutes = seconds.map((second) => Math.floor(second / 60));
  const exactMinutes = seconds.map((second) => second / 60);
  const rejected = sum(solved.map((attempts) => attempts.findIndex(isAccepted)));
  const added = rejected * PENALTY_MINUTES + (contest.penalized.includes(team) ? 1 : 0);
  const exact = sum(exactMinutes) + added;
  const penalty = { none: exact, total: Math.floor(exact) }[penaltyRounding] ?? sum(wholeMinutes) + added;
  const cost = sum(solved.map(bestCost));
  const lastSolve = Math.max(0, ...(penaltyRounding === "none" ? exactMinutes : wholeMinutes));
  return [-solved.length, rankBy ? cost : 0, penalty, tieBreak && !rankBy ? cost : 0, lastSolve];
}

function ioiCriteria(contest, team) {
  const { scoreMode } = contest.rules;
  const points = shownAttempts(contest, team).map((attempts) => {
    const scores = attempts.map(groupsOf);
    if (scoreMode === "last") return sum(scores.at(-1) ?? []);
    if (scoreMode === "max") return Math.max(0, ...scores.map(sum));
    return sum([0, 1].map((group) => Math.max(0, ...scores.map((score) => score[group]))));
  });
  return [-Math.max(0, sum(points) - (contest.penalized.includes(team) ? GROUP_POINTS : 0))];
}

const compare = (a, b) => a.criteria.map((each, place) => each - b.criteria[place]).find((by) => by !== 0) ?? 0;
const isAhead = (rival, row) => rival.isRanked && rival.division === row.division && compare(rival, row) < 0;

/** A team's rank is one more than the number of ranked teams in its division that are strictly better. */
function modelRanking(contest, criteriaOf) {
  const rows = TEAMS.filter((team) => !contest.hidden.includes(team)).map((team) => ({
    team,
    division: contest.juniors.includes(team) ? 1 : 0,
    isRanked: !contest.unofficial.includes(team),
    criteria: criteriaOf(contest, team),
  }));
  return rows
    .toSorted((a, b) => a.division - b.division || compare(a, b))
    .map((row) => `${row.isRanked ? 1 + rows.filter((rival) => isAhead(rival, row)).length : 0} ${row.team}`);
}

function productRanking(contest, type) {
  const adjustment = { pointsMicros: -GROUP_POINTS * MICROS, penaltyMinutes: 1, reason: "" };
  const full = 2 * GROUP_POINTS * MICROS;
  const rules = {
    type,
    startsAt: START,
    durationMs: DURATION_SECONDS * 1000,
    penaltyMinutes: PENALTY_MINUTES,
    freezeMs: null,
    scoreMode: "max",
    problems: PROBLEMS.map((id) => ({ id, label: id, name: id, pointsMicros: full, fullScoreMicros: full })),
    adjustments: Object.fromEntries(contest.penalized.map((team) => [team, adjustment])),
    ...contest.rules,
  };
  const teams = TEAMS.toReversed().map((id) => ({
    id,
    displayName: id,
    ...(contest.unofficial.includes(id) && { unofficial: true }),
    ...(contest.hidden.includes(id) && { hidden: true }),
    ...(contest.juniors.includes(id) && { division: "junior" }),
  }));
  const standings = newStandings(rules, teams);
  const hiddenFrom = contest.frozenAt === null ? null : START + contest.frozenAt * 1000;
  for (const [index, each] of contest.attempts.entries()) {
    const { team, problem, second, verdict, cost } = each;
    const groupScoresMicros = groupsOf(each).map((points) => points * MICROS);
    const result = verdict && { verdict, groupScoresMicros, scoreMicros: sum(groupScoresMicros), measured: cost };
    record(standings, { id: `${index}`, index, submitter: team, problem, at: START + second * 1000, ...result });
    // The later boards are then updates of an earlier one, as at a node.
    if (index === 10) boardOf(standings, hiddenFrom);
  }
  return boardOf(standings, hiddenFrom).rows.map(({ rank, team }) => `${rank} ${team}`);
}

const measure = fc.constantFrom(undefined, undefined, "time");
const ICPC = { rankBy: measure, tieBreak: measure, penaltyRounding: fc.constantFrom(undefined, "total", "none") };
const IOI = { scoreMode: fc.constantFrom("max", "max_subtask", "last") };

for (const [type, rules, criteriaOf, numRuns] of [
  ["icpc", ICPC, icpcCriteria, 600],
  ["ioi", IOI, ioiCriteria, 150],
] as const) {
  const matches = (contest) => assert.deepEqual(productRanking(contest, type), modelRanking(contest, criteriaOf));
  test(`ranking: ${type}: contests that are full of ties: every rank and the order of the rows match the model`, () =>
    fc.assert(fc.property(contestOf(rules), matches), { numRuns }));
}
