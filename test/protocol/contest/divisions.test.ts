/** Precision, penalty in seconds, adjustments and divisions, on the scoreboard and in what follows from it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { icpcResultsCsv, icpcResultsTsv, standingsCsv, standingsHtml } from "../../../protocol/contest/export/index.ts";
import {
  awardsOf,
  boardOf,
  boardOfDivision,
  ceremonyOf,
  firstStage,
  lineOfPlace,
  newStandings,
  nextStage,
  partOf,
  record,
  runningPointsOf,
  setTeams,
  unusedMedalNotes,
} from "../../../protocol/contest/index.ts";

const PROBLEMS = ["a", "b"].map((id) => ({ id, label: id, name: id, pointsMicros: 100e6, fullScoreMicros: 100e6 }));
const RULES = {
  type: "icpc",
  startsAt: 0,
  durationMs: 18e6,
  penaltyMinutes: 20,
  freezeMs: null,
  compileErrorPenalty: false,
  scoreMode: "max",
  problems: PROBLEMS,
};

/** A submission is a team, a problem, its second, and its verdict or its points in millionths. */
function standingsOf(rules, teams, submissions) {
  const standings = newStandings(
    { ...RULES, ...rules },
    Object.entries(teams).map(([id, details]) => ({ id, displayName: id, ...details })),
  );
  for (const [index, [submitter, problem, seconds, result]] of submissions.entries()) {
    const judged = typeof result === "number" ? { verdict: "WA", scoreMicros: result } : { verdict: result };
    record(standings, { id: `${index}`, submitter, problem, at: seconds * 1000, index, ...judged });
  }
  return standings;
}

const rowsOf = (standings, field) =>
  boardOf(standings, null).rows.map((row) => `${row.rank} ${row.team} ${row[field]}`);
const TWO = { x: {}, y: {} };
const points = (rules, submissions) => rowsOf(standingsOf({ type: "ioi", ...rules }, TWO, submissions), "pointsMicros");

test("precision: equal shown totals share a rank, and older contests keep their millionths", () => {
  const thirds = [
    ["x", "a", 1, 66_666_667],
    ["y", "a", 1, 33_333_333],
    ["y", "b", 1, 33_333_333],
  ];
  assert.deepEqual(points({ scorePrecision: 2 }, thirds), ["1 x 66670000", "1 y 66670000"]);
  assert.deepEqual(points({}, thirds), ["1 x 66666667", "2 y 66666666"]);
  const eighths = [
    ["x", "a", 1, 125_000],
    ["y", "a", 1, 41_666],
    ["y", "b", 1, 83_333],
  ];
  assert.deepEqual(points({ scorePrecision: 2 }, eighths), ["1 x 130000", "1 y 130000"]);
  const problems = PROBLEMS.map((problem) => ({ ...problem, scorePrecision: 0 }));
  assert.deepEqual(points({ scorePrecision: 2, problems }, thirds), ["1 x 67000000", "2 y 66000000"]);
});

test("penalty: each way of rounding gives its own order", () => {
  const solves = [
    ["x", "a", 59, "AC"],
    ["x", "b", 119, "AC"],
    ["y", "a", 60, "AC"],
    ["y", "b", 61, "AC"],
  ];
  const penalties = (rules, field = "penaltyMinutes") => rowsOf(standingsOf(rules, TWO, solves), field);
  assert.deepEqual(penalties({}), ["1 x 1", "2 y 2"]);
  assert.deepEqual(penalties({ penaltyRounding: "total" }), ["1 x 2", "1 y 2"]);
  assert.deepEqual(penalties({ penaltyRounding: "none" }, "penaltySeconds"), ["1 y 121", "2 x 178"]);
});

test("shared ranks: the last solve breaks no tie", () => {
  const solves = [
    ["x", "a", 0, "AC"],
    ["x", "b", 240, "AC"],
    ["y", "a", 120, "AC"],
    ["y", "b", 120, "AC"],
  ];
  assert.deepEqual(rowsOf(standingsOf({}, TWO, solves), "solved"), ["1 y 2", "2 x 2"]);
  assert.deepEqual(rowsOf(standingsOf({ sharedRanks: true }, TWO, solves), "solved"), ["1 x 2", "1 y 2"]);
});

test("adjustments: they move a team, stop at zero, and are exported with their reason", () => {
  const adjustments = { x: { pointsMicros: -80e6, penaltyMinutes: 0, reason: "a phone" } };
  const standings = standingsOf({ type: "ioi", adjustments }, TWO, [
    ["x", "a", 1, 50e6],
    ["y", "a", 1, 10e6],
  ]);
  assert.deepEqual(rowsOf(standings, "pointsMicros"), ["1 y 10000000", "2 x 0"]);
  assert.match(standingsCsv({ board: boardOf(standings, null) }), /a phone \(-80\)/);
});

