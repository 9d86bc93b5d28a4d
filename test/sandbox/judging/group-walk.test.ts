/** Which tests the rules of a group need, and what the group is worth. A test's id says how it ends. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { SCORED_GROUPS_MAX } from "../../../protocol/model/verdict.ts";
import { isCertain } from "../../../sandbox/judging/early-stop.ts";
import * as grading from "../../../sandbox/judging/grading.ts";
import { GroupWalk } from "../../../sandbox/judging/group-walk.ts";
import { byGrader, byPoints, group } from "../../support/test-groups.ts";

/** `AC=5` has a score of 5, and `AC*0.5` a multiplier. */
function outcomeOf(id) {
  const [, verdict, sign, value] = /^([A-Z]+)([=*]?)(.*)$/.exec(id);
  const scores = {
    "": { type: "none" },
    "=": { type: "score", micros: Number(value) },
    "*": { type: "multiplier", value: Number(value) },
  };
  return { verdict, score: scores[sign] };
}

const custom = async (children, flags) => ({ verdict: flags[0], scoreMicros: children.length });

async function walk({ group: root }, { everyTest, ...problem }) {
  let count = 0;
  const run = async ({ id }) => (count += 1) && outcomeOf(id);
  const { verdict, scoreMicros } = await new GroupWalk(
    { type: "scoring", validatorScore: "optional", ...problem },
    run,
    custom,
    everyTest,
  ).grade(root);
  return `${verdict} ${scoreMicros} after ${count}`;
}

const LEGACY = byGrader({ score: "sum", acceptScoreMicros: 10, rejectScoreMicros: 1, stopOnReject: false });
const SAMPLES = byPoints("pass-fail", 0, { ignored: true });
const root = (...children) => group("", byGrader(), ...children);
const summed = (...children) => group("secret", byPoints("sum", 100), ...children);
const subtask = (id, points, more, ...tests) => group(id, byPoints("pass-fail", points, more), ...tests);
const EVERY = { everyTest: true };

const WALKS = [
  [
    "a validator's score replaces the default of an accepted test only",
    group("", LEGACY, "AC=5", "AC", "WA=7"),
    {},
    "WA 16 after 3",
  ],
  ["a pass-fail problem ignores scores", group("", LEGACY, "AC=5", "AC*1"), { type: "pass-fail" }, "AC 20 after 2"],
  [
    "a required score is not required of a rejected test",
    group("", LEGACY, "WA"),
    { validatorScore: "required" },
    "WA 1 after 1",
  ],
  [
    "a required score is missing",
    group("", LEGACY, "AC"),
    { validatorScore: "required" },
    "the validator wrote no score.txt",
  ],
  [
    "a score is not expected",
    group("", LEGACY, "AC=1"),
    { validatorScore: "never" },
    "the validator wrote score.txt, but the problem does not say that it scores",
  ],
  [
    "the legacy format has no multipliers",
    group("", LEGACY, "AC*1"),
    {},
    "the validator wrote score_multiplier.txt, which this format does not know",
  ],
  [
    "ignored samples do not count",
    group("", { ...LEGACY, ignoreSample: true }, group("sample", LEGACY, "WA"), group("secret", LEGACY, "AC"), "AC"),
    {},
    "AC 20 after 3",
  ],
  [
    "ignored samples count if they end the judging",
    group("", { ...LEGACY, ignoreSample: true, stopOnReject: true }, group("sample", LEGACY, "WA"), "AC"),
    {},
    "WA 1 after 1",
  ],
  [
    "samples count unless they are ignored",
    group("", LEGACY, group("sample", LEGACY, "WA"), "AC"),
    {},
    "WA 11 after 2",
  ],
  [
    "a custom grader gets the results and its flags",
    group("", { ...LEGACY, customFlags: ["RE"] }, "AC", "AC"),
    {},
    "RE 2 after 2",
  ],
  [
    "all samples run, and their scores are ignored",
    root(group("sample", SAMPLES, "WA=5", "AC=5"), summed("AC")),
    {},
    "WA 100 after 3",
  ],
  [
    "a group of another kind beside the points counts too",
    root(group("sample", LEGACY, "AC"), summed("AC", "TLE", "AC*0.5", "AC=3")),
    {},
    "TLE 51 after 5",
  ],
  ["a minimum stops at the first failure", group("secret", byPoints("min", 100), "AC", "WA", "AC"), {}, "WA 0 after 2"],
  ["a verification runs every test", group("secret", byPoints("min", 100), "AC", "WA", "AC"), EVERY, "WA 0 after 3"],
  [
    "a pass-fail group stops at its first failed subgroup",
    subtask("secret", 9, {}, subtask("a", 1, {}, "AC"), subtask("b", 1, {}, "WA"), subtask("c", 1, {}, "AC")),
    {},
    "WA 0 after 2",
  ],
  [
    "a verification runs every subgroup",
    subtask("secret", 9, {}, subtask("a", 1, {}, "WA"), subtask("b", 1, {}, "AC")),
    EVERY,
    "WA 0 after 2",
  ],
  [
    "a group runs if all that it requires has passed",
    summed(subtask("a", 10, {}, subtask("a/1", 0, {}, "AC")), subtask("b", 20, { requirePass: ["a", "a/1"] }, "AC")),
    {},
    "AC 30 after 2",
  ],
  [
    "a group is skipped if anything that it requires has failed",
    summed(
      subtask("a", 10, {}, "AC"),
      subtask("b", 0, {}, subtask("b/1", 0, {}, "RE")),
      subtask("c", 20, { requirePass: ["a", "b"] }, "AC"),
    ),
    {},
    "RE 10 after 2",
  ],
  ["a skipped group is a wrong answer", subtask("a", 10, { requirePass: ["none"] }, "AC"), {}, "WA 0 after 0"],
  [
    "an unbounded group has no maximum",
    group("secret", byPoints("sum", "unbounded"), "AC=500", "AC=0"),
    {},
    "AC 500 after 2",
  ],
  [
    "subgroups give more than their group may",
    summed(subtask("a", 101, {}, "AC")),
    {},
    'the score of "secret" exceeds its maximum',
  ],
  ["a test's score is too high", summed("AC=101"), {}, "AC=101: the validator's score exceeds the test's maximum"],
  [
    "a test is outside of the groups",
    root(summed("AC"), "AC"),
    {},
    "a scoring problem has tests outside of sample and secret",
  ],
  [
    "a group has tests beside groups",
    summed(subtask("a", 1, {}, "AC"), "AC"),
    {},
    '"secret" contains both tests and groups',
  ],
] as const;

