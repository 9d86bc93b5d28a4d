import assert from "node:assert/strict";
import { readdir, readFile, symlink } from "node:fs/promises";
import path from "node:path";
import { test, type TestContext } from "node:test";
import { groupOf, testsOf } from "../../../../protocol/model/problem.ts";
import { checkContest, formatFinding } from "../../../../problems/packages/check/index.ts";
import { importProblems } from "../../../../problems/packages/import/index.ts";
import { pairFiles } from "../../../../protocol/model/test-file-names.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { BATCH } from "../../../support/polygon.ts";
import { type Tree, writeTree } from "../../../support/trees.ts";
import { CMS, DMOJ, FPS, HYDRO, TPS } from "./sources.ts";
import { NEEDS_LINKS } from "../../../support/links.ts";

async function imported(t: TestContext, files: Tree) {
  const root = await temporaryDirectory(t);
  const { imported: all, leftOut } = await importProblems(
    await writeTree(path.join(root, "sum"), files),
    path.join(root, "contest"),
  );
  const { directory, warnings } = all[0]!;
  const read = await readPackage(directory);
  const { findings } = await checkContest(directory);
  assert.deepEqual(
    findings.filter(({ severity, rule }) => severity === "error" || rule === "image-missing"),
    [],
  );
  assert.deepEqual(
    read.warnings.filter(({ message }) => !/no problem statement|neither its folder/.test(message)),
    [],
  );
  assert.deepEqual(await readdir(path.join(root, "contest")), [path.basename(directory)]);
  const subtasks = groupOf(read.problem.root, "secret")!.children.flatMap((node) => {
    if (node.type !== "group" || node.group.scoring.type !== "points") return [];
    const { maxScoreMicros, aggregation, requirePass } = node.group.scoring;
    return [
      `${Number(maxScoreMicros) / 1e6} ${aggregation} of ${node.group.children.length} ${requirePass.join()}`.trim(),
    ];
  });
  const text = async (file: string) => await readFile(path.join(directory, file), "utf8");
  return { ...read, subtasks, text, remarks: warnings.join("\n"), leftOut };
}

test("import: tests are paired under the names that people give them, in natural order", () => {
  const namings = [
    "#.in #.out",
    "#.IN #.ANS",
    "input#.txt output#.txt",
    "# #.a",
    "sum.in.# sum.out.#",
    "in/# out/#",
    "test#.in.txt test#.out.txt",
    "input/input#.txt output/output#.txt",
    "#-sum.in #-sum.ok",
    "SUM.I# SUM.O#",
    "case_#_input.txt case_#_output.txt",
    "#/in.txt #/out.txt",
    "input#.in output#.out",
    "main#.in main#.out",
    "I.# O.#",
    "#.inp #.out",
    "#.tst #.ans",
    "test#.txt answer#.txt",
    "testinput#.txt testoutput#.txt",
    "input#.txt expected_output#.txt",
    "entrada#.txt salida#.txt",
  ]; // prettier-ignore
  for (const naming of namings) {
    const expected = ["2", "10"].map((number) => naming.replaceAll("#", number).split(" "));
    const { pairs, unpaired } = pairFiles([...expected.flat().toReversed(), "solution.py", "a.out", "notes.txt"]);
    assert.deepEqual([pairs.map(({ input, answer }) => [input, answer]), unpaired], [expected, []], naming);
  }
  assert.deepEqual(pairFiles(["1.in", "2.out"]).unpaired.toSorted(), ["1.in", "2.out"]);
});

test("import: a plain folder becomes a package with its statement, sample and solution", async (t) => {
  const { problem, statements, samples, submissions, text, remarks } = await imported(t, {
    "1.in": "\uFEFF1 2\r\n",
    "1.out": "3",
    "2.in": "no answer",
    "sample.in": "2 2\n",
    "sample.out": "4\n",
    "statement.md": "# Two numbers\n\n![](map.png)",
    "map.png": "png",
    "solution.py": "",
    "notes.docx": "",
  });
  assert.deepEqual([problem.name, problem.type, samples.length], ["Two numbers", "pass-fail", 1]);
  assert.deepEqual([statements[0]?.file, submissions[0]?.path], ["statement/problem.en.md", "accepted/solution.py"]);
  assert.deepEqual([await text("data/secret/01.in"), await text("data/secret/01.ans")], ["1 2\n", "3\n"]);
  assert.match(remarks, /no matching input or answer: 2\.in.*left out: notes\.docx/s);
});

