/** Output-only and optimization problems: from a package or an import to the values in a result, and their audit. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeSandbox } from "../../../sandbox/fake/index.ts";
import { reexecute } from "../../../src/archive/reexecution.ts";
import { answerGroupSizes } from "../../../protocol/model/answers.ts";
import { inspectTest } from "../../../src/node/practice/test-inspection.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { statementOf } from "../../../sessions/evaluation/statement.ts";
import { importTree, testsNamed } from "../../problems/packages/import/imported.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";

const M = 1_000_000;
const sandbox = new FakeSandbox();
const sourcesOf = (files) => Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) }));

async function packageOf(t, yaml, files) {
  const settings = `problem_format_version: 2025-09\nname: N\nuuid: u\n${yaml}`;
  return await readPackage(await writeTree(await temporaryDirectory(t), { "problem.yaml": settings, ...files }));
}

async function judge({ problem, directory }, files, language = "text") {
  return await sandbox.judge({
    language,
    sources: sourcesOf(files),
    problem,
    packageDirectory: directory,
    tests: "all",
  });
}

const secret = (names, folder = "") => testsNamed(names, `data/secret/${folder}#.in`, `data/secret/${folder}#.ans`);
const summary = ({ verdict, scoreMicros, testValues }) => [
  verdict,
  scoreMicros / M,
  ...testValues.map((value) => value && value / M),
];

test("output-only: every answer is checked, also after a failure in its group", async (t) => {
  const read = await packageOf(t, "type: [scoring, submit-answer]", {
    ...secret("a b", "1/"),
    ...secret("c d e", "2/"),
    "data/secret/1/test_group.yaml": "max_score: 90",
    "data/secret/2/test_group.yaml": "max_score: 10\nscore_aggregation: sum",
  });
  assert.deepEqual(answerGroupSizes(read.problem), [2, 1, 1, 1]);
  const all = await judge(read, {
    "a.out": "0",
    "b.out": "2",
    "c.out": Buffer.from("\uFEFF1\r\n", "utf16le"),
    "d.out": "2",
    "e.out": "3",
    "x.out": "",
  });
  assert.deepEqual(summary(all), ["WA", 10, null, 90, 3.333333, 3.333334, 3.333333]);
  assert.match(all.compileLog, /"x.out" answers no test/);
  assert.match((await judge(read, { "main.cpp": "int main() {}" })).compileLog, /no file answers a test.*a\.out/);
  const program = { language: "text", sources: sourcesOf({ "d.out": "7" }) };
  const { output, expected } = await inspectTest(sandbox, read, program, "secret/2/d", t.signal);
  assert.deepEqual([output, expected], ["7", "2\n"]);
});

test("output-only: tasks of CMS and TPS take the answer files of their own contests", async (t) => {
  const cms = {
    ...testsNamed("0 1", "input/input#.txt", "output/output#.txt"),
    "task.yaml": "name: sum\nn_input: 2\noutput_only: true",
  };
  const tps = {
    ...testsNamed("01 02", "tests/#.in", "tests/#.out"),
    "problem.json": JSON.stringify({ name: "sum", type: "OutputOnly", time_limit: 0, memory_limit: 0 }),
    "subtasks.json": JSON.stringify({ subtasks: { a: { index: 0, score: 50 }, b: { index: 1, score: 50 } } }),
    "tests/mapping": "a 01\nb 02\n",
  };
  for (const [task, name] of [
    [cms, "output_001.txt"],
    [tps, "02.out"],
  ]) {
    const read = await readPackage((await importTree(t, task)).directory);
    assert.deepEqual(summary(await judge(read, { [name]: "2\n" })), ["WA", 50, null, 50]);
  }
});

const VALIDATOR =
  "# @FAKE@ when 1: feedback score.txt 8000000000\n# @FAKE@ when 2: feedback score.txt 0.5\n# @FAKE@ compare";
const optimized = async (t, goal) =>
  await packageOf(t, `optimization: ${goal}`, { ...secret("a b c"), "output_validator/check.py": VALIDATOR });

test("optimization: every test runs, and at a secret level only the average leaves the judge", async (t) => {
  const source = { "a.py": "# @FAKE@ when 2 1: crash\n# @FAKE@ sum" };
  const read = await optimized(t, "maximize");
  assert.deepEqual(summary(await judge(read, source, "python3")), ["RE", 2666666666.833333, 8e9, 0.5, null]);
  const problem = { ...read.problem, optimization: { objective: "max", averageOnly: true } };
  assert.deepEqual(summary(await judge({ ...read, problem }, source, "python3")), [
    "RE",
    2666666666.833333,
    2666666666.833333,
  ]);
  const silent = await judge(read, { "a.py": "# @FAKE@ sum" }, "python3");
  assert.match(silent.compileLog, /secret\/c: the validator must write a value/);
  await assert.rejects(packageOf(t, "optimization: minimize", secret("a")), /needs an output validator/);
});

test("the audit finds forged values and times beside a true digest", async (t) => {
  const read = await optimized(t, "minimize");
  const source = "# @FAKE@ when 2 1: crash\n# @FAKE@ sum";
  await writeTree(read.directory, { ".dikast/problem.json": JSON.stringify(read.problem), "a.py": source });
  const result = await judge(read, { "a.py": source }, "python3");
  const outcomeOf = async (forged) => {
    const statement = { ...statementOf({ cluster: 0 }, result, result.digest, true), ...forged };
    const files = [{ name: "a.py", file: `${read.directory}/a.py` }];
    const kept = {
      submission: { language: "python3", statement },
      files,
      directory: read.directory,
      measure: "time",
      hasTestValues: true,
    };
    return (await Array.fromAsync(reexecute(sandbox, [kept])))[0].outcome;
  };
  const outcomes = [await outcomeOf({}), await outcomeOf({ testValues: [1, 1, 1] }), await outcomeOf({ costMax: 1 })];
  assert.deepEqual(outcomes, ["equal", "different", "different"]);
});
