import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { explainRun, questionOf } from "../../../sandbox/judging/index.ts";
import { FUNCTION_LANGUAGES } from "../../../problems/packages/functions/index.ts";
import { EXERCISES } from "./exercises.ts";
import { attemptsOf, programOf, useFunctions } from "./support.ts";
import { argumentGenerator } from "../../../web/run/argument-generator.ts";

const { problem, judge, sandbox } = useFunctions();

describe("function exercises", () => {
  for (const { signature, tests, attempt, ...options } of attemptsOf(EXERCISES)) {
    const [what, language, source, mark, message = /^/] = attempt;
    test(`${signature.split("(")[0]}: ${String(language)}, ${String(what)}: ${Number(mark)} points`, async () => {
      const { verdict, scoreMicros, said } = await judge(await problem(signature, tests, options), language, source);
      assert.notEqual(verdict, "JE", said);
      assert.equal(scoreMicros / 1e6, mark, said);
      assert.match(said, message);
      assert.doesNotMatch(said, /dikast|m4in|node:internal/i);
    });
  }
});

const twice = (answer = "[4, 4]") =>
  problem("twice(n: int): int[]", [
    ["4", answer],
    ["31337", "[31337, 31337]"],
  ]);

const logOf = async (result) =>
  (await judge(await twice(), "python3", `def twice(n):\n    return ${result}`, { verifies: undefined })).compileLog;

const stress = async (generator) => {
  const helpers = {
    brute: programOf("javascript", "function twice(n) { console.log(1); return [n, n]; }"),
    generator: programOf("python3", generator),
  };
  return await sandbox().run({
    ...programOf("python3", "def twice(n):\n    return [n, n % 2]"),
    stdin: new Uint8Array(),
    timeLimitMs: 1000,
    memoryLimitMiB: 256,
    outputLimitMiB: 1,
    stress: { ...helpers, judged: await twice(), firstSeed: 1, casesMax: 5 },
  });
};

const PRINTS = {
  c: 'printf("n=%d\\n", n);',
  cpp: 'cout << "n=" << n << "\\n";',
  python3: 'print(f"n={n}")',
  javascript: 'console.log("n=" + n);',
  typescript: 'console.log("n=" + n);',
  java: 'System.out.println("n=" + n); System.out.close();',
  kotlin: 'println("n=$n")',
  go: 'fmt.Printf("n=%d\\n", n)',
};

describe("function problems", () => {
  for (const language of FUNCTION_LANGUAGES)
    test(`${language}: the starter code runs, and what it prints is shown apart from the result`, async () => {
      const made = await twice();
      const source = made.problem.function.code[language].starter
        .replace(/\S+ Write your code here\./, PRINTS[language])
        .replace("package main", '$&\nimport "fmt"');
      const { failed, said } = await judge(made, language, source, { tests: "samples" });
      assert.match(said, /^twice\(4\) returned (?:\[\]|nothing); expected \[4, 4\]/);
      assert.equal(failed.call.printed, "n=4\n");
    });

  test("a submission's log names a failed sample, and never a hidden test", async () => {
    assert.equal(await logOf("[n]"), "hint: on a sample, twice(4) returned [4]; expected [4, 4]\n");
    assert.equal(await logOf("[4, 4]"), "");
  });

  test("a program gets the same input and files, whatever result is expected", async () => {
    const source =
      "import os, sys\ndef twice(n):\n    print(os.pread(0, 999, 0), sys.argv, [open(f).read() for f in os.listdir()])";
    const seen = async (answer) => (await judge(await twice(answer), "python3", source)).failed.call.printed;
    assert.match(await seen("[1]"), /\\x04\\x00.*def twice/);
    assert.equal(await seen("[1]"), await seen("[2, 3]"));
  });

  for (const [language, source] of [
    [
      "cpp",
      '#include <bits/stdc++.h>\nstd::vector<int> twice(int n) { std::cout << "here\\n";\n  return {n / (n - 4)};\n}',
    ],
    ["python3", 'def twice(n):\n    print("here")\n    return [n // (n - 4)]'],
    ["javascript", 'function twice(n) {\n  console.log("here");\n  return n.a.b;\n}'],
  ])
    test(`${language}: a crash keeps what was printed, and its explanation has only the contestant's lines`, async () => {
      const made = await twice();
      const { failed } = await judge(made, language, source);
      assert.deepEqual([failed.verdict, failed.call.printed], ["RE", "here\n"]);
      const task = { ...made, ...programOf(language, source), tests: "samples" };
      const found = await explainRun(sandbox(), task, questionOf(language, { verdict: "RE", profile: true }));
      const { stack, profile = [] } = found ?? failed.explanation;
      assert.deepEqual(
        stack.map(({ line }) => line),
        [3],
      );
      assert.deepEqual(
        profile.filter(({ file, line }) => file !== task.sources[0].name || line > 4),
        [],
      );
    });

  test("a stress test calls both functions with the generator's arguments", async () => {
    const found = await stress("import sys\nprint(sys.argv[1])");
    assert.equal(found.stress.failure.report.remark, "twice(2) returned [2, 0]; expected [2, 2]");
    assert.equal((await stress(argumentGenerator("twice(n: int): int[]"))).stress.failure.report.verdict, "WA");
    const { fault } = (await stress("print('four')")).stress;
    assert.equal(fault.role, "generator");
    assert.match(String(Buffer.from(fault.stderr)), /n: expected an integer, but found four/);
  });
});