test("import: CMS: subtasks from GEN, checker, graders, and files unless the task says otherwise", async (t) => {
  const { problem, subtasks, submissions, statements, remarks } = await imported(t, CMS);
  assert.deepEqual(
    [problem.name, problem.limits.timeMs, problem.limits.memoryMiB, problem.fileIo],
    ["Sum", 1500, 64, undefined],
  );
  assert.deepEqual(
    [subtasks, problem.validator.type, statements[0]?.type],
    [["40 min of 2", "60 min of 1"], "custom", "pdf"],
  );
  assert.deepEqual(problem.includes, [
    { language: "cpp", files: ["include/cpp/grader.cpp", "include/cpp/sum.h"] },
    { language: "python3", files: ["include/python3/grader.py"], submissionName: "sum.py", entryPoint: "grader.py" },
  ]);
  assert.deepEqual(
    submissions.map((each) => each.path),
    ["accepted/solution.py", "mixed/half.cpp"],
  );
  assert.match(remarks, /"solution.pas" is left out/);
  const stated = await imported(t, {
    ...CMS,
    "task.yaml": "n_input: 3\nscore_type: GroupMin\nscore_type_parameters: [[30, '00[02]'], [70, '001']]",
  });
  assert.deepEqual(stated.subtasks, ["30 min of 2", "70 min of 1"]);
  assert.deepEqual(stated.problem.fileIo, { input: "input.txt", output: "output.txt" });
});

test("import: TPS: a subtask that includes another requires it instead of repeating its tests", async (t) => {
  const { subtasks, submissions, samples, problem } = await imported(t, TPS);
  assert.deepEqual(subtasks, [
    "0 pass-fail of 1",
    "40 pass-fail of 1 secret/01-samples",
    "60 pass-fail of 1 secret/01-samples,secret/02-small",
  ]);
  assert.deepEqual(
    [samples.length, ...submissions.map((each) => each.path)],
    [1, "accepted/sum.py", "rejected/small.py"],
  );
  assert.ok(testsOf(problem.root).every(({ validatorArgs }) => validatorArgs.join() === "case_sensitive"));
});

test("import: TPS: the public skeleton of a task with a grader becomes the starter code", async (t) => {
  const root = await temporaryDirectory(t);
  const skeletons = {
    "public/py/sum.py": "def add(a, b): ...\n",
    "public/py/grader.py": "",
    "public/java/sum.java": "",
  };
  await writeTree(path.join(root, "sum"), { ...TPS, ...skeletons, "grader/py/grader.py": "import sum\n" });
  await importProblems(path.join(root, "sum"), path.join(root, "out"));
  assert.deepEqual(await readdir(path.join(root, "out", "sum", "attachments")), ["java", "py", "starter.py"]);
});

test("import: TPS: verdicts of single subtasks become rules for verify", async (t) => {
  const except = { samples: "correct", small: "partially_correct" };
  const solutions = JSON.stringify({ "sum.py": { verdict: "correct" }, "small.py": { verdict: "time_limit", except } });
  const [, { path: file, expectation }] = (await imported(t, { ...TPS, "solutions.json": solutions })).submissions;
  assert.equal(file, "mixed/small.py");
  assert.deepEqual(expectation.tests, [
    { pattern: "secret/01-samples", permitted: ["AC"], required: undefined },
    { pattern: "secret/02-small", permitted: ["AC"], required: undefined, scoreMicros: { min: 1, max: 39_999_999 } },
    { pattern: "secret/03-large", permitted: undefined, required: ["TLE"] },
  ]);
});

test("import: DMOJ: batches, dependencies, tolerances and tests found by their names", async (t) => {
  const { subtasks, remarks } = await imported(t, { ...DMOJ, "problem.md": "Print the sum.\n" });
  assert.deepEqual(subtasks, ["10 sum of 1", "30 min of 1", "60 min of 1 secret/02-batch-1"]);
  assert.match(remarks, /time and memory limits/);
  const format = String.raw`{ input_format: '(?P<batch>\d)(?P<case>\d)q', output_format: '(?P<batch>\d)(?P<case>\d)a', case_points: [3, 7] }`;
  const files = Object.fromEntries(
    ["11", "12", "21"].flatMap((name) => [
      [`${name}q`, name],
      [`${name}a`, name],
    ]),
  );
  const matched = await imported(t, {
    ...files,
    "problem.md": "Print the number.\n",
    "init.yml": `checker: { name: floats, args: { precision: 2 } }\ntest_cases: ${format}`,
  });
  assert.deepEqual(matched.subtasks, ["3 pass-fail of 2", "7 pass-fail of 1"]);
  assert.deepEqual(testsOf(matched.problem.root)[0]?.validatorArgs, ["case_sensitive", "float_tolerance", "1e-2"]);
});

test("import: Hydro: subtasks, limits, images, and samples from the statement", async (t) => {
  const { problem, subtasks, text, samples } = await imported(t, HYDRO);
  assert.deepEqual(
    [problem.id, problem.name, problem.limits.timeMs, problem.timeFactors],
    ["P7", "求和", 1500, { python3: 2 }],
  );
  assert.deepEqual(subtasks, ["40 sum of 2", "60 min of 1 secret/01"]);
  assert.match(await text("statement/problem.zh.md"), /\(map\.png\)\n\n\{\{nextsample\}\}/);
  assert.equal(await text(samples[0]?.answerFile ?? ""), "3\n");
});

