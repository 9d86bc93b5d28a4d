/** Imported checkers and graders in the real sandbox. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { after, test } from "node:test";
import { importProblems } from "../../../../problems/packages/import/index.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { writeTree } from "../../../support/trees.ts";
import { testsNamed } from "./imported.ts";
import { CMS, DMOJ, FPS, HYDRO, TPS } from "./sources.ts";
import { sharedSandbox } from "../../../support/sandbox.ts";

const sandbox = await sharedSandbox();
after(async () => await sandbox.close());

const ADD = "print(sum(map(int, input().split())), flush=True)";
const UNFLUSHED_INTERACTOR = {
  "init.yml":
    "interactive: {files: talk.cpp, args_format_string: '{answer_file}'}\ntest_cases: [{out: 1.out, points: 9}]",
  "1.out": "3",
  "talk.cpp": `#include <cstdio>
int main(int, char** argv) { int sum, reply; fscanf(fopen(argv[1], "r"), "%d", &sum); puts("1 2"); return scanf("%d", &reply) != 1 || reply != sum; }`,
  "solution.py": ADD,
};
const POINTS_PER_LINE = {
  "init.yml": "checker: linecount\ntest_cases: [{out: 1.out, points: 8}]",
  "1.out": "a b\nc\nd\ne\n",
  "solution.py": "print('a  b\\n\\n c \\nd\\ne')",
};
const FIXED_LEMON_SCORE = {
  ...testsNamed("1 2"),
  "config.yaml": "checker_type: lemon\nchecker: check.cc",
  "check.cc": "#include <fstream>\nint main(int, char** argv) { std::ofstream(argv[5]) << 50; }",
  "std/sum.py": ADD,
};
const UNINITIALIZED_INTERACTOR = {
  "init.yml": "interactive: {files: talk.cpp, flags: [-DSUM=3]}\ntest_cases: [{points: 9}]",
  "talk.cpp": `#include <cstdio>
int main() { int reply; puts("1 2"); while (reply != SUM) if (scanf("%d", &reply) != 1) return 1; }`,
  "solution.py": ADD,
};
const FRACTIONS = {
  "init.yml": "checker: {name: bridged, args: {files: echo.c, type: coci}}\ntest_cases: [{points: 8}]",
  "echo.c": `#include <stdio.h>
int main(int argc, char** argv) { char text[9]; fscanf(fopen(argv[2], "r"), "%8s", text); fprintf(stderr, "partial %s\\n", text); return 7; }`,
  "sol1.py": "print('1/4')",
  "sol2.py": "print('0/4')",
  "sol3.py": "print('5/4')",
};
const PYTHON_SCRIPT = {
  ...testsNamed("0 1", "input/input#.txt", "output/output#.txt"),
  "task.yaml": "infile: ''\noutfile: ''",
  "check/checker": `#!/usr/bin/env python3
import sys
from shares import share
print(share(*(int(open(name).read()) for name in sys.argv[2:4])))`,
  "check/shares.py": "def share(answer, output): return 1 if output == answer else 0.5 if output > answer else 0",
  "sol/solution.py": ADD,
  "sol/two.py": "print(2)",
  "sol/word.py": "print('two')",
};
const PYTHON_MODULE = {
  ...testsNamed("1 2"),
  "init.yml": "checker: {name: near.py, args: {slack: 1}}\npoints: 4",
  "near.py": `from dmoj.result import CheckerResult
def check(process_output, judge_output, judge_input, point_value, submission_source, slack, **kwargs):
    error = abs(int(process_output) - sum(map(int, judge_input.split())))
    return error == 0 or CheckerResult(error <= slack, point_value / 4 if error <= slack else 0)`,
  "sol1.py": ADD,
  "sol2.py": "print(3)",
};
const PYTHON_GRADER = {
  ...testsNamed("1"),
  "init.yml": "custom_judge: talk.py\npoints: 5",
  "talk.py": `from dmoj.graders.interactive import InteractiveGrader
class Grader(InteractiveGrader):
    def interact(self, case, interactor):
        print("for the log")
        interactor.write(case.input_data().decode())
        return interactor.readint(0, 9) == int(case.output_data())`,
  "sol1.py": ADD,
  "sol2.py": "print(10)",
  "sol3.py": "",
};

const CASES = [
  ["an interactor that reads an uninitialized variable", UNINITIALIZED_INTERACTOR, ["solution.py AC 9"]],
  ["COCI's fractions", FRACTIONS, ["sol1.py AC 2", "sol2.py AC 0", "sol3.py JE 0"]],
  ["a CMS checker in Python", PYTHON_SCRIPT, ["solution.py AC 100", "two.py AC 75", "word.py JE 0"]],
  ["DMOJ's checker in Python", PYTHON_MODULE, ["sol1.py AC 8", "sol2.py WA 1"]],
  ["DMOJ's interactive grader", PYTHON_GRADER, ["sol1.py AC 5", "sol2.py WA 0", "sol3.py WA 0"]],
  ["DMOJ's interactor that does not flush", UNFLUSHED_INTERACTOR, ["solution.py AC 9"]],
  ["DMOJ's linecount", POINTS_PER_LINE, ["solution.py AC 6"]],
  ["a Lemon checker that writes a fixed score", FIXED_LEMON_SCORE, ["sum.py AC 100"]],
  ["CMS", CMS, ["solution.py AC 100", "half.cpp AC 80"]],
  ["TPS", TPS, ["sum.py AC 100", "small.py WA 40"]],
  ["DMOJ", DMOJ, ["solution.cpp AC 95"]],
  ["Hydro", HYDRO, ["half.py WA 90"]],
  ["FPS", FPS, ["solution1.py AC 1", "solution2.py WA 0"]],
] as const;

for (const [format, files, expected] of CASES) {
  test(`import: ${format}: the solutions get the verdicts and points of the original`, async (t) => {
    const root = await temporaryDirectory(t);
    const { imported } = await importProblems(
      await writeTree(path.join(root, "sum"), files),
      path.join(root, "contest"),
    );
    const { problem, submissions, directory } = await readPackage(imported[0]!.directory);
    const [found, logs]: [string[], string[]] = [[], []];
    for (const {
      files: [file = ""],
      language,
    } of submissions) {
      const name = path.basename(file);
      const sources = [{ name, bytes: new Uint8Array(await readFile(path.join(directory, file))) }];
      const result = await sandbox.judge({
        language: language!,
        sources,
        problem,
        packageDirectory: directory,
        tests: "all",
      });
      found.push(`${name} ${result.verdict} ${result.scoreMicros / 1e6}`);
      logs.push(result.compileLog);
    }
    assert.deepEqual(found, expected, `${found.join(", ")}\n${logs.join("\n")}`);
  });
}
