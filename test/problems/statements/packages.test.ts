/** Statements of real packages, as they stand beside the project. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { publicData, PUBLIC_DATA } from "../../support/public-data.ts";
import { type RenderedProblem, renderProblem } from "../../../problems/statements/index.ts";
import { render } from "./render.ts";

function renderFolder(folder: string): RenderedProblem {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .filter((file) => !file.includes(`${path.sep}secret${path.sep}`))
    .map((file) => ({
      path: path.relative(folder, file).split(path.sep).join("/"),
      bytes: new Uint8Array(readFileSync(file)),
    }));
  return renderProblem({ id: path.basename(folder), name: path.basename(folder), files });
}

for (const group of ["statements", "packages"])
  test(`statements in the public ${group}: all render without a warning`, {
    skip: publicData(group).skip,
  }, () => {
    const folders = readdirSync(path.join(PUBLIC_DATA, group), { withFileTypes: true }).filter((entry) =>
      entry.isDirectory(),
    );
    assert.ok(folders.length > 5);
    for (const { name } of folders) {
      const { statements } = renderFolder(path.join(PUBLIC_DATA, group, name));
      assert.notEqual(statements.length, 0, name);
      for (const statement of statements) {
        assert.ok(statement.format === "html", name);
        assert.deepEqual(statement.warnings, [], name);
        // No command of LaTeX is left in what people read; listings and formulas may hold backslashes.
        assert.doesNotMatch(statement.html.replaceAll(/<(pre|code|math)\b[\s\S]*?<\/\1>/g, ""), /\\[a-z]/, name);
      }
    }
  });

test("a package in several languages, with a PDF beside one of them", () => {
  const { statements, attachments } = render({
    "problem.yaml": "name: {en: Hello, sv: Hej}",
    "statement/problem.sv.md": "text",
    "statement/problem.en.tex": "\\problemname{Hello}text",
    "statement/problem.en.pdf": "%PDF",
    "statement/problem.de.pdf": "%PDF",
    "attachments/kit/a.zip": "PK",
  });
  assert.deepEqual(
    statements.map(({ language, title, format }) => [language, title, format]),
    [
      ["en", "Hello", "html"],
      ["de", "Demo", "pdf"],
      ["sv", "Hej", "html"],
    ],
  );
  assert.deepEqual(attachments, [
    { file: "attachments/kit/a.zip", name: "kit/a.zip", bytes: 2 },
    { file: "statement/problem.en.pdf", name: "problem.en.pdf", bytes: 4 },
  ]);
});

test("samples: files for showing come first, numbers in their order, interactions by turns", () => {
  const { samples } = render({
    "statement/problem.md": "text",
    "data/sample/10.in": "ten",
    "data/sample/10.ans": "TEN",
    "data/sample/2.in": "judged",
    "data/sample/2.in.statement": "shown",
    "data/sample/2.ans": "judged",
    "data/sample/2.out": "OUT",
    "data/sample/3.interaction": "<1\n<2\n>3\n---\n<4\n",
    "data/sample/3.in": "",
    "data/sample/big.in": `${"x".repeat(99)}\n`.repeat(1_000),
  });
  assert.deepEqual(samples.slice(0, 3), [
    { type: "run", name: "2", input: "shown", answer: "OUT", cut: false },
    {
      type: "interaction",
      name: "3",
      turns: [
        { from: "judge", text: "1\n2", pass: 1 },
        { from: "submission", text: "3", pass: 1 },
        { from: "judge", text: "4", pass: 2 },
      ],
    },
    { type: "run", name: "10", input: "ten", answer: "TEN", cut: false },
  ]);
  const big = samples[3];
  assert.ok(big?.type === "run" && big.cut && big.input.length === 65_500, "cut after a whole line");
});

test("samples inside a statement: their places, in LaTeX and Markdown; one too many is named", () => {
  const files = { "data/sample/1.in": "", "data/sample/2.in": "", "data/sample/3.in": "" };
  const html = '<p>a</p><div data-sample="0"></div><p>b</p><div data-sample="1"></div><div data-sample="2"></div>';
  const cases = [
    ["tex", "a\\nextsample b\\remainingsamples"],
    ["md", "a\n\n{{nextsample}}\n\nb\n\n{{remainingsamples}}"],
  ];
  for (const [type, source = ""] of cases) {
    const [only] = render({ ...files, [`statement/problem.${type}`]: source }).statements;
    assert.ok(only?.format === "html");
    assert.equal(only.html.replaceAll("\n", ""), html);
  }
  const [one] = render({ "statement/problem.tex": "\\nextsample" }).statements;
  assert.ok(one?.format === "html" && /one more sample/.test(one.warnings.join()));
});

test("statements as people save them: byte order marks, UTF-16, an old encoding, any line ends", () => {
  const utf16 = Buffer.from("\ufeffblå\r\n\r\nröd", "utf16le");
  const latin1 = Buffer.from("blå\r\rröd", "latin1");
  for (const bytes of ["\ufeffblå\r\n\r\nröd", utf16, latin1]) {
    const [only] = render({ "statement/problem.sv.tex": bytes }).statements;
    assert.ok(only?.format === "html");
    assert.equal(only.html, "<p>blå</p><p>röd</p>");
  }
});