test("running points: subtasks add up over submissions", () => {
  const made = [
    [30e6, 0],
    [0, 70e6],
  ].map((groupScoresMicros, index) => ({
    id: `${index}`,
    submitter: "x",
    problem: "a",
    at: index,
    index,
    verdict: "WA",
    groupScoresMicros,
  }));
  assert.deepEqual(
    [...runningPointsOf({ ...RULES, type: "ioi", scoreMode: "max_subtask" }, PROBLEMS[0], made).values()],
    [30e6, 100e6],
  );
});

const TEAMS = {
  jury: { hidden: true },
  sponsor: { division: "Companies" },
  one: { externalId: "901", category: "North" },
  two: { externalId: "902", category: "North" },
  none: { externalId: "903" },
};
const SOLVES = [
  ["jury", "a", 1, "AC"],
  ["sponsor", "a", 60, "AC"],
  ["sponsor", "b", 60, "AC"],
  ["one", "a", 120, "AC"],
  ["two", "a", 300, "AC"],
];
const MEDALS = { gold: 1, silver: 0, bronze: 0, divisions: { companies: { gold: 0, silver: 1, bronze: 0 } } };

test("divisions: each has its own ranks, medals and first solves, and a hidden team has no row", () => {
  const standings = standingsOf({}, TEAMS, SOLVES);
  assert.deepEqual(rowsOf(standings, "solved"), ["1 one 1", "2 two 1", "3 none 0", "1 sponsor 2"]);
  const awards = () =>
    [...awardsOf(boardOf(standings, null), MEDALS)].map(
      ([team, all]) => `${team}: ${all.map((award) => award.medal ?? award.type).join()}`,
    );
  assert.deepEqual(awards(), ["one: winner,gold,first", "sponsor: winner,silver,first,first"]);
  setTeams(
    standings,
    [...standings.teams.values()].map(({ division: _division, ...team }) => team),
  );
  assert.deepEqual(awards(), ["sponsor: winner,gold,first,first"]);
});

test("divisions: the ceremony ends at the scoreboard, with adjustments and seconds", () => {
  const adjustments = { one: { pointsMicros: 0, penaltyMinutes: 4, reason: "noise" } };
  const standings = standingsOf({ adjustments, penaltyRounding: "none" }, TEAMS, SOLVES);
  const whole = boardOf(standings, null);
  const ceremony = ceremonyOf(boardOf(standings, 0), whole, new Map());
  let last = firstStage(ceremony);
  for (let stage = last; stage !== null; stage = nextStage(ceremony, stage)) last = stage;
  assert.deepEqual(last.rows, whole.rows);
  assert.equal(whole.rows[0].team, "two");
});

test("results.tsv: ICPC ids, awards and group winners", () => {
  const board = boardOfDivision(boardOf(standingsOf({}, TEAMS, SOLVES), null), undefined);
  assert.deepEqual(icpcResultsTsv({ board, medals: MEDALS }).split("\n"), [
    "results\t1",
    "901\t1\tGold Medal\t1\t2\t2\tNorth",
    "902\t2\tRanked\t1\t5\t5\t",
    "903\t\tHonorable\t0\t0\t0\t",
    "",
  ]);
});

test("the ICPC's CSV: its columns, and one medal of each kind unless the contest says otherwise", () => {
  const board = boardOfDivision(boardOf(standingsOf({}, TEAMS, SOLVES), null), undefined);
  assert.deepEqual(icpcResultsCsv({ board }).split("\r\n"), [
    "teamId,rank,medalCitation,problemsSolved,totalTime,lastProblemTime,siteCitation,citation",
    "901,1,Gold Medal,1,2,2,North,",
    "902,2,Silver Medal,1,5,5,,",
    "903,,Honorable,0,0,0,,",
    "",
  ]);
});

test("divisions: each has a heading, also in a part of the scoreboard, and medals for an unknown one are noted", () => {
  const teams = { x: { division: "A" }, y: { division: "<B>" }, z: { division: "A" } };
  const board = boardOf(standingsOf({}, teams, []), null);
  const { divisions } = partOf(board, null, undefined, 2, 1);
  assert.deepEqual(
    [0, 1, 2].map((place) => lineOfPlace(divisions, place)),
    [1, 3, 4],
  );
  assert.match(standingsHtml({ contestName: "", board }), /<h2>&lt;B&gt;<.*>y<.*<h2>A<.*>x</s);
  assert.match(
    unusedMedalNotes({ divisions: { a: {}, C: {} } }, board.rows).join(),
    /^"medals" names the division "C"/,
  );
});
