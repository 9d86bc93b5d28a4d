/** Which definition is judged, and how it is called. Nothing is compiled, and this Node runs JavaScript. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { compileFunction } from "../../../sandbox/judging/functions/compile.ts";
import { encodeArguments, splitOutput } from "../../../sandbox/judging/functions/wire.ts";
import { formatValue } from "../../../protocol/model/functions/formatting.ts";
import { parseArguments } from "../../../protocol/model/functions/values.ts";
import { functionTaskOf } from "../../../problems/packages/functions/index.ts";

const task = functionTaskOf("sum(a: int[]): int");

for (const [language, source] of [
  ["javascript", 'const { sum } = require("lodash")'],
  ["javascript", 'const sum = require("lodash").sum'],
  ["typescript", 'import { sum } from "lodash"'],
  ["cpp", "int sum(vector<int>& a);\nint mine() { int sum = 0; return sum; }"],
  ["java", "interface Solution { int sum(int[] a); }"],
  ["go", "func mine() int { sum := 0; return sum }"],
] as const)
  test(`function definitions: ${language}: ${JSON.stringify(source)} has none`, async () => {
    const sources = [{ name: "main", bytes: Buffer.from(source) }];
    const { log } = await compileFunction(task, language, sources, () => assert.fail("it was compiled"));
    assert.match(log, /no function named sum/);
  });

/** The files that the judge would compile first. */
async function filesFor(judged, language, source, name = "main") {
  let files;
  await compileFunction(judged, language, [{ name, bytes: Buffer.from(source) }], async (sources) => {
    files ??= sources;
    return { type: "compiled", log: "" };
  });
  return files;
}

for (const [language, helper, method, call] of [
  [
    "cpp",
    "int sum(vector<int>& a) { return 1; }",
    "int sum(vector<int>& a) { return 2; }",
    /new ::Solution\(\)\)->sum/,
  ],
  [
    "java",
    "public class Main { int sum(int[] a) { return 1; } }",
    "int sum(int[] a) { return 2; }",
    /Solution\(\)\.sum/,
  ],
  ["kotlin", "fun sum(a: IntArray) = 1", "fun sum(a: IntArray) = 2", /Solution\(\)\.sum/],
])
  test(`function definitions: ${language}: the method of Solution is preferred to a namesake above it`, async () => {
    const [grader] = await filesFor(task, language, `${helper}\nclass Solution { ${method} };`);
    assert.match(String(Buffer.from(grader.bytes)), call);
  });

for (const [language, source] of [
  ["cpp", "int sum(vector<int>& a) { return 1; }\nstruct Solution { int sum(vector<int>& a) { return 2; } };"],
  ["java", "class Util { static int sum(int[] a) { return 1; } }\nclass Solution { int sum(int[] a) { return 2; } }"],
  ["kotlin", "fun sum(a: IntArray) = 1\nclass Solution { fun sum(a: IntArray) = 2 }"],
] as const)
  test(`function definitions: ${language}: no namesake stands in for a Solution that cannot be created`, async () => {
    const { log } = await compileFunction(
      task,
      language,
      [{ name: "main", bytes: Buffer.from(source) }],
      async ([first]) =>
        String(Buffer.from(first.bytes)).includes("Solution()")
          ? { type: "rejected", log: "DikastGrader:1: error: no such constructor" }
          : { type: "compiled", log: "" },
    );
    assert.match(log, /Solution needs a constructor without parameters/);
  });

/** The result as text, or the kind of the reply. */
async function runJavaScript(signature, input, source, language = "javascript") {
  const judged = functionTaskOf(signature);
  const files = await filesFor(judged, language, source, language === "javascript" ? "main.cjs" : "main.cts");
  using folder = mkdtempDisposableSync(path.join(tmpdir(), "dikast-definitions-"));
  for (const { name, bytes } of files) writeFileSync(path.join(folder.path, name), bytes);
  const { stdout } = spawnSync(process.execPath, [path.join(folder.path, files[0].name)], {
    input: encodeArguments(parseArguments(input, judged.signature)),
  });
  const { reply } = splitOutput(stdout, judged.signature.result, 1_000);
  return reply.type === "value" ? formatValue(reply.value) : reply.type;
}

for (const [what, source, expected] of [
  ["Solution is preferred", "function max(a, b) { return 1 }\nclass Solution { max(a, b) { return b } }", "2"],
  [
    "Solution is preferred with a default value too",
    "function max(a, b) { return 1 }\nclass Solution { max(a, b = 0) { return b } }",
    "2",
  ],
  ["a bound built-in is no definition", "const max = Math.max.bind(Math).bind(null)", "missing"],
  ["a bound method is one", "const own = { larger: (a, b) => b }\nconst max = own.larger.bind(own)", "2"],
  [
    "an unrelated `element` leaves the queue as it is",
    "const max = (a, b) => new MaxPriorityQueue().enqueue(a).enqueue(b).dequeue() + { element: 0 }.element",
    "2",
  ],
])
  test(`function definitions: javascript: ${what}`, async () => {
    assert.equal(await runJavaScript("max(a: int, b: int): int", "1, 2", source), expected);
  });

const KINDS = "(n, m) { return `${typeof n} ${m.constructor.name}` }";

for (const [what, language, source, expected] of [
  ["no types", "javascript", `function f${KINDS}`, "bigint Object"],
  [
    "tags in another order, above a note and a constant",
    "javascript",
    `/** @param {Map.<string, int>} m\n@param {Number} n */\n/* O(1) */\nconst K = 2\nvar f = function ${KINDS}`,
    "number Map",
  ],
  ["a helper's tags", "javascript", `/** @param {number} n */\nfunction g(n) {}\nfunction f${KINDS}`, "bigint Object"],
  [
    "aliases, whatever their names",
    "typescript",
    `type Int = number; type NoBigInt = Int; type ScoreMap = Record<string, Int>\nfunction f${KINDS.replace("n, m", "n: NoBigInt, m: ScoreMap")}`,
    "number Object",
  ],
  [
    "the variable's type",
    "typescript",
    `const f: (n: number, m: Map<string, number>) => string = function ${KINDS}`,
    "number Map",
  ],
])
  test(`function arguments: ${language}: ${what}: ${expected}`, async () => {
    const result = await runJavaScript("f(n: long, m: map[string, int]): string", "1, {}", source, language);
    assert.equal(result, `"${expected}"`);
  });
