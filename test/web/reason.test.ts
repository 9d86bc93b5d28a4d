/** A result is explained only with what its author may know. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { reasonOf } from "../../web/submissions/reason.ts";

const sample = (verdict) => ({ id: "sample/1", verdict });
const PARTIAL = { verdict: "AC", tests: [sample("AC")], testsDone: 6, scoreMicros: 60e6 };
const SHARED = { isFull: false, sharedScoreMicros: 100e6 };
const HIDDEN = { type: "hidden", failure: "WA" };

const CASES = [
  ["equal shares", PARTIAL, SHARED, { ...HIDDEN, count: { passed: 3, total: 5 } }],
  ["weighted tests", PARTIAL, { isFull: false }, HIDDEN],
  ["feedback without the number of tests", { ...PARTIAL, testsDone: 0 }, SHARED, HIDDEN],
  ["a slow hidden test", { ...PARTIAL, verdict: "TLE" }, { isFull: false }, { ...HIDDEN, failure: "TLE" }],
  ["a failed sample", { ...PARTIAL, tests: [sample("RE")] }, SHARED, { type: "sample" }],
  ["an exam", { ...PARTIAL, scoreMicros: 0 }, { ...SHARED, partlyTested: "samples-only" }, { type: "samples-only" }],
  ["pretests", PARTIAL, { isFull: true, partlyTested: "pretests" }, { type: "pretests" }],
  ["a judging error", { ...PARTIAL, verdict: "JE" }, SHARED, null],
] as const;
for (const [situation, result, facts, expected] of CASES)
  test(`reasons: ${situation}: ${expected?.type ?? "none"}`, () => assert.deepEqual(reasonOf(result, facts), expected));
