/** Whole cells, rows and timelines, for the rules that the scoreboard's larger tests run without looking at them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { cellOf, isFull, measuredIn, pointsOf, runningPointsOf, scoreFor } from "../../../protocol/contest/cell.ts";
import { countedSubmissions } from "../../../protocol/contest/counted.ts";
import {
  boardOfDivision,
  divisionNamed,
  divisionsOf,
  unknownDivisionText,
} from "../../../protocol/contest/divisions.ts";
import { withOverride } from "../../../protocol/contest/overrides.ts";
import { roundedPoints } from "../../../protocol/contest/precision.ts";
import { replayFrom } from "../../../protocol/contest/replay.ts";
import { boardOf, newStandings, record, signedBoardOf } from "../../../protocol/contest/standings.ts";
import {
  currentStart,
  extraTimeFromNow,
  isScored,
  ownTimeline,
  ownTimelineAt,
  withOvertime,
} from "../../../protocol/contest/windows.ts";

const MINUTE = 60_000;
const PROBLEM = { id: "a", label: "A", name: "Apples", pointsMicros: 1000, fullScoreMicros: 100 };
const ICPC = {
  type: "icpc",
  startsAt: 0,
  durationMs: 60 * MINUTE,
  penaltyMinutes: 20,
  freezeMs: null,
  compileErrorPenalty: false,
  scoreMode: "max",
  problems: [PROBLEM],
};
const IOI = { ...ICPC, type: "ioi" };
const EMPTY = {
  problem: "a",
  attempts: 0,
  pending: 0,
  solved: false,
  minutes: null,
  penaltyMinutes: 0,
  pointsMicros: 0,
};

/** The n-th is made in minute n, counting from 1. */
const made = (results, submitter = "ann") =>
  results.map((result, index) => ({
    id: `${submitter} ${index}`,
    submitter,
    problem: "a",
    at: (index + 1) * MINUTE,
    index,
    ...result,
  }));
const AC = (scoreMicros = 100, more = {}) => ({ verdict: "AC", scoreMicros, ...more });
const WA = (scoreMicros = 0, more = {}) => ({ verdict: "WA", scoreMicros, ...more });
const awarded = (awardedMicros, verdict = "WA") => ({ verdict, awardedMicros });
const CE = { verdict: "CE" };
const PENDING = {};
const scored = (attempts, minutes, pointsMicros, more = {}) => ({ attempts, minutes, pointsMicros, ...more });
const SOLVED = { solved: true };

