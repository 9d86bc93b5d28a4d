/** Scoreboards with output-only and optimization problems, and rankings by time or memory. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { COST_PER_VIRTUAL_MS } from "../../../sandbox/wasm/meter/cost-table.ts";
import {
  boardOf,
  ceremonyOf,
  firstStage,
  forget,
  newStandings,
  nextStage,
  packed,
  record,
  unpacked,
} from "../../../protocol/contest/index.ts";
import { EXACT_COST_PER_MS } from "../../../protocol/model/format.ts";
import { fc } from "../../support/properties.ts";

const M = 1_000_000;
const TEAMS = ["ann", "bob", "cid"].map((id) => ({ id, displayName: id }));
const OPTIMIZED = { fullScoreMicros: null, optimization: "max" };

function rulesOf(problem, more = {}) {
  const problems = ["a", "b"].map((id) => ({
    id,
    label: id,
    name: id,
    pointsMicros: 100 * M,
    fullScoreMicros: 100 * M,
    ...problem,
  }));
  return {
    type: "ioi",
    penaltyMinutes: 20,
    freezeMs: null,
    compileErrorPenalty: false,
    scoreMode: "max",
    startsAt: 0,
    durationMs: 1e9,
    problems,
    ...more,
  };
}

/** One submission a minute. */
const entries = (made) =>
  made.map(([submitter, more], index) => ({
    id: `${index}`,
    submitter,
    problem: "a",
    at: 60_000 * index,
    index,
    verdict: "AC",
    scoreMicros: 0,
    ...more,
  }));

function standingsOf(rules, made, teams = TEAMS) {
  const standings = newStandings(rules, teams);
  for (const each of entries(made)) record(standings, each);
  return standings;
}

const values = (...each) => ({ testValues: each.map((value) => value && value * M) });
const pointsIn = (board) => Object.fromEntries(board.rows.map(({ team, pointsMicros }) => [team, pointsMicros / M]));
const pointsOf = (rules, made, teams) => pointsIn(boardOf(standingsOf(rules, made, teams), null));
const ranksOf = (rules, made) =>
  boardOf(standingsOf(rules, made), null)
    .rows.map(({ team, rank }) => `${rank} ${team}`)
    .join();

test("output-only: each test's best answer counts, and a group's worst test", () => {
  const rules = rulesOf({ outputOnly: { groups: [1, 2] } });
  const board = boardOf(
    standingsOf(rules, [
      ["ann", { verdict: "WA", ...values(40, 60, null) }],
      ["ann", { verdict: "WA", ...values(10, null, 60) }],
      ["bob", { verdict: "WA", ...values(20, 60, null) }],
      ["bob", { verdict: "WA", ...values(null, 6, 30) }],
    ]),
    null,
  );
  assert.deepEqual(pointsIn(board), { ann: 100, bob: 50, cid: 0 });
  assert.deepEqual(
    board.rows.map(({ solved }) => solved),
    [1, 0, 0],
  );
});

test("optimization: points are relative to the best value of each test", () => {
  const made = [
    ["ann", values(10, 40)],
    ["bob", values(20, 10)],
    ["cid", { verdict: "WA", ...values(5, null) }],
  ];
  assert.deepEqual(pointsOf(rulesOf(OPTIMIZED), made), { ann: 75, bob: 62.5, cid: 12.5 });
  assert.deepEqual(pointsOf(rulesOf({ ...OPTIMIZED, optimization: "min" }), made), { ann: 37.5, bob: 62.5, cid: 50 });
  const unofficial = TEAMS.map((team) => (team.id === "ann" ? { ...team, unofficial: true } : team));
  assert.deepEqual(pointsOf(rulesOf(OPTIMIZED), made, unofficial), { ann: 75, bob: 100, cid: 12.5 });
  const perfect = [
    ["ann", values(0)],
    ["bob", values(3)],
  ];
  assert.deepEqual(pointsOf(rulesOf({ ...OPTIMIZED, optimization: "min" }), perfect), { ann: 100, bob: 0, cid: 0 });
});

test("optimization: the last program that compiles counts, but the best of each uploaded answer", () => {
  const made = [
    ["ann", values(40, 10)],
    ["ann", values(10, 20)],
    ["ann", { verdict: "CE" }],
    ["bob", values(20, 20)],
  ];
  assert.deepEqual(pointsOf(rulesOf(OPTIMIZED), made), { ann: 75, bob: 100, cid: 0 });
  assert.deepEqual(pointsOf(rulesOf({ ...OPTIMIZED, outputOnly: { groups: [] } }), made), {
    ann: 100,
    bob: 75,
    cid: 0,
  });
});

