/** The reveal after the freeze: its end is the whole board, whatever was submitted; and who is honoured. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { fc } from "../../support/properties.ts";
import {
  awardsOf,
  boardOf,
  type BoardRow,
  type Ceremony,
  ceremonyOf,
  firstStage,
  type JudgedSubmission,
  newStandings,
  nextStage,
  record,
  type ScoringRules,
  type Stage,
} from "../../../protocol/contest/index.ts";
import { hashOf, type Instant, type NodeId, type Verdict } from "../../../protocol/model/index.ts";

const START = 1_800_000_000_000;
const FREEZE_MINUTE = 60;
const NAMES = ["ann", "bob", "cid", "dea", "eva", "fay"];
const PROBLEMS = ["a", "b", "c"];
const MEDALS = { gold: 1, silver: 1, bronze: 2 };

type Made = readonly [team: string, problem: string, minute: number, verdict: Verdict | undefined];

function ceremonyFor(type: "icpc" | "ioi", made: readonly Made[]): Ceremony & { readonly whole: readonly BoardRow[] } {
  const rules: ScoringRules = {
    type,
    penaltyMinutes: 20,
    freezeMs: 40 * 60_000,
    compileErrorPenalty: false,
    scoreMode: "max",
    startsAt: START as Instant,
    durationMs: 100 * 60_000,
    problems: PROBLEMS.map((id) => ({ id, label: id, name: id, pointsMicros: 100, fullScoreMicros: 100 })),
  };
  const fold = newStandings(
    rules,
    NAMES.map((name) => ({ id: name as NodeId, displayName: name })),
  );
  for (const [index, [team, problem, minute, verdict]] of made.entries()) {
    const submission: JudgedSubmission = {
      id: hashOf(new TextEncoder().encode(`${index}`)),
      submitter: team as NodeId,
      problem,
      at: (START + minute * 60_000) as Instant,
      index,
      ...(verdict === undefined ? {} : { verdict, scoreMicros: verdict === "AC" ? 100 : minute }),
    };
    record(fold, submission);
  }
  const whole = boardOf(fold, null);
  const frozen = boardOf(fold, START + FREEZE_MINUTE * 60_000);
  return { ...ceremonyOf(frozen, whole, awardsOf(whole, MEDALS)), whole: whole.rows };
}

function stagesOf(ceremony: Ceremony): readonly Stage[] {
  const stages = [firstStage(ceremony)];
  for (let stage = nextStage(ceremony, stages[0] as Stage); stage !== null; stage = nextStage(ceremony, stage))
    stages.push(stage);
  return stages;
}

function unranked(row: BoardRow): unknown {
  return { ...row, rank: 0 };
}

const submissions = fc.array(
  fc.tuple(
    fc.constantFrom(...NAMES),
    fc.constantFrom(...PROBLEMS),
    fc.integer({ min: 0, max: 110 }),
    fc.constantFrom<Verdict | undefined>("AC", "AC", "WA", "CE", "JE", undefined),
  ),
  { maxLength: 40 },
);

test("ceremony: any contest: begins with the frozen board, ends with the whole one, and what is below stays", () => {
  fc.assert(
    fc.property(fc.constantFrom("icpc" as const, "ioi" as const), submissions, (type, made) => {
      const ceremony = ceremonyFor(type, made);
      const stages = stagesOf(ceremony);
      assert.deepEqual(stages[0]?.rows, ceremony.frozen.rows);
      assert.deepEqual(stages.at(-1)?.rows, ceremony.whole);
      assert.equal(stages.length, ceremony.steps + 1);
      for (const { rows, place } of stages) {
        // The row in turn may still rise; those below are final, but for ranks that they share with one that rises.
        assert.deepEqual(rows.slice(place + 1).map(unranked), ceremony.whole.slice(place + 1).map(unranked));
      }
    }),
  );
});

test("ceremony: any contest: a step forward never changes the stage before it", () => {
  fc.assert(
    fc.property(submissions, (made) => {
      const ceremony = ceremonyFor("icpc", made);
      const stages = stagesOf(ceremony);
      const told = stages.map((stage) => JSON.stringify(stage));
      for (const [index, stage] of stages.entries()) {
        assert.deepEqual(nextStage(ceremony, stage), stages[index + 1] ?? null);
        assert.equal(JSON.stringify(stage), told[index]);
      }
    }),
    { numRuns: 30 },
  );
});

test("ceremony: a team that solves two hidden problems passes the one above it, and is honoured at its place", () => {
  const ceremony = ceremonyFor("icpc", [
    ["ann", "a", 10, "AC"],
    ["bob", "a", 70, "WA"],
    ["bob", "a", 80, "AC"],
    ["bob", "b", 90, "AC"],
    ["cid", "c", 95, "WA"],
  ]);
  const told = stagesOf(ceremony).map(({ happened, rows, next }) => {
    const order = rows.map(({ displayName }) => displayName[0]).join("");
    return `${happened.type} ${order}${next === null ? "" : ` ${PROBLEMS[next]}?`}`;
  });
  assert.deepEqual(told, [
    "begun abcdef",
    "turn abcdef",
    "turn abcdef",
    "turn abcdef",
    "turn abcdef c?",
    "revealed abcdef",
    "turn abcdef a?",
    "revealed abcdef b?",
    "revealed bacdef",
    "honoured bacdef",
    "turn bacdef",
    "honoured bacdef",
    "over bacdef",
  ]);
});

test("ceremony: awards: a shared rank shares its medal, and who solved nothing has none", () => {
  const rows = ceremonyFor("icpc", [
    ["ann", "a", 10, "AC"],
    ["bob", "b", 10, "AC"],
    ["cid", "a", 20, "AC"],
  ]);
  assert.deepEqual(rows.awards.get("ann" as NodeId), [
    { type: "winner" },
    { type: "medal", medal: "gold" },
    { type: "first", problem: 0 },
  ]);
  assert.deepEqual(rows.awards.get("bob" as NodeId)?.[1], { type: "medal", medal: "gold" });
  assert.deepEqual(rows.awards.get("cid" as NodeId), [{ type: "medal", medal: "bronze" }]);
  assert.equal(rows.awards.size, 3);
});
