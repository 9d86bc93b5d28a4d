/** Explanations with the real compilers. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { explainRun, questionOf } from "../../../sandbox/judging/index.ts";
import { thinned } from "../../support/forms.ts";
import { testPack } from "../packs/test-pack.ts";
import { mistakesOf, runAndExplain, taskOf } from "./mistakes.ts";
import { sharedSandbox } from "../../support/sandbox.ts";

let sandbox;
before(async () => {
  const packs = [];
  for (const language of ["java", "kotlin", "go"]) packs.push((await testPack(language)).path);
  sandbox = await sharedSandbox({ packs });
});
after(() => sandbox.close());

/** The C library ignores a null pointer among the arguments of `scanf`, so only the compiler's warning shows it. */
const MISSED = new Set(["forgets the ampersand"]);

for (const language of ["c", "cpp", "python3", "javascript", "typescript", "java", "kotlin", "go"])
  for (const { name, verdict, code, lines, task } of thinned(mistakesOf(language), 10).filter(
    (each) => !MISSED.has(each.name),
  ))
    test(`explanations: ${language}: a program that ${name}`, async () => {
      const { result, explanation, line } = await runAndExplain(sandbox, task);
      assert.deepEqual([result.verdict, explanation?.cause?.code], [verdict, code], result.compileLog);
      assert.ok(lines.includes(line), `line ${line}`);
    });

const cpp = (body, input) => taskOf("cpp", `#include <bits/stdc++.h>\nusing namespace std;\n${body}`, input);

test("explanations: an index has its value, the size and the callers, without the library's frames", async () => {
  const task = cpp(
    "int last(vector<int>& a) {\n  return a[a.size() + 2];\n}\nint main() { vector<int> a(4); cout << last(a); }",
  );
  assert.deepEqual((await runAndExplain(sandbox, task)).explanation, {
    cause: { code: "index", container: "vector", index: "6", size: "4" },
    stack: [
      { function: "last", file: "main.cpp", line: 4, library: "operator[]" },
      { function: "main", file: "main.cpp", line: 6 },
    ],
    checked: true,
  });
});

test("explanations: an overflow does not hide the crash after it, which has its line without checks too", async () => {
  const task = cpp("int main() { int n; cin >> n;\n  cout << n * n;\n  cout << n / (n % 10); }", "100000");
  const { cause, later } = (await runAndExplain(sandbox, task)).explanation;
  assert.deepEqual(cause, { code: "overflow", expression: "100000 * 100000", type: "int" });
  assert.deepEqual([later.cause.code, later.stack[0].line], ["division-by-zero", 5]);
  assert.deepEqual(await explainRun(sandbox, task, questionOf("cpp", { verdict: "RE" }, true)), later);
});

test("explanations: printStackTrace in Java shows the frames of an exception and of its cause", async () => {
  const text = `public class Main {
    static Exception make() { return new Exception("inner"); }
    public static void main(String[] args) {
      new Error("outer", make()).printStackTrace();
    }
  }`;
  assert.deepEqual(
    Buffer.from((await sandbox.run(taskOf("java", text))).stderr)
      .toString()
      .split("\n"),
    [
      "java.lang.Error: outer",
      "\tat Main.main(Main.java:4)",
      "Caused by: java.lang.Exception: inner",
      "\tat Main.make(Main.java:2)",
      "\tat Main.main(Main.java:4)",
      "",
    ],
  );
});

for (const [language, text, frames] of [
  [
    "java",
    "class Main {\n static int last(int[] a) { return a[a.length]; }\n public static void main(String[] args) {\n" +
      "  try {\n   System.out.println(1);\n   last(new int[args.length]);\n  } catch (Exception e) { e.printStackTrace(); }\n }\n}",
    ["Main.last(Main.java:2)", "Main.main(Main.java:6)"],
  ],
  [
    "kotlin",
    'fun parse(text: String) = text.toInt()\nfun main() {\n try {\n  println(1)\n  parse("x")\n' +
      " } catch (e: Exception) { System.err.print(e.stackTraceToString()) }\n}",
    ["MainKt.parse(main.kt:1)", "MainKt.main(main.kt:5)"],
  ],
] as const)
  test(`explanations: ${language}: an exception inside a try has its own line`, async () => {
    const { stderr } = await sandbox.run(taskOf(language, text));
    assert.deepEqual(
      Buffer.from(stderr)
        .toString()
        .match(/(?<=\tat ).*/g)
        ?.slice(0, 2),
      frames,
    );
  });

for (const [situation, generator, expected] of [
  ["prints its seed", "print(sys.argv[1], 1)\nsys.exit()", { failure: [30, "30 1\n"] }],
  [
    "keeps state in a module",
    "sys.runs = getattr(sys, 'runs', 0) + 1\nprint(sys.argv[1], sys.runs)",
    { failure: [30, "30 1\n"] },
  ],
  ["crashes for one seed", "print(sys.argv[1], 1)\nassert sys.argv[1] != '25'", { fault: [25, "generator"] }],
] as const)
  test(`stress: a Python generator that ${situation} behaves as in a run of its own`, async () => {
    const batch = {
      brute: taskOf("python3", "print(False)"),
      generator: taskOf("python3", `import sys\n${generator}`),
    };
    const task = taskOf("python3", "print(input().startswith('30 '))");
    let found = { nextSeed: 21 };
    while (!found.failure && !found.fault)
      found = (await sandbox.run({ ...task, stress: { ...batch, firstSeed: found.nextSeed, casesMax: 20 } })).stress;
    const { failure, fault } = found;
    assert.deepEqual(
      failure
        ? { failure: [failure.seed, Buffer.from(failure.input).toString()] }
        : { fault: [fault.seed, fault.role] },
      expected,
    );
  });

const LOOP = (rounds) => `for (int i = 0; i < ${rounds} * n; i++) s = (s * 31 + i) % n;`;
const PROFILED = {
  c: `int main() { long long s = 0; volatile int m = 99991; int n = m;\n${LOOP(10)}\n${LOOP(30)}\nreturn s < 0; }`,
  java: `class Main { public static void main(String[] a) { long s = 0; int n = 99991 + a.length;\n${LOOP(10)}\n${LOOP(30)}\nSystem.exit(s < 0 ? 1 : 0); } }`,
  python3: "s, n = 0, 9991\nfor i in range(n): s = (s * 31 + i) % n\nfor i in range(3 * n): s = (s * 31 + i) % n\n",
};

for (const [language, text] of Object.entries(PROFILED))
  test(`explanations: ${language}: a loop with three times the rounds has three times the share`, async () => {
    const task = taskOf(language, text);
    const [ordinary, profiled] = [await sandbox.run(task), await sandbox.run({ ...task, build: "profile" })];
    const [long, short] = profiled.explanation.profile;
    assert.deepEqual([long.line, short.line], [3, 2]);
    assert.ok(Math.abs(long.share / short.share - 3) < 0.1, `${long.share} and ${short.share}`);
    if (language !== "python3") assert.equal(profiled.cost, ordinary.cost);
  });
