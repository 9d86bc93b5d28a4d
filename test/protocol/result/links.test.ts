/** A header names its device's previous submission, and an end the start that it is counted from. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { resultOf } from "../../../protocol/result/result.ts";
import { basisWith, decision, endsAt, MINUTE, minute, outcomesOf, SECOND, stamp, start, submission } from "./facts.ts";

/** Ann's submissions in the order in which they count, each with its seconds after minute 10. */
function timesOf(...facts) {
  const outcomes = resultOf(basisWith(), facts.flat()).byTeam.get("ann");
  return outcomes.map(({ fact, at }) => `${fact.id} ${Math.round((at - minute(10)) / 1000)}`).join(", ");
}

const sent = (id, signedAt, second, fields = {}) => [
  { ...submission(id, signedAt), ...fields },
  stamp(id, 10 + second * SECOND),
];

for (const [what, second, fields, expected] of [
  ["it arrives first: both keep their times", -7, {}, "a -7, b 0"],
  ["it is 15 s late: it counts just before", 15, {}, "a 0, b 0"],
  ["it is 16 s late: it keeps its time", 16, {}, "b 0, a 16"],
  ["nothing names it, as with 0.11.0: it keeps its time", 3, { previous: undefined }, "b 0, a 3"],
  ["a submission for another problem names it: it keeps its time", 3, { problem: "other" }, "b 0, a 3"],
  ["another login names it: it keeps its time", 3, { login: "thief" }, "b 0, a 3"],
  ["a rival names it: it keeps its time", 3, { team: "bo" }, "a 3"],
  ["an older submission names it: it keeps its time", 3, { signedAt: minute(1) }, "b 0, a 3"],
] as const)
  test(`result, a predecessor: ${what}`, () => {
    assert.equal(timesOf(sent("a", 8, second), sent("b", 9, 0, { previous: "a", ...fields })), expected);
  });

test("result, a predecessor: the 15 s of a chain do not add up", () => {
  const chain = [sent("a", 7, 20), sent("b", 8, 10, { previous: "a" }), sent("c", 9, 0, { previous: "b" })];
  assert.equal(timesOf(...chain), "b 0, c 0, a 20");
});

test("result, a predecessor: its successor is dated before the team's window: it still counts", () => {
  const opening = [start("w", 10), stamp("w", 10)];
  const first = [submission("a", 10), stamp("a", 10, { open: true })];
  const second = [submission("b", 10.01, { previous: "a" }), stamp("b", 9.95)];
  const outcomes = outcomesOf([...opening, ...first, ...second], basisWith({ windowMs: 30 * MINUTE }));
  assert.deepEqual(outcomes, ["a counts 9.95", "b not-started 9.95"]);
});

test("result, a predecessor: it is lost, or the names form a cycle: nothing is held up", () => {
  assert.equal(timesOf(sent("a", 8, 0, { previous: "lost" }), sent("b", 9, 2, { previous: "b" })), "a 0, b 2");
  assert.equal(timesOf(sent("a", 8, 3, { previous: "b" }), sent("b", 9, 0, { previous: "a" })), "a 0, b 0");
});

for (const [what, startsAt, expected] of [
  ["this start", minute(0), 28],
  ["a later start", minute(2), 30],
  ["an earlier start", minute(-2), 26],
  ["no start", undefined, 28],
])
  test(`result, an end: it is 28 minutes after ${what}: the contest lasts ${expected}`, () => {
    const { timeline } = resultOf(basisWith(), [decision("end", 30, { ...endsAt(28), startsAt })]);
    assert.equal(timeline.durationMs, expected * MINUTE);
  });