for (const [name, tree, options, expected] of WALKS)
  test(`groups: ${name}`, async () =>
    assert.equal(await walk(tree, options).catch(({ message }) => message), expected));

const [SUM, MIN] = [byGrader({ score: "sum" }), byGrader({ score: "min" })];
const leaves = (...ids) => ids.map((id) => group(id, SUM, "AC"));
const POINTS = new Map(Object.entries({ sample: 1, secret: 6, a: 2, b: 4 }));

for (const [name, tree, total, expected] of [
  [
    "the samples and the groups of secret",
    group("", SUM, ...leaves("sample"), group("secret", SUM, ...leaves("a", "b", "skipped"))),
    7,
    [1, 2, 4, 0],
  ],
  [
    "no samples if the grader ignores them",
    group("", { ...SUM, ignoreSample: true }, ...leaves("sample"), group("secret", SUM, ...leaves("a", "b"))),
    6,
    [2, 4],
  ],
  [
    "no samples if their group is ignored",
    group("", SUM, group("sample", SAMPLES), summed(...leaves("a", "b"))),
    6,
    [2, 4],
  ],
  [
    "secret as a whole if it takes a minimum",
    group("", SUM, ...leaves("sample"), group("secret", byPoints("min", 9), ...leaves("a", "b"))),
    7,
    [1, 6],
  ],
  [
    "secret as a whole if it has tests too",
    group("", SUM, ...leaves("sample"), group("secret", SUM, "AC", ...leaves("a", "b"))),
    7,
    [1, 6],
  ],
  ["the samples as a whole", group("", SUM, group("sample", SUM, ...leaves("a", "b")), ...leaves("secret")), 7, [1, 6]],
  ["nothing for a single group", group("", SUM, ...leaves("secret")), 6, []],
  ["nothing if they do not add up", group("", SUM, ...leaves("a", "b")), 5, []],
  ["nothing under a minimum", group("", MIN, ...leaves("a", "b")), 6, []],
  ["nothing under a custom grader", group("", { ...SUM, customFlags: [] }, ...leaves("a", "b")), 6, []],
] as const) {
  test(`points of groups: ${name}`, () => assert.deepEqual(grading.addedGroups(tree.group, POINTS, total), expected));
}

const listed = (count) =>
  grading.addedGroups(group("", SUM, ...leaves(...Array(count).fill("none"))).group, POINTS, 0).length;

test("points of groups: their number is bounded", () => {
  assert.deepEqual([listed(SCORED_GROUPS_MAX), listed(SCORED_GROUPS_MAX + 1)], [SCORED_GROUPS_MAX, 0]);
});

test("grading: the order of the verdicts, and groups without a maximum or without subgroups", () => {
  const order = ["JE", "CE", "RE", "MLE", "TLE", "OLE", "WA", "AC"];
  assert.deepEqual(
    [...order.keys(), 8].map((from) => grading.worstVerdict(order.slice(from).reverse())),
    [...order, "AC"],
  );
  const accepted = outcomeOf("AC");
  assert.equal(grading.testPointsMicros(byPoints("sum", "unbounded"), 1, accepted), 0);
  assert.equal(grading.groupPointsMicros(byPoints("pass-fail", "unbounded"), 1, [accepted]), 0);
  assert.equal(grading.combinedPointsMicros(byPoints("pass-fail", "unbounded"), [5], true), 0);
  assert.equal(grading.combinedPointsMicros(byPoints("min", 9), [], true), 0);
  assert.equal(grading.validateScore(byPoints("sum", 10), 3, outcomeOf("AC=4")), undefined);
});

test("early stop: it needs a listed verdict, the least cost, and on request points in a group of secret", () => {
  const results = [
    { id: "constructor", verdict: "AC", cost: 3 },
    { id: "t", verdict: "WA", cost: 4 },
  ];
  const certain = (change, points = {}) =>
    isCertain({ verdicts: { t: ["RE", "WA"] }, costMin: 7, ...change }, results, new Map(Object.entries(points)));
  const needsPoints = true;
  assert.deepEqual([certain({}), certain({ needsPoints }, { "secret/a": 1 })], [true, true]);
  const uncertain = [
    certain({ costMin: 8 }),
    certain({ verdicts: { t: ["RE"] } }),
    certain({ needsPoints }, { sample: 1, secret: 1, "secret/a": 0 }),
  ];
  assert.deepEqual(uncertain, [false, false, false]);
});