test("optimization: values from different tests are compared by their average, and an override replaces them", () => {
  const made = [
    ["ann", values(10, 30)],
    ["bob", values(10)],
    ["cid", { awardedMicros: 7 * M }],
  ];
  assert.deepEqual(pointsOf(rulesOf(OPTIMIZED), made), { ann: 100, bob: 50, cid: 7 });
});

const histories = fc.array(
  fc.tuple(
    fc.constantFrom("ann", "bob", "cid"),
    fc.record({
      problem: fc.constantFrom("a", "b"),
      verdict: fc.constantFrom("AC", "AC", "WA", "CE"),
      testValues: fc.array(fc.option(fc.nat(9)), { minLength: 2, maxLength: 2 }),
      measured: fc.nat(9),
    }),
  ),
  { minLength: 1, maxLength: 12 },
);
const anyRules = fc.constantFrom(
  rulesOf(OPTIMIZED),
  rulesOf({ ...OPTIMIZED, optimization: "min", outputOnly: { groups: [] } }),
  rulesOf({ outputOnly: { groups: [1, 1] } }),
  rulesOf({}, { type: "icpc", rankBy: "time" }),
);

test("the freeze: hidden results change nothing on the scoreboard, and the ceremony only moves rows up", () => {
  fc.assert(
    fc.property(anyRules, histories, fc.nat(12), (rules, made, shown) => {
      const unjudged = made.map(([team, each], index) => [
        team,
        index < shown ? each : { problem: each.problem, verdict: undefined },
      ]);
      const standings = standingsOf(rules, made);
      const frozen = boardOf(standings, 60_000 * shown);
      assert.deepEqual(frozen, boardOf(standingsOf(rules, unjudged), 60_000 * shown));
      const whole = boardOf(standings, null);
      const ceremony = ceremonyOf(frozen, whole, new Map());
      let stage = firstStage(ceremony);
      for (let next = stage; next !== null; next = nextStage(ceremony, stage)) {
        if (next.happened.type === "revealed") assert.ok(next.happened.place <= next.place);
        stage = next;
      }
      assert.deepEqual(
        stage.rows.map(({ team, rank }) => [team, rank]),
        whole.rows.map(({ team, rank }) => [team, rank]),
      );
    }),
  );
});

test("a scoreboard that is updated step by step equals one computed at once, also from the page's packed form", () => {
  fc.assert(
    fc.property(anyRules, histories, (rules, made) => {
      const stepwise = newStandings(rules, TEAMS);
      for (const each of unpacked(packed({ rules, teams: TEAMS, submissions: entries(made) }))) {
        record(stepwise, each);
        boardOf(stepwise, null);
      }
      assert.deepEqual(boardOf(stepwise, null), boardOf(standingsOf(rules, made), null));
      forget(stepwise, entries(made).at(-1));
      assert.deepEqual(boardOf(stepwise, null), boardOf(standingsOf(rules, made.slice(0, -1)), null));
    }),
  );
});

test("fastest solution: time ranks before the penalty or breaks ties after it, and can be improved", () => {
  const made = [
    ["ann", { measured: 9 }],
    ["bob", { measured: 20, at: 0 }],
    ["cid", { measured: 7 }],
    ["bob", { measured: 8 }],
    ["bob", { measured: 30 }],
  ];
  assert.equal(ranksOf(rulesOf({}, { type: "icpc" }), made), "1 ann,1 bob,3 cid");
  assert.equal(ranksOf(rulesOf({}, { type: "icpc", rankBy: "time" }), made), "1 cid,2 bob,3 ann");
  assert.equal(ranksOf(rulesOf({}, { type: "icpc", tieBreak: "time" }), made), "1 bob,2 ann,3 cid");
});

test("fastest solution: only full solutions are measured, and having none is no advantage", () => {
  const half = { scoreMicros: 50 * M, measured: 1 };
  const full = (measured) => ({ scoreMicros: 100 * M, measured });
  const made = [
    ["ann", half],
    ["ann", { ...half, problem: "b" }],
    ["bob", half],
    ["bob", full(9)],
    ["cid", full(8)],
  ];
  assert.equal(ranksOf(rulesOf({}, { tieBreak: "memory" }), made), "1 cid,2 bob,3 ann");
});

test("times on the scoreboard use the sandbox's rate", () => {
  assert.equal(EXACT_COST_PER_MS, COST_PER_VIRTUAL_MS);
});

test("output-only: a cell's time is that of the last submission that improved a test", () => {
  const made = [values(10, 10), values(5, 20), values(10, 20)].map((each) => ["ann", each]);
  const [{ cells }] = boardOf(standingsOf(rulesOf({ ...OPTIMIZED, outputOnly: { groups: [1, 1] } }), made), null).rows;
  assert.equal(cells[0].minutes, 1);
});
