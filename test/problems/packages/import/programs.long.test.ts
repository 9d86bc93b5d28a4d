/** Checkers and generators as their authors write them, in the embedded sandbox. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { checkContest } from "../../../../problems/packages/check/index.ts";
import { adviceOf } from "../../../../problems/packages/import/index.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { run } from "../../../support/command.ts";
import { sharedSandbox } from "../../../support/sandbox.ts";
import { diffWrapper, PARTS, runWrapper, zipped } from "./domjudge-sources.ts";
import { importTree, testsNamed } from "./imported.ts";

const sandbox = await sharedSandbox();
after(async () => await sandbox.close());
const options = { generation: { sandbox: async () => sandbox } };
const SUM = "print(sum(map(int, input().split())))\n";
const CMS = {
  "task.yaml": 'name: sum\ninfile: ""\noutfile: ""\n',
  ...testsNamed("0 1", "input/input#.txt", "output/output#.txt"),
};

async function resultOf(directory, source) {
  const { problem } = await readPackage(directory);
  const sources = [{ name: "a.py", bytes: Buffer.from(source) }];
  const result = await sandbox.judge({
    language: "python3",
    sources,
    problem,
    packageDirectory: directory,
    tests: "all",
  });
  return `${result.verdict} ${result.scoreMicros / 1e6}`;
}

test("import: a checker's macros: they do not reach the adapter", async (t) => {
  const checker = `#include <bits/stdc++.h>
    #define int long long
    #define size(x) (int)(x).size()
    #define max(a, b) ((a) > (b) ? (a) : (b))
    signed main(signed, char** argv) {
      int expected = 0, found = -1;
      std::ifstream(argv[2]) >> expected, std::ifstream(argv[3]) >> found;
      std::cout << (expected == found);
      return 0;
    }`;
  const { directory, imported } = await importTree(t, { ...CMS, "check/checker.cpp": checker }, options);
  assert.deepEqual(imported[0].errors, []);
  assert.deepEqual([await resultOf(directory, SUM), await resultOf(directory, "print(9)")], ["AC 100", "WA 0"]);
});

test("import: a checker or manager that does not compile: the import and the check report an error", async (t) => {
  for (const role of ["checker", "manager"]) {
    const { directory, imported } = await importTree(
      t,
      { ...CMS, [`check/${role}`]: "#!/usr/bin/python3\nif 1\n" },
      options,
    );
    assert.match(imported[0].errors.join(), new RegExp(`the ${role} does not compile`));
    const { findings } = await checkContest(directory, options);
    assert.equal(findings.find(({ rule }) => rule === "checker-compile")?.severity, "error");
  }
});

test("import: a Polygon checker in Python: its exit code and points decide", async (t) => {
  const files = {
    "problem.xml": `<problem short-name="sum"><judging><testset name="tests"><time-limit>1000</time-limit>
<memory-limit>268435456</memory-limit><input-path-pattern>tests/%02d</input-path-pattern>
<answer-path-pattern>tests/%02d.a</answer-path-pattern><tests><test points="20"/></tests></testset></judging>
<assets><checker><source path="files/check.py" type="python.3"/></checker></assets></problem>`,
    ...testsNamed("01", "tests/#", "tests/#.a"),
    "files/reading.py": "def number(name): return int(open(name).read())\n",
    "files/check.py": `import sys
from reading import number
_, test, output, answer = sys.argv
if number(output) == 50:
    print("points 5", file=sys.stderr)
    sys.exit(7)
sys.exit(number(output) - number(answer))`,
  };
  const { directory } = await importTree(t, files, options);
  for (const [printed, result] of Object.entries({ 1: /^AC 20$/, 2: /^WA 0$/, 9: /^WA 0$/, 4: /^JE/, 50: / 5$/ }))
    assert.match(await resultOf(directory, `print(${printed})`), result);
});

test("import: the programs behind DOMjudge's wrapper scripts judge as they do there", async (t) => {
  const checker =
    "import sys\nif sum(map(int, input().split())) != int(open(sys.argv[1]).read()):\n    print('wrong')\n";
  const interactor = `import sys\nprint(open(sys.argv[1]).read(), end="")
open(sys.argv[2], "w").write("OK" if input().startswith("2 ") else "no")`;
  for (const [role, answers, executable] of [
    ["compare", {}, { run: diffWrapper("c.py", "python3.11 "), "c.py": checker }],
    [
      "run",
      { "data/sample/1.ans": "ok\n", "data/secret/1.ans": "ok\n" },
      { run: runWrapper('"$TESTIN" "$PROGOUT"'), runjury: 'exec python3 ./i.py "$1" "$2"\n', "i.py": interactor },
    ],
  ] as const) {
    const files = { "a.zip": zipped({ ...PARTS, ...answers }), [`a_${role}.zip`]: zipped(executable) };
    const { directory } = await importTree(t, files, options);
    assert.match(await resultOf(directory, "print(2, int(input()) - 2)"), /^AC/);
    assert.match(await resultOf(directory, "print(1, int(input()))"), /^WA/);
  }
});

test("import: tcframe's scorer gives points or a percentage of its subtask", async (t) => {
  const scorer = `#include <fstream>\n#include <iostream>
    int main(int, char** argv) {
      int found = 0;
      std::ifstream(argv[3]) >> found;
      std::cout << (found == 1 ? "AC" : found == 2 ? "OK\\n50%" : found == 3 ? "OK\\n4" : "WA");
    }`;
  const spec =
    "void StyleConfig() { CustomScorer(); } void Subtask1() { Points(40); } void TestGroup1() { Subtasks({1}); }";
  const files = { "spec.cpp": spec, "scorer.cpp": scorer, ...testsNamed("a_1_1", "tc/#.in", "tc/#.out") };
  const { directory } = await importTree(t, files, options);
  for (const [printed, points] of Object.entries({ 1: 40, 2: 20, 3: 4, 4: 0 }))
    assert.match(await resultOf(directory, `print(${printed})`), new RegExp(` ${points}$`));
});

const bapc = (type, secret, files) => ({
  "problem.yaml": `problem_format_version: 2025-09\nname: Sum\ntype: ${type}\n`,
  "generators/generators.yaml": `data: {sample: {data: {a: {in: "1 2"}}}, secret: {data: {${secret}}}}`,
  "submissions/accepted/sum.py": SUM,
  ...files,
});

test("import: a generator sees its path, and its differences from g++ are reported once", async (t) => {
  const generator = `#include <stdio.h>\n#include <string.h>
    int main(int count, char** words) { printf("%zu %d", sizeof(void*), !!strstr(words[0], "/generators/")); }`;
  const { text, warnings } = await importTree(
    t,
    bapc("pass-fail", "a: g.c, b: g.c 2", { "generators/g.c": generator }),
    options,
  );
  assert.equal(await text("data/secret/a.in"), "4 1");
  assert.equal(warnings.match(/generators\/g\.c: may make other tests .*g\.c:3: pointers have 4 bytes/g)?.length, 1);
});

test("import: a model solution that exceeds a stated limit while it makes the answers is reported", async (t) => {
  const slow = {
    "submissions/accepted/sum.py": "a, b = map(int, input().split())\nprint(len(str(sum(i * i for i in range(b)))))\n",
  };
  const files = (limits) => bapc(`pass-fail\n${limits}`, 'a: {in: "1 3000000"}, b: {in: "1 2000000"}', slow);
  const { warnings } = await importTree(t, files("limits: {time_limit: 0.001, time_resolution: 0.001}"), options);
  assert.equal(
    warnings.match(/sum\.py: the model solution needs .* on the test secret\/a, but the time limit is 1 ms/g)?.length,
    1,
  );
  assert.doesNotMatch((await importTree(t, files(""), options)).warnings, /model solution/);
});

test("import: a seed from the clock is a warning only if it makes a test twice", async (t) => {
  const generator = { "generators/g.py": "import os, sys\nseed = os.urandom(4)\nprint(1, sys.argv[1])\n" };
  for (const [second, count] of [
    [2, 0],
    [1, 1],
  ]) {
    const { imported } = await importTree(t, bapc("pass-fail", `a: g.py 1, b: g.py ${second} x`, generator), options);
    const warnings = imported[0].warnings.filter((each) => /clock/.test(each) && !adviceOf(imported[0]).includes(each));
    assert.equal(warnings.length, count);
  }
});

test("import: a problem that is left without hidden tests: it is an error", async (t) => {
  const { imported } = await importTree(t, bapc("pass-fail", "", {}), options);
  assert.match(imported[0].errors.join(), /no hidden tests/);
});

test("import: an interactive sample: it shows a conversation instead of the interactor's input", async (t) => {
  const files = { "output_validator/talk.py": 'print("20 22", flush=True)\nexit(int(input()))\n' };
  const { text } = await importTree(t, bapc("interactive", 'b: {in: "3"}', files), options);
  assert.equal(await text("data/sample/a.interaction"), "<20 22\n>42\n");
});

test("verify: a package's answer output1.txt: it answers the test input1", async (t) => {
  const { directory } = await importTree(t, {
    "problem.yaml": "problem_format_version: 2025-09\nname: Sum\ntype: submit-answer\n",
    ...testsNamed("1 2", "data/secret/input#.in", "data/secret/input#.ans"),
    "submissions/accepted/mine/output1.txt": "1\n",
    "submissions/accepted/mine/output2.txt": "2\n",
  });
  assert.match((await run("verify", "--jobs", "1", directory)).stdout, /1 as expected/);
});
