import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { formatSignature } from "../../../protocol/model/functions/signature.ts";
import { FUNCTION_LANGUAGES } from "../../../problems/packages/functions/index.ts";
import { sized } from "../../support/forms.ts";
import { fc } from "../../support/properties.ts";
import { BOUNDARIES, edgeCasesOf, textOf, valueOf } from "./arbitraries.ts";
import { compilesSlowly, programOf, useFunctions, withBody } from "./support.ts";

const { problem, judge, sandbox } = useFunctions();

const SIZES_IN_C = ["Size", "ColSizes", "Level3Sizes", "Level4Sizes"].map((size) => `*return${size} = value${size}; `);
/** A list is read and written through its element's code, so the slow compilers get one depth for each scalar. */
const DEPTHS = { int: 2, long: 1, float: 2, bool: 4, string: 3 };
const SCALARS = Object.keys(BOUNDARIES);

describe("function graders: values come back unchanged", () => {
  for (const language of FUNCTION_LANGUAGES)
    for (const scalar of compilesSlowly(language) ? sized(["string"], SCALARS) : SCALARS)
      for (const depth of new Set([
        DEPTHS[scalar],
        ...(sized(["python3"], ["c", "python3", "javascript"]).includes(language) ? [0, 1] : []),
      ]))
        test(`${language}: ${scalar}${"[]".repeat(depth)}`, async () => {
          const type = { scalar, depth };
          // These come first, so the value is wrong if any of them takes a byte too many. Their names are keywords.
          const others = SCALARS.map((each) => ({ name: each, type: { scalar: each, depth: 0 } }));
          const signature = { name: "echo", parameters: [...others, { name: "value", type }], result: type };
          const values = [...edgeCasesOf(type), ...fc.sample(valueOf(type), 12)];
          const firsts = fc.sample(fc.tuple(...others.map((each) => valueOf(each.type))), values.length);
          const tests = values.map((value, at) => [
            [...firsts[at], value].map((each, index) => textOf(each, signature.parameters[index].type)).join("\n"),
            `${textOf(value, type)}\n`,
          ]);
          const made = await problem(formatSignature(signature), tests);
          const body = `${language === "c" ? SIZES_IN_C.slice(0, depth).join("") : ""}return value;`;
          const { verdict, said, reports } = await judge(made, language, withBody(made, language, body));
          assert.deepEqual([verdict, said], ["AC", ""]);
          assert.deepEqual(
            reports.slice(1).map(({ stdout }) => String(Buffer.from(stdout))),
            tests.map(([, result]) => result),
          );
        });
});

const SPLIT = `const a = require("fs").readFileSync(0, "utf8").split(" ").map(Number); console.log(a[999999]);`;
const FAST_INPUT = {
  c: `#include <stdio.h>\nint a[1000000]; int main() { for (int i = 0; i < 1000000; i++) scanf("%d", a + i); printf("%d", a[999999]); }`,
  cpp: `#include <bits/stdc++.h>\nint main() { std::cin.tie(0)->sync_with_stdio(0); std::vector<int> a(1000000); for (int& x : a) std::cin >> x; std::cout << a.back(); }`,
  python3: "import sys\nprint(list(map(int, sys.stdin.buffer.read().split()))[-1])",
  javascript: SPLIT,
  typescript: SPLIT,
  java: `import java.io.*; class Main { public static void main(String[] x) throws Exception {
    var in = new StreamTokenizer(new BufferedInputStream(System.in)); int[] a = new int[1000000];
    for (int i = 0; i < a.length; i++) { in.nextToken(); a[i] = (int) in.nval; } System.out.print(a[999999]); } }`,
  kotlin: `fun main() { val s = java.io.StreamTokenizer(System.\`in\`.bufferedReader()); print(IntArray(1000000) { s.nextToken(); s.nval.toInt() }[999999]) }`,
  go: `package main\nimport ("bufio"; "fmt"; "os"; "strconv")\nfunc main() { s := bufio.NewScanner(os.Stdin); s.Split(bufio.ScanWords)
    a := make([]int, 1000000); for i := range a { s.Scan(); a[i], _ = strconv.Atoi(s.Text()) }; fmt.Print(a[999999]) }`,
};

describe("function graders: a million integers cost at most 1.5 times the usual fast input", () => {
  // Short numbers are the cheapest as text. Costs are virtual, and the same on every machine.
  const numbers = Array.from({ length: 1_000_000 }, (_, index) => (index * 7) % 1000);
  for (const language of sized(["cpp", "python3"], FUNCTION_LANGUAGES))
    test(language, async (t) => {
      const made = await problem("last(a: int[]): int", [[`[${numbers.join()}]`, "993"]], { seconds: 10 });
      const graded = await judge(made, language, withBody(made, language, "return a[999999];"), { tests: "samples" });
      const limits = { timeLimitMs: 10_000, memoryLimitMiB: 512, outputLimitMiB: 1 };
      const usual = await sandbox().run({
        ...programOf(language, FAST_INPUT[language]),
        ...limits,
        stdin: Buffer.from(numbers.join(" ")),
      });
      assert.deepEqual(
        [graded.verdict, String(Buffer.from(usual.stdout)).trim()],
        ["AC", "993"],
        graded.said + usual.compileLog,
      );
      const ratio = graded.tests[0].cost / usual.cost;
      t.diagnostic(`${language}: ${ratio.toFixed(2)} times ${usual.virtualMs.toFixed(0)} ms`);
      assert.ok(ratio <= 1.5, String(ratio));
    });
});
