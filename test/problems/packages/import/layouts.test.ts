/** Finding problems, subtasks, samples and statements among files that no settings describe. */
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { writeSamples } from "../../../../bin/support/sample-files.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { zipOf } from "../../../support/zips.ts";
import { importTree, testsNamed } from "./imported.ts";
import { CMS, HYDRO, TPS } from "./sources.ts";

const below = (folder: string, files: object) =>
  Object.entries(files).map(([name, data]) => [`${folder}/${name}`, data]);
const sample = (input: string, answer: string, folder = "testo") => ({
  [`${folder}/sum.input0.txt`]: input,
  [`${folder}/sum.output0.txt`]: answer,
});

// biome-ignore format: one case on each line
const LAYOUTS = [
  [testsNamed("1/1 1/2 2/1", "#.in", "#.sol"), "sum 3", "50/2 50/1"],
  [testsNamed("subtask0/1 subtask1/1 subtask1/2"), "sum 3", "0/1 100/2"],
  [testsNamed("small/1 small/2 large/1", "tests/#.in", "tests/#.out"), "sum 3", "50/1 50/2"],
  [testsNamed("1a 1b 2a", "sum.in.#", "sum.out.#"), "sum 3", "50/2 50/1"],
  [testsNamed("01-01 01-02 02-01", "in/#.txt", "out/#.txt"), "sum 3", "50/2 50/1"],
  [testsNamed("test_set_1/ts1 test_set_2/ts2", "secret/#_input.txt", "secret/#_output.txt"), "sum 2", "50/1 50/1"],
  [testsNamed("a1.1 a1.2 b1.1", "tc/#_vstup.txt", "tc/#_vystup.txt"), "sum 3", "50/2 50/1"],
  [testsNamed("small1 large1 small2"), "sum 3", ""],
  [testsNamed("test1 test2", "#/input.txt", "#/output.txt"), "sum 2", ""],
  [testsNamed("ADD/TEST01/ADD ADD/TEST02/ADD SUM/TEST01/SUM", "#.INP", "#.OUT"), "ADD 2, SUM 1", ""],
  [testsNamed("problem1/1 problem2/1"), "problem1 1, problem2 1", ""],
  [testsNamed("1001/1 1002/1"), "1001 1, 1002 1", ""],
  [testsNamed("1/add1 2/mul1"), "1 1, 2 1", ""],
  [{ ...testsNamed("1/1 2/1"), "2/statement.md": "" }, "1 1, 2 1", ""],
  [testsNamed("data/A/1 data/B/1"), "A 1, B 1", ""],
  [{ ...testsNamed("tests/trees/1 tests/chains/1"), "statement.md": "" }, "sum 2", ""],
  [testsNamed("1 A/1 B/1"), "A 1, B 1", ""],
  [testsNamed("sample/1 final/1 final/2"), "sum 2", ""],
] as const;

test("import: folder and file names give the problems and their subtasks", async (t) => {
  for (const [files, problems, expected] of LAYOUTS) {
    const { imported, groups, warnings } = await importTree(t, files);
    const found = imported.map(({ id, summary }) => `${id} ${summary?.tests}`).join(", ");
    assert.deepEqual([found, groups], [problems, expected], Object.keys(files).join(" "));
    assert.equal(/points are a guess/.test(warnings), expected !== "");
  }
});

test("import: subtasks that only some names give are reported", async (t) => {
  const { groups, warnings } = await importTree(t, testsNamed("extra 1-1 1-2 2-1"));
  assert.equal(groups, "");
  assert.match(warnings, /most names suggest subtasks, but extra\.in/);
});

test("import: a bad problem, a repeated name and stray files do not stop the others", async (t) => {
  const attachment = zipOf(Object.entries(testsNamed("1")).map(([name, content]) => ({ name, content })));
  const { imported, leftOut, unused, root } = await importTree(
    t,
    Object.fromEntries([
      ["a/task.zip", attachment],
      ...below("b/task", TPS),
      ...below("bad", { ...CMS, "task.yaml": "shuffle: true" }),
      ["slides/one.pdf", ""],
    ]),
    { isDryRun: true },
  );
  assert.deepEqual([imported.map(({ source }) => source), unused], [["b/task"], ["slides/"]]);
  assert.match(
    leftOut.map(({ message }) => message).join("\n"),
    /^a\/task\.zip: .* this one and b\/task.*\nbad: task\.yaml:1/,
  );
  assert.deepEqual(await readdir(root), ["sum"]);
});

test("import: samples can be run, unless they would fail a correct solution", async (t) => {
  const task = { ...testsNamed("0 1", "input/input#.txt", "output/output#.txt"), "task.yaml": "" };
  const statement = "# Sum\n\n## Sample Input 1\n\n```\n5 5\n```\n\n## Sample Output 1\n\n```\n10\n```\n";
  for (const [files, runnable, shown] of [
    [HYDRO, 1, 0],
    [
      {
        ...HYDRO,
        "problem_zh.md":
          '<pre><code class="language-input1">5 5</code></pre><pre><code class="language-output1">10</code></pre>',
      },
      1,
      0,
    ],
    [{ ...task, ...sample("5 5", "10") }, 1, 0],
    [{ ...task, "att/input.txt": "5 5", "att/output.txt": "10" }, 1, 0],
    [{ ...task, ...sample("5 5 ...", "10") }, 0, 1],
    [{ ...task, ...sample("0 1", "7") }, 0, 1],
    [{ ...task, ...sample("5 5", "10"), "sol/grader.cpp": "" }, 0, 1],
    [{ ...task, ...sample("0 1", "1", "att"), "sol/grader.cpp": "" }, 1, 0],
    [{ ...TPS, ...testsNamed("1", "public/samples/#.in", "public/samples/#.out"), "grader/py/grader.py": "" }, 0, 1],
    [{ ...testsNamed("1"), "statement.md": statement }, 1, 0],
    [testsNamed("dummy.1 1", "sum.#.in", "sum.#.out"), 1, 0],
    [task, 0, 0],
  ] as const) {
    const { summary, warnings } = await importTree(t, files);
    assert.deepEqual([summary.samples, summary.shownSamples], [runnable, shown], Object.keys(files).join(" "));
    assert.equal(/shown but not run|no sample/.test(warnings), runnable === 0);
  }
});

test("import: each language keeps its statement", async (t) => {
  const files = { "testo/italian.tex": "", "testo/english.tex": "", "testo/zh_CN.pdf": "", "testo/zh_TW.pdf": "" };
  const { directory } = await importTree(t, { ...testsNamed("1"), ...files });
  assert.deepEqual(
    (await readdir(path.join(directory, "statement"))).sort(),
    ["en.tex", "it.tex", "zh-TW.pdf", "zh.pdf"].map((name) => `problem.${name}`),
  );
});

test("problems --download: samples that are only shown are written too", async (t) => {
  const files = ["1.in.statement", "1.ans.statement", "2.in", "2.out", "3.in"].map((name) => ({
    path: `data/sample/${name}`,
    bytes: "",
  }));
  assert.equal(await writeSamples(await temporaryDirectory(t), "A", files), 2);
});
