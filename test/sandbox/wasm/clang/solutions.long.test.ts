/** C and C++ solutions from other judges: graders, libraries, named files, and the price of `long double`. */
import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { Problem } from "../../../../protocol/model/problem.ts";
import { readPackage } from "../../../../problems/packages/index.ts";
import { writeFolder } from "../../../support/folders.ts";
import { sharedSandbox } from "../../../support/sandbox.ts";

const sandbox = await sharedSandbox();
after(() => sandbox.close());

async function judge(name: string, source: string, more: Partial<Problem> = {}, files: Record<string, string> = {}) {
  const base = { "problem.yaml": "name: Sum\n", "data/secret/1.in": "7 8\n", "data/secret/1.ans": "15\n" };
  await using folder = await writeFolder({ ...base, ...files });
  const { problem } = await readPackage(folder.directory);
  return await sandbox.judge({
    language: name.endsWith(".c") ? "c" : "cpp",
    sources: [{ name, bytes: Buffer.from(source) }],
    problem: { ...problem, ...more },
    packageDirectory: folder.directory,
    tests: "all",
  });
}

const ADD = "long add(long a, long b) { return (a << 40 >> 40) + b; }\n";
const MAIN = '#include <stdio.h>\nint main() { long a, b; scanf("%ld %ld", &a, &b); printf("%ld", add(a, b)); }\n';

for (const language of ["c", "cpp"]) {
  test(`clang: a grader in ${language}: long has 64 bits in every file`, async () => {
    const files = {
      [`include/${language}/adder.h`]: "long add(long a, long b);\n",
      [`include/${language}/grader.${language}`]: `#include "adder.h"\n${MAIN}`,
    };
    const result = await judge(`a.${language}`, `#include "adder.h"\n${ADD}`, {}, files);
    assert.equal(result.verdict, "AC", result.compileLog);
  });
}

test("clang: a grader that includes the submission: it is compiled once", async () => {
  const includes = [{ language: "cpp", files: ["grader.cc"], submissionName: "foo.cc" }] as const;
  const result = await judge("a.cc", ADD, { includes }, { "grader.cc": `#include "foo.cc"\n${MAIN}` });
  assert.equal(result.verdict, "AC", result.compileLog);
});

test("clang: <atcoder/all>: found in the contest's library, and explained without one", async () => {
  const libraries = [
    { path: "atcoder/all", text: '#include "add.hpp"\n' },
    { path: "atcoder/add.hpp", text: ADD },
  ];
  const source = `#include <atcoder/all>\n${MAIN}`;
  assert.equal((await judge("a.cc", source, { libraries })).verdict, "AC");
  assert.match((await judge("a.cc", source)).compileLog, /^hint: The AtCoder Library is not built in/);
});

test("clang: freopen: works with named files, and gets a hint without them", async () => {
  const source = `#include <iostream>\nint main() { freopen("sum.in", "r", stdin); freopen("sum.out", "w", stdout);
    std::ios::sync_with_stdio(false); int a = 0, b = 0; std::cin >> a >> b; std::cout << a + b; }`;
  assert.equal((await judge("a.cc", source, { fileIo: { input: "sum.in", output: "sum.out" } })).verdict, "AC");
  assert.match((await judge("a.cc", source)).compileLog, /^hint: the program tried to open a file/);
});

const loop = (type: string) => `#include <cstdio>\nint main() { volatile ${type} f = 1 - 1e-9L; ${type} x = 0, g = f;
    for (int i = 0; i < 1000000; i++) x = x * g + g; f = 0x1p-80L; printf("%d", (x > 9) * (1 + f > 1 ? 14 : 15)); }`;

test("clang: a million multiply-adds of long double: about the 3 ms of g++, and 113 bits only with __float128", async () => {
  const { verdict, tests } = await judge("a.cc", loop("long double"));
  const virtualMs = (tests[0]?.cost ?? 0) / sandbox.profile.costPerVirtualMs;
  assert.ok(verdict === "AC" && virtualMs > 1.5 && virtualMs < 6, `${verdict} in ${virtualMs} ms`);
  assert.equal((await judge("a.cc", loop("__float128"))).verdict, "WA");
});