for (const [situation, rules, problem, results, expected, hiddenFrom = null] of [
  ["an award that beats the judges' score has its own time", IOI, {}, [WA(30), awarded(301)], scored(2, 2, 301)],
  ["an award that only equals it has not", IOI, {}, [WA(30), awarded(300), awarded(200)], scored(3, 1, 300)],
  [
    "a later score that only equals the award has not",
    IOI,
    {},
    [awarded(300), awarded(300), WA(30)],
    scored(3, 1, 300),
  ],
  ["a later score that beats the award has", IOI, {}, [awarded(300), WA(31)], scored(2, 2, 310)],
  [
    "an award of all points solves it",
    IOI,
    {},
    [awarded(999, "AC"), awarded(1000), awarded(5)],
    scored(3, 2, 1000, SOLVED),
  ],
  [
    "without a maximum, scores are points and only acceptance solves it",
    IOI,
    { fullScoreMicros: null },
    [WA(5000), awarded(6000)],
    scored(2, 2, 6000),
  ],
  [
    "without a maximum, an accepted award solves it",
    IOI,
    { fullScoreMicros: null },
    [awarded(1, "AC"), WA(5)],
    scored(2, 2, 5, SOLVED),
  ],
  [
    "without a maximum, an accepted score solves it",
    IOI,
    { fullScoreMicros: null },
    [AC(1), WA(5)],
    scored(2, 2, 5, SOLVED),
  ],
  ["a score above the maximum counts as the maximum", IOI, {}, [AC(150), AC(160)], scored(2, 1, 1000, SOLVED)],
  ["points are rounded to the problem's precision", IOI, { scorePrecision: 4 }, [WA(25)], scored(1, 1, 300)],
  [
    "where fewer points are better, groups do not add up",
    { ...IOI, scoreMode: "max_subtask" },
    { worstScoreMicros: 100 },
    [AC(80, { groupScoresMicros: [80] }), AC(120)],
    scored(2, 1, 200),
  ],
  [
    "the last attempt counts, even if it is worse",
    { ...IOI, scoreMode: "last" },
    {},
    [AC(), WA(10), CE, PENDING],
    scored(2, 2, 100, { pending: 1 }),
  ],
  [
    "the last attempt is the last one that can be seen",
    { ...IOI, scoreMode: "last" },
    {},
    [WA(10), AC()],
    scored(1, 1, 100, { pending: 1 }),
    2 * MINUTE,
  ],
  [
    "a compile error is the last attempt if the jury gave it points",
    { ...IOI, scoreMode: "last" },
    {},
    [AC(), awarded(5, "CE"), awarded(0, "CE")],
    scored(1, 2, 5),
  ],
  ["the signed form counts compile errors", { ...IOI, signed: true }, {}, [CE, WA(1)], scored(2, 2, 10)],
  [
    "answers to another number of tests count as a whole",
    IOI,
    { outputOnly: { groups: [1, 1] } },
    [WA(30, { testValues: [30, null] }), WA(20, { testValues: [0, 20, 0] })],
    scored(2, 1, 300),
  ],
  [
    "a solution's seconds include the penalty",
    { ...ICPC, penaltyRounding: "none" },
    {},
    [WA(), { ...AC(), at: 61_999 }],
    { attempts: 2, solved: true, minutes: 1, penaltyMinutes: 21, seconds: 61, penaltySeconds: 1261 },
  ],
  [
    "the least figure of the visible full solutions is measured",
    { ...IOI, tieBreak: "time" },
    {},
    [AC(100, { measured: 9 }), AC(100, { measured: 7 }), AC(99, { measured: 1 }), PENDING, AC(100, { measured: 2 })],
    scored(3, 1, 1000, { solved: true, pending: 2, measured: 7 }),
    5 * MINUTE,
  ],
  [
    "a solution without a figure is not measured",
    { ...ICPC, rankBy: "time" },
    {},
    [AC(), PENDING],
    { attempts: 1, pending: 1, solved: true, minutes: 1, penaltyMinutes: 1 },
  ],
  [
    "answer files all have the figure zero",
    { ...IOI, tieBreak: "memory" },
    { outputOnly: { groups: [] } },
    [AC(100, { measured: 9 })],
    scored(1, 1, 1000, { solved: true, measured: 0 }),
  ],
  [
    "an unsolved problem is not measured",
    { ...IOI, tieBreak: "memory" },
    { outputOnly: { groups: [] } },
    [WA(1)],
    scored(1, 1, 10),
  ],
] as const) {
  test(`cell: ${situation}`, () => {
    assert.deepEqual(cellOf(rules, { ...PROBLEM, ...problem }, made(results), hiddenFrom), { ...EMPTY, ...expected });
  });
}

test("one submission: its points, whether they are full, and the score that shows them", () => {
  const [open, reversed] = [
    { ...PROBLEM, fullScoreMicros: null },
    { ...PROBLEM, worstScoreMicros: 130 },
  ];
  assert.deepEqual(
    [pointsOf(PROBLEM, WA(150)), pointsOf(PROBLEM, awarded(7)), pointsOf(open, WA(150)), pointsOf(PROBLEM, CE)],
    [1000, 7, 150, 0],
  );
  assert.deepEqual(
    [AC(100), AC(140), WA(100), { verdict: "AC" }].map((result) => pointsOf(reversed, result)),
    [300, 0, 0, 0],
  );
  assert.deepEqual(
    [AC(), AC(99), WA(100), awarded(1000, "AC"), awarded(999, "AC")].map((result) => isFull(IOI, PROBLEM, result)),
    [true, false, false, true, false],
  );
  assert.deepEqual([isFull(ICPC, PROBLEM, AC(1)), isFull(IOI, open, awarded(1, "AC"))], [true, true]);
  assert.deepEqual(
    [
      scoreFor(PROBLEM, 255),
      scoreFor(open, 255),
      scoreFor(reversed, 300),
      scoreFor(reversed, 2000),
      scoreFor({ ...PROBLEM, pointsMicros: 0 }, 0),
    ],
    [26, 255, 100, 0, 0],
  );
  const figures = { verdict: "AC", costMax: 3, memoryBytesMax: 4 };
  assert.deepEqual(
    [
      measuredIn(figures, "time"),
      measuredIn(figures, "memory"),
      measuredIn(figures, undefined),
      measuredIn({ ...figures, verdict: "WA" }, "time"),
    ],
    [{ measured: 3 }, { measured: 4 }, {}, {}],
  );
});