test("import: FPS: one problem without tests does not stop the other", async (t) => {
  const { problem, text, leftOut } = await imported(t, FPS);
  assert.deepEqual([problem.name, problem.limits.timeMs, problem.limits.memoryMiB], ["Sum", 1500, 64]);
  assert.deepEqual([await text("data/secret/01.in"), await text("statement/image1.png")], [" 1 2\n", "png"]);
  assert.match(leftOut[0]?.message ?? "", /^sum\.xml:\d+: "Quiz" has no tests/);
});

test("import: Polygon: graders, file names, and the sample that the statement shows", async (t) => {
  const grader = '<file for-types="cpp.*" path="files/grader.cpp"><assets><asset name="solution"/></assets></file>';
  const { problem, samples, text } = await imported(t, {
    ...BATCH,
    "problem.xml": String(BATCH["problem.xml"])
      .replace("<resources>", `<resources>${grader}`)
      .replace('input-file=""', 'input-file="n.in"'),
    "files/grader.cpp": "",
    "statement-sections/english/example.01": String(BATCH["tests/01"]),
    "statement-sections/english/example.01.a": "shown\r\n",
  });
  assert.deepEqual(
    [problem.includes, problem.fileIo],
    [[{ language: "cpp", files: ["include/cpp/grader.cpp"] }], { input: "n.in" }],
  );
  assert.deepEqual(
    [samples[0]?.inputFile, await text(samples[0]?.answerFile ?? "")],
    ["data/sample/001.in", "shown\n"],
  );
});

test("import: what is not supported is named", async (t) => {
  const refused: readonly (readonly [Tree, RegExp])[] = [
    [{ "problem.conf": "", "1.in": "", "1.out": "" }, /in the format of UOJ/],
    [{ ...CMS, "check/manager.pas": "" }, /only managers with source code/],
    [{ "task.yaml": "n_input: 1" }, /input0\.txt: is missing; generate the tests/],
    [{ "problem.json": "{}", "subtasks.json": "{}" }, /run "tps gen" first/],
    [{ ...DMOJ, "init.yml": "checker: nearest\ntest_cases: [{}]" }, /the checker "nearest" is not supported/],
    [{ ...HYDRO, "testdata/config.yaml": "type: objective" }, /type "objective"/],
    [{ "a.xml": '<!DOCTYPE fps [<!ENTITY a "b">]><fps><item><title>&a;</title></item></fps>' }, /not valid XML/],
  ];
  for (const [files, cause] of refused) await assert.rejects(imported(t, files), cause);
});

test("import: never replaces a folder, and follows no link out of the problem", NEEDS_LINKS, async (t) => {
  const root = await temporaryDirectory(t);
  await writeTree(root, { "sum/1.in": "1", "sum/1.out": "1", "private.txt": "", "linked/1.in": "1" });
  await assert.rejects(importProblems(path.join(root, "sum"), root), /already exists/);
  assert.deepEqual(await readdir(path.join(root, "sum")), ["1.in", "1.out"]);
  await symlink(path.join(root, "private.txt"), path.join(root, "linked", "1.out"));
  await assert.rejects(importProblems(path.join(root, "linked"), path.join(root, "out")), /outside the problem/);
});

test("check: a folder in another format is named, with the command that converts it", async (t) => {
  for (const [files, name] of [
    [CMS, "a CMS task"],
    [HYDRO, "a Hydro problem"],
    [{ "1.in": "", "1.out": "" }, "a plain folder"],
  ] as const) {
    const root = await temporaryDirectory(t);
    await writeTree(path.join(root, "sum"), files);
    for (const folder of [root, path.join(root, "sum")])
      assert.match(
        (await checkContest(folder)).findings.map(formatFinding).join(),
        new RegExp(`is ${name}.*outside the contest's folder.*dikast contest import`),
      );
  }
});

test("packages: .out is an answer where there is no .ans, and a required group without tests has passed", async (t) => {
  const directory = await writeTree(await temporaryDirectory(t), {
    "problem.yaml": "problem_format_version: 2025-09\ntype: scoring\n",
    "data/sample/1.interaction": "<1\n",
    "data/secret/a/test_group.yaml": "max_score: 100\nrequire_pass: sample\n",
    "data/secret/a/1.in": "",
    "data/secret/a/1.out": "",
  });
  const { root } = (await readPackage(directory)).problem;
  assert.equal(testsOf(root)[0]?.answerFile, "data/secret/a/1.out");
  assert.deepEqual(groupOf(root, "secret/a")?.scoring, {
    type: "points",
    aggregation: "pass-fail",
    maxScoreMicros: 1e8,
    requirePass: [],
    ignored: false,
  });
});
