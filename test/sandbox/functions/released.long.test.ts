import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { releasedSample } from "../../support/released.ts";
import { useFunctions } from "./support.ts";

const { judge } = useFunctions();

test("a function problem that 0.5.0 packed is judged as it was then", async (t) => {
  using sample = releasedSample("780ddfc");
  const [folder] = globSync("class/pupil/problems/*/problem.yaml", { cwd: sample.directory });
  const packageDirectory = path.join(sample.directory, path.dirname(folder));
  const problem = JSON.parse(readFileSync(path.join(packageDirectory, ".dikast/problem.json"), "utf8"));
  for (const [language, source, expected] of [
    ["python3", "def twoSum(a, t): return (2, 1) if t == 6 else (0, 3)", "AC"],
    ["python3", "def twoSum(a, t): return {2, 1} if t == 6 else {0, 3}", "WA"],
    ["javascript", "const twoSum = (a, t) => (t === 6 ? [2, 1] : [0, 3]);\nconsole.log(1);", "AC"],
    [
      "c",
      "int r[] = {2, 1, 0, 3};\nint* twoSum(int* a, int n, int t, int* m) { *m = 2; return r + 2 * (t > 6); }",
      "AC",
    ],
    ["c", "int* twoSum(int* a, int n, int t, int* m) { *m = 2; return 0; }", "WA"],
  ]) {
    const { verdict, said, digest } = await judge({ problem, packageDirectory }, language, source);
    t.diagnostic(digest);
    assert.equal(verdict, expected, said);
  }
});
