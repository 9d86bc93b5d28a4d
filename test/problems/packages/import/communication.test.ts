/** Communication tasks of CMS, task-maker and TPS. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { judgingFiles } from "../../../../problems/packages/audiences/index.ts";
import { statementPartOf } from "../../../../src/node/packing/secret-parts.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { importTree, testsNamed } from "./imported.ts";

const MAIN = "int main() {}\n";
const CMS = { "task.yaml": "name: sum\n", "input/input0.txt": "1\n", "check/manager.cpp": MAIN };
const TPS = {
  "problem.json": '{"name": "sum", "type": "Communication", "num_processes": 2}',
  "subtasks.json": '{"subtasks": {"samples": {"index": 0, "score": 0}, "all": {"index": 1, "score": 100}}}',
  "tests/mapping": "samples 0\nall 1\n",
  ...testsNamed("0 1", "tests/#.in", "tests/#.out"),
  "grader/manager.cpp": `#include <csignal>\nstruct sigaction ignore;\n${MAIN}`,
  "grader/cpp/stub.cpp": MAIN,
};

async function problemOf(t, files) {
  return (await readPackage((await importTree(t, files)).directory)).problem;
}

test("import: communication tasks get the pipes and instances of their own judges", async (t) => {
  for (const [files, rules] of [
    [CMS, { instances: 1, io: "standard" }],
    [
      { ...CMS, "sol/stub.cpp": MAIN },
      { instances: 1, io: "pipes" },
    ],
    [
      { ...CMS, "sol/stub.cpp": MAIN, "task.yaml": "user_io: std_io\nnum_processes: 3" },
      { instances: 3, io: "standard" },
    ],
    [
      { "task.yaml.orig": "interactive_concurrent: false", "input/input0.txt": "1\n", "check/controller.cpp": MAIN },
      { instances: 200, io: "controller", isSequential: true },
    ],
    [TPS, { instances: 2, io: "standard" }],
    [
      { ...TPS, "grader/cpp/stub.cpp": 'in = fopen(argv[1], "r");' },
      { instances: 2, io: "pipes" },
    ],
  ])
    assert.deepEqual((await problemOf(t, files)).communication, rules);
});

test("import: a manager that cannot run here is named", async (t) => {
  const { "check/manager.cpp": _, ...rest } = CMS;
  await assert.rejects(
    importTree(t, { ...rest, "check/manager": "\u007FELF" }),
    /check\/manager: only managers with source/,
  );
  const threads = { ...CMS, "check/manager.cpp": "#include <thread>\nstd::thread other(serve);" };
  await assert.rejects(importTree(t, threads), /uses threads, select or poll/);
});

test("import: a communication task's manager, checker and sample inputs are not in the contestants' secret part", async (t) => {
  const problem = await problemOf(t, { ...TPS, "checker/checker.cpp": MAIN });
  assert.match(JSON.stringify(problem), /manager\/manager\.cpp.*output_validator\/main\.cpp/);
  const part = statementPartOf(problem);
  assert.doesNotMatch(JSON.stringify(part.problem), /manager\/|output_validator\/|data\//);
  assert.deepEqual(judgingFiles(part.problem), ["include/cpp/stub.cpp"]);
});

test("import: a header that only the manager uses is neither handed out nor taken for a stub", async (t) => {
  const manager = { "grader/manager.cpp": `#include "secret.h"\n${MAIN}`, "grader/secret.h": "out.open(argv[2]);" };
  const { communication, includes } = await problemOf(t, { ...TPS, ...manager, "grader/cpp/sum.h": "int sum();" });
  assert.equal(communication.io, "standard");
  assert.deepEqual(includes[0].files, ["include/cpp/stub.cpp", "include/cpp/sum.h"]);
});

test("import: scoring that differs from CMS's is reported", async (t) => {
  const { warnings } = await importTree(t, {
    ...TPS,
    "problem.json": '{"name": "sum", "type": "Communication", "score_type": "GroupMul"}',
    "subtasks.json": '{"subtasks": {"small": {"index": 0, "score": 40}, "all": {"index": 1, "score": 60}}}',
    "tests/mapping": "small 0\nall 1\n",
  });
  assert.match(warnings, /set "score_mode: max_subtask"/);
  assert.match(warnings, /GroupMul .* if the manager/);
});