const running = (rules, problem) => [
  ...runningPointsOf(rules, { ...PROBLEM, ...problem }, made([WA(10), awarded(500), PENDING])).values(),
];

test("running points: they exist where submissions add up, and include the jury's awards", () => {
  const outputOnly = { groups: [] };
  assert.deepEqual(
    [
      running({ ...IOI, scoreMode: "max_subtask" }, {}),
      running(IOI, { outputOnly }),
      running(IOI, {}),
      running(IOI, { outputOnly, optimization: "max" }),
    ],
    [[100, 500], [100, 500], [], []],
  );
});

test("precision: a half rounds up, and a sum gets two millionths of doubt for each problem, up to a twentieth of a unit", () => {
  assert.deepEqual(
    [
      [124_999, 2, 0],
      [125_000, 2, 0],
      [124_996, 2, 2],
      [124_995, 2, 2],
      [45, 4, 9],
      [44, 4, 9],
      [7, 6, 9],
      [7, undefined, 9],
    ].map((each) => roundedPoints(...each)),
    [120_000, 130_000, 130_000, 120_000, 100, 0, 7, 7],
  );
});

test("overrides: a result shows the jury's verdict and points, and what the judges found", () => {
  const result = { id: "x", verdict: "WA", scoreMicros: 30 };
  const ruling = { at: 1, reason: "checked", verdict: "AC", pointsMicros: null };
  const override = { at: 1, reason: "checked", pointsMicros: null, judged: { verdict: "WA", scoreMicros: 30 } };
  assert.deepEqual(withOverride(result, PROBLEM, ruling), { id: "x", verdict: "AC", scoreMicros: 100, override });
  assert.deepEqual(
    [{ verdict: "TLE" }, { pointsMicros: 500 }].map(
      (change) => withOverride(result, PROBLEM, { ...ruling, ...change }).scoreMicros,
    ),
    [0, 50],
  );
  assert.equal(withOverride({ ...result, scoreMicros: null }, PROBLEM, ruling).override.judged.scoreMicros, 0);
  const pending = { verdict: null, scoreMicros: null };
  assert.deepEqual(
    [
      withOverride(result, PROBLEM, undefined),
      withOverride(result, PROBLEM, { ...ruling, verdict: null }),
      withOverride(result, undefined, ruling),
      withOverride(pending, PROBLEM, ruling),
    ],
    [result, result, result, pending],
  );
});

function standingsOf(rules, byTeam, details = {}) {
  const standings = newStandings(
    rules,
    Object.keys(byTeam).map((id) => ({ id, displayName: id, ...details[id] })),
  );
  for (const [team, results] of Object.entries(byTeam)) for (const each of made(results, team)) record(standings, each);
  return standings;
}

const values = (testValues, verdict = "AC") => ({ verdict, testValues });
const relative = (problem = {}) => ({ ...IOI, problems: [{ ...PROBLEM, optimization: "max", ...problem }] });
const textOf = ({ attempts, pending, solved, minutes, pointsMicros, valueMicros }) =>
  [attempts, pending, solved, minutes ?? "-", pointsMicros, valueMicros ?? "-"].join(" ");
const cellsOf = ({ rows }) => Object.fromEntries(rows.map(({ team, cells }) => [team, textOf(cells[0])]));

