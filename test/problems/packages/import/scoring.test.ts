/** Each format gives the points that its own judge gives, or the problem is left out. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { BATCH } from "../../../support/polygon.ts";
import { importTree, testsNamed } from "./imported.ts";

const dmoj = (init: string, names = "1 2 3") => ({ ...testsNamed(names), "init.yml": init });
const module = (key: string, source: string) => ({ ...dmoj(`${key}: judge.py`), "judge.py": source });
const hydro = (config: string, names = "1 2 3") => ({
  ...testsNamed(names, "testdata/#.in", "testdata/#.out"),
  "problem.yaml": "title: Sum",
  "testdata/config.yaml": config,
});
const cms = (task: string, more = {}) => ({
  ...testsNamed("0 1 2", "input/input#.txt", "output/output#.txt"),
  "task.yaml": task,
  ...more,
});
const groupMin = (parameters: string) => cms(`n_input: 3\nscore_type: GroupMin\nscore_type_parameters: ${parameters}`);
const tps = (settings = {}, more = {}) => ({
  ...testsNamed("a b", "tests/#.in", "tests/#.out"),
  "problem.json": JSON.stringify({ code: "sum", task_type: "Batch", memory_limit: 2 ** 28, ...settings }),
  "subtasks/01-all.json": '{"score": 100, "testcases": ["a", "b"]}',
  ...more,
});
const fps = (more: string) => ({
  "sum.xml": `<fps><item><title>Sum</title><test_input>1</test_input><test_output>1</test_output>${more}</item></fps>`,
});
const polygon = (from: string, to: string) => ({
  ...BATCH,
  "problem.xml": String(BATCH["problem.xml"]).replace(from, to),
});
const one = (name: number, more = "") => `{in: ${name}.in, out: ${name}.out, ${more}}`;
const batch = (name: number, more: string) => `{batched: [${one(name)}], ${more}}`;
const named = String.raw`input_format: '(?P<batch>\w+)\.(?P<case>\d+)\.in', output_format: '(?P<batch>\w+)\.(?P<case>\d+)\.out'`;
const cases = (...names: number[]) =>
  `cases: [${names.map((name) => `{input: ${name}.in, output: ${name}.out}`).join()}]`;

// biome-ignore format: one case on each line
const SCORED = [
  ["DMOJ: a test without points stops the later ones", dmoj(`test_cases: [${one(1, "points: 5")}, ${one(2, "points: 0")}, ${batch(3, "points: 9")}]`), "5/1 0/1 9/1>2"],
  ["DMOJ: pretests stop the others, also those found by name", { ...dmoj("pretest_test_cases: [{in: a, out: a, points: 7}]\npoints: 4", "1 2"), a: "1" }, "0/1 8/2+>1"],
  ["DMOJ: the tests of a batch can state its points", dmoj(`test_cases: [{batched: [${one(1, "points: 6")}, ${one(2, "points: 6")}]}]`, "1 2"), "6/2"],
  ["DMOJ: the default checker may be stated for one test", dmoj(`test_cases: [${one(1, "checker: standard")}, ${one(2)}]`, "1 2"), "2/2+"],
  ["DMOJ: a number within a word is no batch", dmoj("test_cases: {case_points: [20, 30, 50]}", "j3.1 j3.2 j3.3"), "20/1 30/1 50/1"],
  ["DMOJ: a number after a dot is a batch", dmoj("test_cases: {case_points: [3, 7]}", "j.2.1 j.10.1 j.10.2"), "3/1 7/2"],
  ["DMOJ: named batches come first", dmoj(`test_cases: {${named}, case_points: [0, 30, 70]}`, "sample.1 sample.2 1.1 2.1"), "0/2 30/1>1 70/1>1"],
  ["Hydro: dots make no subtasks", hydro("", "s1.1 s1.2 s2.1 s2.2"), "100/4+"],
  ["Hydro: dashes and underscores do", hydro("", "s1-1 s1-2 s2_1"), "50/2 50/1"],
  ["Hydro: the last tests get the remainder", hydro(""), "66/2+ 34/1"],
  ["Hydro: a score of 0 is no score, and ids give the order", hydro(`subtasks: [{id: 2, score: 0, ${cases(1, 2)}}, {id: 1, score: 30, ${cases(3)}}]`), "30/1 70/2"],
  ["Hydro: config.yml is read too", { ...testsNamed("1 2"), "config.yml": `subtasks: [{score: 10, ${cases(1, 2)}}]` }, "10/2"],
  ["CMS: lists of names", groupMin('[[40, ["000", "001"]], [60, ["002"]]]'), "40/2 60/1"],
  ["CMS: maps", groupMin("[{max_score: 40, testcases: 1, always_show_testcases: false}, {max_score: 60, testcases: 2}]"), "40/1 60/2"],
  ["CMS: fractions", groupMin("[[12.5, 1], [37.5, 1], [50, 1]]"), "12.5/1 37.5/1 50/1"],
  ["CMS: a subtask includes those that it depends on", cms("", { "gen/GEN": "#ST: 30\n#STNAME: a\n1\n#ST: 70\n#STDEP: a\n2 # x\n#COPY: b" }), "30/1 70/2>1"],
  ["CMS: GEN wins unless n_input is stated", cms("score_type: Sum\nscore_type_parameters: 1", { "gen/GEN": "#ST: 100\n1\n2\n3" }), "100/3"],
] as const;

for (const [name, files, groups] of SCORED)
  test(`import: ${name}`, async (t) => assert.equal((await importTree(t, files)).groups, groups));

// biome-ignore format: one case on each line
const REFUSED = [
  [dmoj("scorer: x"), /init\.yml:1: unknown key "scorer", which could change verdicts/],
  [dmoj(`test_cases: [${one(1, "time_limit: 3")}]`), /unknown key "test_cases\[0\]\.time_limit"/],
  [dmoj(`test_cases: [${one(1, "checker: floats")}, ${one(2)}]`), /different checkers/],
  [dmoj("test_cases+: make()"), /computed in Python/],
  [dmoj("test_cases: {case_points: [1, 2]}"), /a list of 3 numbers/],
  [dmoj("test_cases: [{in: 1.in}]"), /a program that prints nothing would be accepted/],
  [hydro("chekcer: a.cc"), /did you mean "checker"\? It could change verdicts/],
  [hydro(`subtasks: [{type: max, ${cases(1, 2)}}]`), /type "max"/],
  [hydro(`subtasks: [{${cases(1)}}, {score: 30}]`), /worth 30 points but has no tests/],
  [hydro("user_extra_files: [words.txt]"), /words\.txt: extra files/],
  [cms("", { "check/controller.rs": "" }), /controller\.rs: only managers/],
  [cms("", { "check/compare.cpp": "" }), /compare\.cpp: may be a checker/],
  [cms("", { "sol/grader.pas": "" }), /none of the graders/],
  [cms("", { "gen/cases.gen": "" }), /run task-maker first/],
  [groupMin('[[100, ["007"]]]'), /must be a test/],
  [tps({ has_checker: true }), /checker\.cpp: is missing/],
  [tps({}, { "graders/stub.cpp": "" }), /stub\.cpp: is among the graders/],
  [tps({}, { "subtasks/02-b.json": '{"score": 1, "output_only": true}' }), /unknown key "output_only"/],
  [fps("<append>main()</append>"), /code around each submission/],
  [fps("<judge>x</judge>"), /unknown element <judge>/],
  [fps("<test_input>2</test_input>"), /2 test inputs but 1 outputs/],
  [fps('<time_limit unit="min">1</time_limit>'), /"1 min" is not a valid time_limit/],
  [polygon("<assets>", "<assets><scorer/>"), /<assets> has the unknown part "scorer"/],
  [{ ...testsNamed("1"), "spj.py": "" }, /spj\.py: may be a checker/],
  [{ ...testsNamed("1"), "SumChecker.java": "" }, /SumChecker\.java: may be a checker/],
  [{ ...testsNamed("1"), "eval.cpp": 'std::ifstream jury(argv[3]);' }, /eval\.cpp: may be a checker/],
  [{ ...testsNamed("1"), "a.cpp": "registerInteraction(", "b.cpp": "registerTestlibCmd(" }, /only one checker or interactor/],
  [{ ...testsNamed("1"), "checker/main.py": "" }, /main\.py: may be a checker/],
  [{ ...testsNamed("1"), "grade.properties": "" }, /grade\.properties: may have limits or points/],
  [{ ...testsNamed("1"), "config.yml": "1.in: {score: 5}" }, /format of Luogu/],
  [{ ...testsNamed("1"), "domjudge-problem.ini": "timelimit=2\nspecial_compare=float" }, /"special_compare" names a program/],
  [{ ...testsNamed("1"), "init.yaml": "" }, /init\.yaml: must be named init\.yml/],
  [{ in: "1", out: "1", "A/1.in": "", "A/a.cpp": "", "B/1.in": "", "B/b.cpp": "" }, /no problem was found/],
  [cms("", { "check/checker.py": "import helper", "check/helper.py": "import numpy" }), /helper\.py: imports "numpy"/],
  [cms("", { "check/checker": "#!/usr/bin/python\nprint 1.0" }), /written in Python 2/],
  [cms("", { "check/checker": "#!/bin/sh" }), /in C, C\+\+ or Python/],
  [module("checker", "def check(a, b, submission_source, **kwargs): return len(submission_source) < 9"), /uses "submission_source"/],
  [module("checker", "def check(a, b, **kwargs): return kwargs['batch'] == 1"), /uses "batch"/],
  [module("checker", "from dmoj.checkers import standard, floats"), /uses "dmoj\.checkers\.floats"/],
  [module("custom_judge", "class Grader(StandardGrader): pass"), /unless it is an InteractiveGrader/],
  [module("custom_judge", "class Grader(InteractiveGrader):\n def grade(self, case): pass"), /uses "grade"/],
  [dmoj("interactive: {files: a.cpp}\nchecker: floats"), /followed by a checker/],
  [{ ...hydro("checker_type: testlib\nchecker: a.cc"), "testdata/a.cc": 'quitf(_wa, "score(3)")' }, /uses Hydro's "score/],
  [{ ...testsNamed("1"), "Settings.cfg": "" }, /Settings\.cfg: may have limits or points/],
] as const;

test("import: whatever could change a verdict stops the problem", async (t) => {
  for (const [files, cause] of REFUSED) await assert.rejects(importTree(t, files), cause, String(cause));
});

test("import: a plain folder's testlib checker is found under any name, and is not taken for a solution", async (t) => {
  const { summary } = await importTree(t, { ...testsNamed("1"), "any.cc": "registerTestlibCmd(argc, argv);" });
  assert.deepEqual([summary.checker, summary.solutions], [{ type: "checker", source: "any.cc" }, []]);
});

test("import: Polygon: Python gets more time if a solution is written for PyPy", async (t) => {
  const { text, warnings } = await importTree(t, polygon('type="python.3"', 'type="python.pypy3-64"'));
  assert.match(await text("problem.yaml"), /time_factors:\s+python3: 3/);
  assert.match(warnings, /written for PyPy/);
});

test("import: descriptive keys, ignored names and unused files are reported", async (t) => {
  const files = cms("author: A\nshuffle: true\nn_input: 2", {
    "README.md": "Add.",
    "gen/make.py": "",
    "notes.docx": "",
  });
  const { warnings, imported } = await importTree(t, files, { ignore: ["shuffle"] });
  assert.match(warnings, /"author" is not carried over.*"shuffle" is not carried over/s);
  assert.deepEqual(imported[0]?.files, {
    used: 5,
    irrelevant: 2,
    notNeeded: ["README.md", "gen/make.py"],
    leftOut: ["input/input2.txt", "notes.docx", "output/output2.txt"],
  });
});

test("import: DMOJ: a test inherits its files from its batch and from the top level", async (t) => {
  const init = "out: 1.out\ntest_cases: [{in: 1.in}, {out: 2.out, in: 3.in, batched: [{}]}]";
  const { text } = await importTree(t, dmoj(init));
  const files = ["01-tests/01.ans", "02-batch-1/01-3.in", "02-batch-1/01-3.ans"];
  assert.deepEqual(await Promise.all(files.map((file) => text(`data/secret/${file}`))), ["1\n", "2 1\n", "2\n"]);
});

test("import: TPS: an export's solutions, file names, grader name and version of testlib", async (t) => {
  const { summary, warnings } = await importTree(
    t,
    tps(
      { grader_name: "stub", task_type_params: '{"task_type_parameters_Batch_io_0_inputfile": "sum.in"}' },
      {
        "graders/stub.py": "",
        "solutions/model_solution/sum.py": "",
        "solutions/time_limit/slow.py": "",
        "checker/checker.cpp": '#include "testlib.h"',
        "checker/testlib.h": "../../common/testlib.h",
      },
    ),
  );
  assert.deepEqual([summary.inputFile, summary.graders, summary.memoryMiB], ["sum.in", ["python3"], 256]);
  assert.deepEqual(summary.solutions, [
    { folder: "accepted", count: 1 },
    { folder: "rejected", count: 1 },
  ]);
  assert.match(warnings, /needs testlib\.h.*from TPS/);
});

test("import: a limit in the wrong unit gets a warning", async (t) => {
  const working = await importTree(t, {
    ...testsNamed("a", "tests/#.in", "tests/#.out"),
    "problem.json": '{"memory_limit": 1048576}',
    "subtasks.json": '{"subtasks": {"all": {"score": 100}}}',
    "tests/mapping": "all a",
  });
  assert.equal(working.summary.memoryMiB, 1024);
  assert.match(working.warnings, /taken as KiB/);
  assert.match(
    (await importTree(t, cms("time_limit: 500\nmemory_limit: 1"))).warnings,
    /time limit.*implausible.*memory limit.*implausible/s,
  );
});
