import assert from "node:assert/strict";
import { test } from "node:test";
import { type JudgedSubmission, replayedAt, replayFrom, type ScoringRules } from "../../../protocol/contest/index.ts";
import { instant } from "../../../protocol/model/index.ts";

/** Starts at 1,000 and lasts 100, with a pause from 1,030 to 1,080 and a freeze for the last 20. */
const RULES: ScoringRules = {
  type: "icpc",
  startsAt: instant(1_000),
  durationMs: 100,
  pauses: [{ from: instant(1_030), until: instant(1_080) }],
  freezeMs: 20,
  penaltyMinutes: 20,
  compileErrorPenalty: false,
  scoreMode: "max",
  problems: [],
};
const SUBMISSIONS = [1_010, 1_090, 1_140].map(
  (at, index) => ({ id: `${index}`, submitter: "team", problem: "a", at, index, verdict: "AC" }) as JudgedSubmission,
);
const replay = replayFrom(RULES, SUBMISSIONS, instant(5_000));

for (const [moment, now, seen] of [
  ["at the start", 5_000, []],
  ["after the pause, which takes no time", 5_040, ["5010 AC", "5040 AC"]],
  ["during the freeze", 5_099, ["5010 AC", "5040 AC", "5090 hidden"]],
  ["at the end", 5_100, ["5010 AC", "5040 AC", "5090 AC"]],
] as const) {
  test(`replay: ${moment}: shows what a contestant saw then`, () => {
    assert.deepEqual(
      replayedAt(replay, now).map(({ at, verdict }) => `${at} ${verdict ?? "hidden"}`),
      seen,
    );
  });
}