// A cell is its attempts, pending, solved, minutes, points and average value.
for (const [situation, problem, byTeam, expected] of [
  [
    "a value of zero earns nothing, even if it is the best",
    {},
    { ann: [values([0, 4])], bob: [values([0, 0])] },
    { ann: "1 0 true 1 500 2", bob: "1 0 true - 0 0" },
  ],
  [
    "a least value of zero earns everything",
    { optimization: "min" },
    { ann: [values([0, 4])], bob: [values([1, 8])] },
    { ann: "1 0 true 1 1000 2", bob: "1 0 true 1 250 4" },
  ],
  [
    "a program that failed has no value",
    {},
    { ann: [values([4]), CE, WA(), PENDING], bob: [CE] },
    { ann: "2 1 false - 0 -", bob: "0 0 false - 0 -" },
  ],
  [
    "a program with all values is not solved unless it is accepted",
    {},
    { ann: [values([4], "WA")] },
    { ann: "1 0 false 1 1000 4" },
  ],
  [
    "answers solve it once every test has one",
    { outputOnly: { groups: [] } },
    {
      ann: [values([4, null], "WA"), values([null, 2], "WA"), values([4, 2], "WA")],
      bob: [values([4, null], "WA")],
      cat: [WA()],
    },
    { ann: "3 0 true 2 1000 3", bob: "1 0 false 1 500 2", cat: "1 0 false - 0 -" },
  ],
  [
    "an award counts if it is higher, from its own time",
    { outputOnly: { groups: [] } },
    { ann: [values([8])], bob: [values([2]), awarded(300), awarded(300), awarded(100)] },
    { ann: "1 0 true 1 1000 8", bob: "4 0 true 2 300 2" },
  ],
  [
    "an unofficial team sets no best value, and gets at most all points",
    { scorePrecision: 4 },
    { ann: [values([3])], bob: [values([1])], guest: [values([9])] },
    { ann: "1 0 true 1 1000 3", bob: "1 0 true 1 300 1", guest: "1 0 true 1 1000 9" },
  ],
] as const) {
  test(`optimization: ${situation}`, () => {
    assert.deepEqual(
      cellsOf(boardOf(standingsOf(relative(problem), byTeam, { guest: { unofficial: true } }), null)),
      expected,
    );
  });
}

test("board: it names its rules, and only those that apply to its type", () => {
  const settings = { scorePrecision: 1, penaltyRounding: "total", sharedRanks: true, scoreMode: "last" };
  const head = (rules, hiddenFrom = null) => boardOf(standingsOf(rules, {}), hiddenFrom);
  const problem = { id: "a", label: "A", name: "Apples" };
  assert.deepEqual(head({ ...ICPC, ...settings, rankBy: "time" }), {
    rules: "icpc",
    measure: { of: "time", ranks: true },
    penaltyRounding: "total",
    sharedRanks: true,
    problems: [problem],
    frozen: false,
    rows: [],
  });
  assert.deepEqual(head({ ...relative(), ...settings, tieBreak: "memory" }, 0), {
    rules: "ioi",
    measure: { of: "memory", ranks: false },
    scorePrecision: 1,
    problems: [{ ...problem, isRelative: true, countsLast: true }],
    frozen: true,
    rows: [],
  });
  assert.equal(signedBoardOf(standingsOf(relative(), { ann: [CE, values([1])] })).rows[0].cells[0].attempts, 2);
});

test("board: where the last submission counts, a first solve is lost with the solution", () => {
  const firsts = ["max", "last"].map(
    (scoreMode) => boardOf(standingsOf({ ...IOI, scoreMode }, { ann: [AC(), WA()] }), null).rows[0].cells[0].first,
  );
  assert.deepEqual(firsts, [true, false]);
});

test("board: with individual windows, the first solve is the one that took the least time", () => {
  const rules = { ...ICPC, windowMs: 30 * MINUTE, starts: { ann: 0, bob: 2.5 * MINUTE } };
  const standings = standingsOf(rules, {
    ann: [AC(), { ...AC(), at: 30 * MINUTE }],
    bob: [{ ...AC(), at: 3 * MINUTE }],
  });
  assert.deepEqual(
    boardOf(standings, null).rows.map(({ team, cells }) => [team, cells[0].first]),
    [
      ["bob", true],
      ["ann", false],
    ],
  );
  assert.deepEqual(
    countedSubmissions(standings).map(({ id }) => id),
    ["ann 0", "bob 0"],
  );
});

test("divisions: one is found by its name in any case, and an unknown name lists those that have a ranked team", () => {
  const rows = [
    {},
    { division: "Junior" },
    { division: "junior" },
    { division: "Open" },
    { division: "Guests", unofficial: true },
  ];
  assert.deepEqual(
    [divisionsOf({ rows }), boardOfDivision({ frozen: true, rows }, "Open")],
    [[undefined, "Junior", "junior", "Open"], { frozen: true, rows: [rows[3]] }],
  );
  assert.deepEqual(
    ["junior", "JUNIOR", "open", "Guests"].map((name) => divisionNamed({ rows }, name)),
    ["junior", "Junior", "Open", undefined],
  );
  assert.deepEqual(
    [rows, rows.slice(0, 1)].map((some) => unknownDivisionText({ rows: some }, "x")),
    [
      'there is no division "x"; the contest has Junior, junior, Open',
      'there is no division "x"; the contest has none',
    ],
  );
});

