import assert from "node:assert/strict";
import { test } from "node:test";
import { areAboutSubtasks, earlyStopFor, lacksRequiredVerdict } from "../../src/verification/deciding-tests.ts";
import { progressLine, Workers } from "../../bin/commands/judging/workers.ts";
import { readPackage } from "../../problems/packages/index.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";

const PACKAGE = {
  "problem.yaml": "problem_format_version: 2025-09\ntype: scoring\n",
  ...Object.fromEntries(
    [0, 100].flatMap((points) => [
      [`data/secret/${points}/test_group.yaml`, `max_score: ${points}`],
      [`data/secret/${points}/1.in`, ""],
      [`data/secret/${points}/1.ans`, ""],
    ]),
  ),
  "submissions/partially_accepted/a.py": "",
  "submissions/rejected/exact.py": "",
  "submissions/time_limit_exceeded/a.py": "",
  "submissions/submissions.yaml":
    "rejected/exact.py: {score: 30}\ntime_limit_exceeded/a.py: {secret/100: {permitted: [AC, TLE], required: [TLE]}}",
};

test("verify: packages share the cores, and their output keeps its order", async (t) => {
  const found = await readPackage(await writeTree(await temporaryDirectory(t), PACKAGE));
  const started = new Map<string, () => void>();
  const { promise: bothRun, resolve } = Promise.withResolvers<void>();
  const run = async (name: string) =>
    await new Promise<void>((end) => {
      if (started.set(name, end).size === 2) resolve();
    });
  const [names, printed]: string[][] = [["first", "second"], []];
  const done = new Workers({ run }, 2).verifyAll([found, found], false, async (_found, { judge, output }) => {
    const name = names.shift();
    await judge.run(name);
    output(() => printed.push(name));
    // The later package ends first.
    started.get("first")();
  });
  await bothRun;
  started.get("second")();
  await done;
  assert.deepEqual(printed, ["first", "second"]);
});

test("verify: the estimate follows the share of the tests that is done", () => {
  const shares = [
    { planned: 10, done: 2, hasEnded: true },
    { planned: 30, done: 0, hasEnded: false },
  ];
  assert.equal(progressLine(shares, 100), "10 of 40 test runs");
  assert.equal(progressLine(shares, 10_000), "10 of 40 test runs, about 30 s left");
});

test("verify: only results that settle the expectation stop a submission", async (t) => {
  const { problem, submissions } = await readPackage(await writeTree(await temporaryDirectory(t), PACKAGE));
  const [partial, exact, slow] = submissions.map((each) => earlyStopFor(problem, each, { costPerVirtualMs: 1 }));
  assert.deepEqual([Object.keys(partial.verdicts), partial.needsPoints], [["secret/100/1"], true]);
  assert.equal(exact, undefined);
  assert.deepEqual(slow.verdicts["secret/100/1"], ["WA", "MLE", "OLE", "RE"]);
});

test("verify: rules about whole subtasks need the tests after a failure only to find a required verdict", async (t) => {
  const { problem } = await readPackage(await writeTree(await temporaryDirectory(t), PACKAGE));
  const rules = [
    { pattern: "secret/0", permitted: ["AC"] },
    { pattern: "secret/100", required: ["TLE"] },
  ];
  assert.ok(areAboutSubtasks(problem, rules));
  for (const other of [{ permitted: ["AC", "TLE"] }, { pattern: "secret/0/1" }, { message: "late" }])
    assert.ok(!areAboutSubtasks(problem, [{ ...rules[0], ...other }]));
  const lacks = (verdict) => lacksRequiredVerdict(rules, { tests: [{ id: "secret/100/1", verdict }] });
  assert.deepEqual([lacks("WA"), lacks("TLE")], [true, false]);
});
