/** A ranking that is updated in place, against one that is built from nothing and filtered row by row. */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  boardOf,
  filterChoicesIn,
  filterChoicesOf,
  forget,
  newStandings,
  partOf,
  partOfRanking,
  rankingOf,
  record,
  setTeams,
} from "../../../protocol/contest/index.ts";
import { fc } from "../../support/properties.ts";

const START = 1_800_000_000_000;
const TEAMS = ["ann", "bob", "cid", "dee", "eve", "fay", "gus"];
const worth = { pointsMicros: 100e6, fullScoreMicros: 100e6 };

function rulesOf(type) {
  const problems = ["a", "b"].map((id) => ({ id, label: id, name: id, ...worth }));
  if (type === "ioi") problems[1].optimization = "max";
  return { type, startsAt: START, durationMs: 300_000, penaltyMinutes: 1, freezeMs: null, scoreMode: "max", problems };
}

const details = fc.record(
  {
    division: fc.constantFrom("junior", "senior"),
    category: fc.constantFrom("school", "club"),
    unofficial: fc.constant(true),
    hidden: fc.constant(true),
  },
  { requiredKeys: [] },
);
const step = fc.record({
  action: fc.constantFrom("judge", "judge", "judge", "judge", "judge", "judge", "dismiss", "edit"),
  index: fc.integer({ min: 0, max: 27 }),
  verdict: fc.constantFrom("AC", "AC", "AC", "WA", undefined),
  testValues: fc.constantFrom([1, 2], [2, 1], [3, 3], [null, 3], [1, 1], [2]),
  details: fc.oneof(fc.constant({}), fc.constant({ category: "club" }), details),
  isRead: fc.boolean(),
});

const NO_FILTER = { search: "", category: "", organization: "", favourites: null };
const FILTERS = [
  undefined,
  { search: " E" },
  { category: "club" },
  { division: "junior" },
  { favourites: ["ann", "gus"] },
];

function assertSameAsFresh(standings, hiddenFrom) {
  const board = boardOf({ ...standings, shown: undefined }, hiddenFrom);
  const ranking = rankingOf(standings, hiddenFrom);
  for (const fields of FILTERS) {
    const filter = fields && { ...NO_FILTER, ...fields };
    assert.deepEqual(partOfRanking(ranking, "dee", filter, 1, 5), partOf(board, "dee", filter, 1, 5));
  }
  assert.deepEqual(filterChoicesIn(ranking).category.toSorted(), filterChoicesOf(board.rows).category.toSorted());
  // A finalized scoreboard is hashed as text.
  assert.equal(JSON.stringify(boardOf(standings, hiddenFrom)), JSON.stringify(board));
}

function play(type, hiddenFrom, steps) {
  const teams = TEAMS.map((id) => ({ id, displayName: id }));
  const standings = newStandings(rulesOf(type), [...teams]);
  for (const { action, index, verdict, testValues, details: fields, isRead } of steps) {
    const submitter = TEAMS[index % TEAMS.length];
    const made = { id: `${index}`, index, submitter, problem: "ab"[index % 2], at: START + (index % 5) * 60_000 };
    if (action === "judge") record(standings, { ...made, ...(verdict && { verdict, scoreMicros: 100e6, testValues }) });
    if (action === "dismiss") forget(standings, made);
    if (action === "edit") {
      teams[index % TEAMS.length] = { id: submitter, displayName: submitter, ...fields };
      setTeams(standings, [...teams]);
    }
    if (isRead) assertSameAsFresh(standings, hiddenFrom);
  }
}

for (const type of ["icpc", "ioi"])
  test(`ranking: ${type}: verdicts, rejudgings and edits of teams: every part is that of a fresh scoreboard`, () => {
    const steps = fc.array(step, { minLength: 20, maxLength: 50 });
    const freeze = fc.constantFrom(null, START + 180_000);
    fc.assert(
      fc.property(freeze, steps, (hiddenFrom, all) => play(type, hiddenFrom, all)),
      { numRuns: 100 },
    );
  });

/** How many rows and ranking records are read when a team takes the lead under an open, filtered scoreboard. */
function readsForVerdict(type, size) {
  const teams = Array.from({ length: size }, (_, index) => ({ id: `t${index}`, displayName: `Team ${index}` }));
  const standings = newStandings(rulesOf(type), teams);
  const solve = (submitter, problem, index) => {
    const result = { verdict: "AC", scoreMicros: 100e6, testValues: [1] };
    record(standings, { id: `${index}`, index, submitter, problem, at: START + index, ...result });
  };
  for (const [index, { id }] of teams.entries()) solve(id, "ab"[index % 2], index);
  const read = () => partOfRanking(rankingOf(standings, null), "t7", { ...NO_FILTER, search: "team" }, 0, 20);
  read();

  let reads = 0;
  const { rows, races, relative } = rankingOf(standings, null);
  const records = [
    ...rows,
    ...[...races.values()].flatMap(({ contenders }) => contenders),
    ...[...relative.values()].flatMap(({ entries }) => [...entries.values()]),
  ];
  for (const object of records)
    for (const [name, value] of Object.entries(object))
      Object.defineProperty(object, name, { get: () => ((reads += 1), value) });
  solve("t8", "b", size);
  assert.equal(read().board.rows[0].team, "t8");
  return reads;
}

for (const type of ["icpc", "ioi"])
  test(`ranking: ${type}: a verdict among 25 times the teams: reads less than twice as much`, () => {
    const [small, large] = [readsForVerdict(type, 100), readsForVerdict(type, 2_500)];
    assert.ok(large < 2 * small, `${small} and ${large} reads`);
  });