const WINDOWS = { startsAt: 0, durationMs: 100, windowMs: 30, pauses: [{ from: 10, until: 20 }] };

test("windows: one closes with the contest at the latest, extra time comes on top, and only later pauses count", () => {
  const own = (start, more = {}) => ownTimeline({ ...WINDOWS, starts: { ann: start }, ...more }, "ann");
  assert.deepEqual(
    [own(10), own(11)],
    [
      { startsAt: 10, durationMs: 30, pauses: WINDOWS.pauses },
      { startsAt: 11, durationMs: 30, pauses: [] },
    ],
  );
  assert.deepEqual(
    [own(100), own(100, { extraMs: { ann: 5 } }), own(100, { pausedStarts: true })].map(({ durationMs }) => durationMs),
    [10, 15, 10],
  );
  const inPause = (until, more = {}) => own(95, { pauses: [{ from: 90, until }], ...more }).durationMs;
  assert.deepEqual(
    [inPause(99), inPause(99, { pausedStarts: true }), inPause(null, { pausedStarts: true })],
    [10, 14, 30],
  );
  assert.equal(own(90, { pauses: [{ from: 90, until: 99 }], pausedStarts: true }).durationMs, 10);
});

test("windows: after a restart, a team has no start until it presses again, and earlier work stays in its own window", () => {
  const restarted = { ...WINDOWS, starts: { ann: 20, bob: 20 }, restarts: { ann: [25, 60] } };
  assert.deepEqual(
    [[], [30], [30, 60], [30, 61]].map((later) => currentStart({ ...restarted, laterStarts: { ann: later } }, "ann")),
    [undefined, undefined, undefined, 61],
  );
  assert.deepEqual(
    [29, 30, 61].map((at) => ownTimelineAt({ ...restarted, laterStarts: { ann: [30, 61] } }, "ann", at).startsAt),
    [20, 30, 61],
  );
  const scoredAt = (submitter, at, more = {}, rules = {}) =>
    isScored({ ...restarted, ...rules }, { submitter, problem: "a", at, ...more });
  assert.deepEqual(
    [
      scoredAt("bob", 49),
      scoredAt("bob", 50),
      scoredAt("bob", 50, { afterEnd: true }),
      scoredAt("ann", 50),
      scoredAt("ann", 21, {}, { withdrawn: ["a"] }),
    ],
    [true, false, true, true, false],
  );
});

test("windows: the contest lasts until the last team's extra time ends", () => {
  const lasts = (starts, more = {}) => withOvertime({ ...WINDOWS, starts, extraMs: { ann: 25 }, ...more }).durationMs;
  assert.deepEqual(
    [
      lasts({}),
      lasts({ ann: 20 }),
      lasts({ ann: 70 }),
      lasts({ ann: 100 }),
      lasts({ ann: 95 }, { pausedStarts: true, pauses: [{ from: 90, until: null }] }),
    ],
    [125, 100, 115, 125, 125],
  );
  assert.equal(extraTimeFromNow({ ...WINDOWS, starts: { ann: 20 }, extraMs: { ann: 25 } }, "ann", 60, 2.5), 13);
});

test("replay: every team's submissions keep their own contest time, and ties keep the order of the log", () => {
  const original = { ...ICPC, ...WINDOWS, starts: { ann: 50, bob: 20 }, extraMs: { bob: 1 } };
  const submissions = [
    ["ann", 55, 2],
    ["bob", 25, 1],
    ["bob", 21, 3],
  ].map(([submitter, at, index]) => ({ submitter, at, index }));
  const { rules, endsAt, submissions: moved } = replayFrom(original, submissions, 1000);
  assert.deepEqual(
    [rules, endsAt, moved.map(({ at, index }) => [at, index])],
    [
      { ...ICPC, startsAt: 1000, durationMs: 30, pauses: [] },
      1030,
      [
        [1001, 3],
        [1005, 1],
        [1005, 2],
      ],
    ],
  );
  assert.equal(replayFrom({ ...original, windowMs: 500 }, [], 0).endsAt, 100);
});
