/** An import keeps what a package has, or says what it drops. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { readContest, readPackage } from "../../../../problems/packages/index.ts";
import { importTree, testsNamed } from "./imported.ts";
import { CMS } from "./sources.ts";

const DOMJUDGE = {
  ...testsNamed("sample/1 secret/1", "data/#.in", "data/#.ans"),
  "submissions/accepted/good.py": "print(1)\n",
  "submissions/wrong_answer/bad.py": "print(2)\n",
};

test("import: DOMjudge without problem.yaml: the solutions and the checker stay", async (t) => {
  const ini = "name=Twice\ntimelimit=2\nspecial_compare=near\ncolor=red\n";
  const files = { ...DOMJUDGE, "domjudge-problem.ini": ini, "output_validators/near/near.py": "exit(42)\n" };
  const { root, directory, warnings } = await importTree(t, files);
  assert.match(warnings, /"color" is not carried over/);
  for (const folder of [directory, path.join(root, "sum")]) {
    const { problem, submissions } = await readPackage(folder);
    assert.deepEqual(
      [problem.name, problem.limits.timeMs, problem.validator.type, submissions.length],
      ["Twice", 2000, "custom", 2],
    );
  }
});

test("import: DOMjudge with a checker on its server: no other comparison takes its place", async (t) => {
  const { directory, warnings } = await importTree(t, {
    ...DOMJUDGE,
    "domjudge-problem.ini": "special_compare=near\n",
  });
  assert.match(warnings, /"near" is on the DOMjudge server/);
  assert.equal((await readPackage(directory)).problem.validator.type, "missing");
});

test("import: CMS: score_precision reaches the contest, and other keys are named", async (t) => {
  const task = `${CMS["task.yaml"]}\nscore_precision: 1\nfeedback_level: full\nmax_user_test_number: 3\n`;
  const { root, warnings } = await importTree(t, { ...CMS, "task.yaml": task });
  assert.match(warnings, /"feedback_level", "max_user_test_number".* are not carried over/);
  assert.equal((await readContest(path.join(root, "contest"))).problems[0].scorePrecision, 1);
});
