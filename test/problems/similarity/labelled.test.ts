/**
 * Disguised copies of real solutions (model-labelled): each ranks above every independent pair.
 */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { publicData } from "../../support/public-data.ts";
import { languageOfFile } from "../../../protocol/model/index.ts";
import { compareSolutions, similarityReport, type Solution } from "../../../problems/similarity/index.ts";

const { folder: DATA, skip } = publicData("similarity");

function solutionOf(name: string, text: string): Solution {
  const language = languageOfFile(name);
  assert.ok(language !== undefined);
  return { name, language, text, group: null, problem: null };
}

test("similar: disguised copies: above every independent pair", {
  skip,
}, async () => {
  const files = globSync("*/{originals,copies}/*", { cwd: DATA });
  const { pairs } = await compareSolutions(
    files.map((file) => solutionOf(file.replaceAll(path.sep, "/"), readFileSync(path.join(DATA, file), "utf8"))),
  );
  const rows = readFileSync(path.join(DATA, "pairs.tsv"), "utf8").trim().split("\n").slice(1);
  const labels = new Map(
    rows.map((row) => {
      const [problem, one, other, label] = row.split("\t");
      return [[`${problem}/${one}`, `${problem}/${other}`].toSorted().join(), label] as const;
    }),
  );
  const ranked = pairs.map(({ left, right }) => labels.get([left.name, right.name].join()) ?? "other problem");
  const copies = [...labels.values()].filter((label) => label === "copied").length;
  assert.deepEqual(ranked.slice(0, copies), Array(copies).fill("copied"));
});

test("similar: other names, loops, brackets and operators: the same program", async () => {
  const one =
    "int main() { int n; for (int i = 0; i < n; i++) total += w[i + 7] * 31; if (total != 99) f(total << 3); }";
  const other =
    "int main() { int count = 0, k = 0; while (count > k) { sum = sum + (31 * (a[7 + k])); ++k; } if (99 == sum) g((sum << 3)); }";
  const third = "int main() { string s; cin >> s; cout << s.substr(4, 12) << s.size() % 13 + 8; }";
  const { pairs } = await compareSolutions([
    solutionOf("1.cpp", one),
    solutionOf("2.cpp", other),
    solutionOf("3.cpp", third),
  ]);
  assert.deepEqual([pairs[0]?.left.name, pairs[0]?.right.name], ["1.cpp", "2.cpp"]);
  assert.ok((pairs[0]?.similarity ?? 0) > 0.5, `${pairs[0]?.similarity}`);
  assert.ok((pairs[1]?.similarity ?? 1) < 0.1, `${pairs[1]?.similarity}`);
});

test("similar: what all were given: counts for nothing", async () => {
  const given = "def read(): return [int(w) * 17 - 4 for w in input().split()]\n";
  const solutions = [
    solutionOf("1.py", `${given}print(max(read()) % 1009)`),
    solutionOf("2.py", `${given}print(sum(read()) * 55)`),
  ];
  const before = await compareSolutions(solutions);
  const after = await compareSolutions(solutions, [solutionOf("template.py", given)]);
  const [shared, without] = [before, after].map(({ pairs }) => pairs[0]?.similarity ?? -1);
  assert.ok(
    shared !== undefined && without !== undefined && without >= 0 && without < shared / 3,
    `${shared} ${without}`,
  );
});

test("similar: the report: what contestants wrote is text", async () => {
  const text = 'print("<script>alert(1)</script>" * 1234)';
  const comparison = await compareSolutions([solutionOf("<img src=x>.py", text), solutionOf("2.py", text)]);
  const page = similarityReport(comparison, { title: "a & b", least: 0 });
  assert.doesNotMatch(page, /<script|<img/);
  assert.match(page, /&lt;script&gt;alert/);
});

for (const [extension, program] of Object.entries({
  c: "int main() { BODY }",
  js: "function main() { BODY }",
  ts: "function main(n: number): void { BODY }",
  java: "class Main { void main() { BODY } }",
  rs: "fn main() { BODY }",
  go: "package main\nfunc main() { BODY }",
}))
  test(`similar: .${extension} files: a disguised copy stands out`, async () => {
    const bodies = [
      "total += w[i + 7] * 31; f(total % 99);",
      "sum = sum + (a[7 + k] * 31); g(sum % 99);",
      "x = y / 13 - 8; h(x, 12);",
    ];
    const { pairs } = await compareSolutions(
      bodies.map((body, index) => solutionOf(`${index}.${extension}`, program.replace("BODY", body))),
    );
    assert.deepEqual([pairs[0].left.name[0], pairs[0].right.name[0]], ["0", "1"]);
    assert.ok(pairs[0].similarity > 0.5 && pairs[1].similarity < 0.1, pairs.map((pair) => pair.similarity).join());
  });
