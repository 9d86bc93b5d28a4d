/** Importing whole contests: their statements, letters and limits. */
import assert from "node:assert/strict";
import { readFile, symlink } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { addToProblemList, lostLabels, readContest } from "../../../../problems/packages/index.ts";
import { importProblems } from "../../../../problems/packages/import/index.ts";
import { shownFiles } from "../../../../problems/packages/shown/index.ts";
import { renderProblem } from "../../../../problems/statements/index.ts";
import { summaryRows } from "../../../../protocol/model/problem-summary.ts";
import { packageFor } from "../../../../src/node/organizer/swapping.ts";
import { namedProblems, statedProblems, withProblems } from "../../../../src/setup/problem-list.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { NEEDS_LINKS } from "../../../support/links.ts";
import { BATCH } from "../../../support/polygon.ts";
import { writeTree } from "../../../support/trees.ts";
import { zipOf } from "../../../support/zips.ts";
import { importTree, testsNamed } from "./imported.ts";
import { CMS, TPS } from "./sources.ts";

const TESTS = testsNamed("1 2");
const PACKAGE = { "problem.yaml": "name: Sum", ...testsNamed("1", "data/secret/#.in", "data/secret/#.ans") };
const below = (folder, files) =>
  Object.fromEntries(Object.entries(files).map(([name, data]) => [`${folder}/${name}`, data]));
/** The problems zebra and apple, which their jury calls A and C. */
const both = (filesOf) => ({ ...below("zebra", filesOf("A", "zebra")), ...below("apple", filesOf("C", "apple")) });
const lettersOf = ({ problems }) => problems.map(({ label, id }) => `${label} ${id}`).join(", ");
const hosted = async (t, files) =>
  await readContest(await writeTree(path.join(await temporaryDirectory(t), "round"), files));
const zipped = (files) => zipOf(Object.entries(files).map(([name, content]) => ({ name, content })));

async function handedOut({ problems: [{ package: read }] }) {
  const files = await shownFiles(read.directory, read.problem);
  const [statement] = renderProblem({ id: "p", name: "P", files }).statements;
  return { statement, all: files.map(({ bytes }) => Buffer.from(bytes).toString()).join() };
}

for (const [documents, expected] of [
  ["sum.pdf sol.pdf", "sum.pdf"],
  ["sum.pdf sum_an.pdf sum_wa.md", "sum.pdf"],
  ["README.md", ""],
  ["instructions.md editorial.md", "instructions.md"],
  ["question.md notes.md", ""],
  ["sum.pdf sum-sol.pdf sum.md", "sum.md sum.pdf"],
  ["statement.md sum.pdf editorial.pdf", "statement.md"],
  ["Sum_Statement.PDF problem-analysis.pdf", "Sum_Statement.PDF"],
  ["README.md explanation.md", ""],
  ["statement.docx sum.pdf notes.md", ""],
  ["problem.pdf task.pdf", ""],
  ["statement/loesung.pdf", ""],
])
  test(`import: of ${documents}, the statement is ${expected || "not guessed"}`, async (t) => {
    const files = Object.fromEntries(documents.split(" ").map((name) => [name, `(${name})`]));
    const { directory, imported, warnings } = await importTree(t, { ...TESTS, ...files });
    const { all } = await handedOut(await readContest(directory));
    assert.equal(
      Object.keys(files)
        .filter((name) => all.includes(`(${name})`))
        .sort()
        .join(" "),
      expected,
    );
    if (expected === "") assert.match(warnings, /handed out; copy the statement into the package/);
    else
      assert.ok(
        summaryRows(imported[0])
          .join()
          .includes(`from ${expected.replace(" ", ", ")}`),
      );
  });

for (const [name, text, isStatement] of [
  ["README.md", "Add.\n\n## Input\n\nTwo numbers.\n\n**Output format:**\n\nTheir sum.\n", true],
  ["p1.tex", "Add.\n\\InputFile\nTwo numbers.\n\\section*{Output}\nTheir sum.\n", true],
  ["README.md", "## Input\n\nTwo numbers.\n\n## Output\n\nTheir sum.\n\n## Solution\n\nUse a plus.\n", true],
  ["README.md", "## Solution\n\nUse a plus.\n\n## Input\n\nTwo numbers.\n\n## Output\n\nTheir sum.\n", false],
  ["README.md", "The input has two numbers, and the output has their sum.\n", false],
])
  test(`import: a sole ${name} with ${JSON.stringify(text)} is ${isStatement ? "the" : "no"} statement`, async (t) => {
    const { imported } = await importTree(t, { ...TESTS, [name]: text });
    assert.deepEqual(imported[0].statementSources, isStatement ? [name] : []);
  });

test("import: a statement brings what it shows, but not what it links to", async (t) => {
  const files = { "statement.md": "![](map.pdf) [more](sol.pdf)", "map.pdf": "MAP", "sol.pdf": "SECRET" };
  const { all } = await handedOut(await readContest((await importTree(t, { ...TESTS, ...files })).directory));
  assert.deepEqual([all.includes("MAP"), all.includes("SECRET")], [true, false]);
});

test("import: Polygon's PDF comes before a doubtful text, and its tutorial stays with the jury", async (t) => {
  const pdf = "statements/.pdf/english/problem.pdf";
  const { directory, text, warnings } = await importTree(t, {
    ...BATCH,
    "problem.xml": BATCH["problem.xml"].replace("</statements>", `<statement language="english" path="${pdf}"/>$&`),
    [pdf]: "%PDF-",
    "statement-sections/english/legend.tex": "\\includegraphics{rods.1}",
    "statement-sections/english/tutorial.tex": "SECRET \\includegraphics{proof}",
    "statement-sections/english/proof.png": "SECRET",
  });
  const { statement, all } = await handedOut(await readContest(directory));
  assert.equal(statement.pdf, "statement/problem.en.pdf");
  assert.match(warnings, /rods\.1.*problem\.en\.pdf first/);
  assert.doesNotMatch(all, /SECRET/);
  for (const file of ["solution.en.tex", "proof.png"]) assert.match(await text(`solution/${file}`), /SECRET/);
});

const DOMJUDGE = both((letter) => ({ ...PACKAGE, "domjudge-problem.ini": `probid = "${letter}"` }));
const BOOKLET = {
  ...both(() => PACKAGE),
  "problems.tex":
    "%\\includeproblem{apple}\n\\input{rules}\\includeproblem{zebra}\\includeproblem{gone}\\includeproblem{apple}",
};

for (const [tool, files, expected = "A zebra, C apple"] of [
  ["DOMjudge", DOMJUDGE],
  ["a booklet", { ...BOOKLET, ...below("sample/A", TESTS), ...below("sample/C", TESTS) }],
  ["CMS", { ...both(() => CMS), "contest.yaml": "tasks: [zebra, gone, apple]" }],
  [
    "TPS",
    both((letter) => ({ ...TPS, "problem.json": TPS["problem.json"].replace("{", `{"problem_label":"${letter}",`) })),
  ],
  [
    "Polygon",
    {
      ...below(
        "problems",
        both((_, id) => ({
          ...BATCH,
          "problem.xml": BATCH["problem.xml"].replace(/short-name="[^"]*"/, `short-name="${id}"`),
        })),
      ),
      "contest.xml":
        '<contest><problems><problem index="a" url="p/zebra"/><problem index="c" url="p/apple"/></problems></contest>',
    },
  ],
  ["lettered folders", { ...below("A", TESTS), ...below("C", TESTS) }, "A A, C C"],
  ["several contests", both(() => ({ ...PACKAGE, "domjudge-problem.ini": "probid=F" })), "A apple, B zebra"],
] as const)
  test(`import: the letters of ${tool} are ${expected}`, async (t) => {
    const { root, imported } = await importTree(t, files);
    await addToProblemList(path.join(root, "contest"), imported);
    assert.equal(lettersOf(await readContest(path.join(root, "contest"))), expected);
  });

test("import: a list's titles and limits are kept, and a lost letter and other limits are named", async (t) => {
  const { root, imported, warnings } = await importTree(t, {
    ...both(() => ({ ...PACKAGE, "domjudge-problem.ini": "timelimit=2", ".timelimit": "5" })),
    "problems.yaml": "- {id: zebra, name: 'Z: #1', time_limit: 3, rgb: '#123456'}",
  });
  assert.match(warnings, /\.timelimit: .* 5 s, but the 2 s of domjudge-problem\.ini/);
  assert.match(warnings, /problems\.yaml:1: .* 3 s .* 2 s/);
  assert.match(imported[1].warnings.join(), /no letter in problems\.yaml/);
  const folder = await writeTree(path.join(root, "contest"), {
    ...below("old", PACKAGE),
    "contest.yaml": "problems:\n  - old\n",
  });
  await addToProblemList(folder, imported);
  const { name, rgb, package: read } = (await readContest(folder)).problems[1];
  assert.deepEqual([name, rgb, read.problem.limits.timeMs], ["Z: #1", "#123456", 3000]);
  assert.deepEqual(await lostLabels(folder, imported), ["zebra was problem A in its source, but is problem B here"]);
});

test("contest: a folder says that its letters have changed, and a hosted contest keeps its own", async (t) => {
  for (const files of [DOMJUDGE, BOOKLET]) {
    const contest = await hosted(t, files);
    assert.equal(lettersOf(contest), "A zebra, C apple");
    assert.match(contest.warnings[0].message, /apple is C, not A; zebra is A, not B/);
    const { id, label } = packageFor("A", contest, [
      { id: "apple", label: "A" },
      { id: "zebra", label: "B" },
    ]);
    assert.deepEqual([id, label], ["apple", "A"]);
    const edited = withProblems(
      "",
      ["zebra", "apple"],
      (list) => list.add("new"),
      await statedProblems(contest.directory),
    );
    assert.deepEqual(
      namedProblems(edited).map((each) => each.label),
      [undefined, "C", "D"],
    );
  }
});

test("contest: statements get their preamble's macros, whether they are imported or not", async (t) => {
  const [preamble, text] = [
    { "preamble.tex": "\\newcommand{\\balloon}[1]{}\\def\\key{SECRET}" },
    "\\balloon{a8d639}Add.",
  ];
  const packaged = { ...preamble, ...below("a", { ...PACKAGE, "statement/problem.tex": text }) };
  const contests = [await hosted(t, packaged)];
  for (const files of [packaged, { ...preamble, ...below("a", { "data.zip": zipped(TESTS), "a.tex": text }) }])
    contests.push(await readContest((await importTree(t, files)).directory));
  for (const contest of contests) {
    const { statement, all } = await handedOut(contest);
    assert.deepEqual([statement.html, statement.warnings, all.includes("SECRET")], ["<p>Add.</p>", [], false]);
  }
});

test("contest: the PDF beside problem.yaml goes out only for a doubtful statement", async (t) => {
  for (const [text, pdf] of [["Add."], ["\\odd", "problem.pdf"]]) {
    const { statement, all } = await handedOut(
      await hosted(t, { ...PACKAGE, "statement/problem.tex": text, "problem.pdf": "BUILT" }),
    );
    assert.deepEqual([statement.pdf, all.includes("BUILT")], [pdf, pdf !== undefined]);
  }
});

test("import: a zip of tests belongs to its folder, and a zip of a problem does not", async (t) => {
  const zip = zipped(TESTS);
  for (const [files, expected] of [
    [both(() => ({ "data.zip": zip, "problem.md": "Add." })), "apple 2 en, zebra 2 en"],
    [both((_, id) => ({ [`${id}1.zip`]: zip, "std.py": "" })), "apple 2, zebra 2"],
    [{ "problem.yaml": "", "data.zip": zipped(testsNamed("1", "secret/#.in", "secret/#.ans")) }, "sum 1"],
    [{ "one.zip": zip, "two.zip": zip, "booklet.pdf": "" }, "one 2, two 2"],
    [{ "one.zip": zipped(PACKAGE), "booklet.pdf": "" }, "one 1"],
    [{ "one.zip": zip, ...below("two", { ...TESTS, "problem.md": "" }), "booklet.pdf": "" }, "one 2, two 2 en"],
  ]) {
    const { imported } = await importTree(t, files);
    assert.equal(
      imported.map(({ id, summary }) => [id, summary.tests, ...summary.statements].join(" ")).join(", "),
      expected,
    );
  }
});

test("import: CMS: gen/GEN wins over an outdated n_input", async (t) => {
  const { summary, warnings } = await importTree(t, { ...CMS, "task.yaml": "n_input: 9" });
  assert.equal(summary.tests, 3);
  assert.match(warnings, /n_input is 9, but gen\/GEN lists 3/);
});

test("import: a statement can be among its contest's, in the sections that the booklet includes", async (t) => {
  const tex = {
    "main.tex": "\\input{#1/input} % \\input{#1/hint}",
    "a/statement.tex": "ADD \\includegraphics{map}",
    "a/input.tex": "TWO",
    "a/hint.tex": "SECRET",
    "map.png": "MAP",
  };
  for (const [files, expected] of [
    [{ ...below("a", PACKAGE), ...below("tex", tex) }, "ADD MAP TWO"],
    [{ ...below("a", TESTS), "statements/a.pdf": "ADD", "tex/a.pdf": "SECRET" }, "ADD"],
    [{ ...below("a", TESTS), "statements/a.pdf": "ADD", "tex/problems/a.pdf": "SECRET" }, undefined],
  ]) {
    const { all } = await handedOut(await readContest((await importTree(t, files)).directory));
    assert.equal(
      all
        .match(/ADD|MAP|TWO|SECRET/g)
        ?.sort()
        .join(" "),
      expected,
    );
  }
});

test("import: a package takes along the files that it shares through links", NEEDS_LINKS, async (t) => {
  const root = await temporaryDirectory(t);
  const source = await writeTree(path.join(root, "round"), { ...both(() => PACKAGE), "shared/tool.py": "TOOL" });
  await symlink("../shared", path.join(source, "apple/attachments"));
  await importProblems(source, path.join(root, "contest"));
  assert.equal(await readFile(path.join(root, "contest/apple/attachments/tool.py"), "utf8"), "TOOL");
});

test("import: a statement with another title than its package is named", async (t) => {
  const { warnings } = await importTree(t, { ...PACKAGE, "statement/problem.tex": "\\problemname{Total}" });
  assert.match(warnings, /the title "Total", but "Sum"/);
});

test("import: hidden files are named, and a statement's own files are not called unused", async (t) => {
  const { imported, unused } = await importTree(t, {
    ...below("a", { ...TESTS, ".old/3.in": "", ".DS_Store": "" }),
    ...below("tex", { "a/statement.tex": "Add.", "rules.tex": "" }),
    ".spare/1.in": "",
    ".gitignore": "",
  });
  assert.deepEqual([imported[0].files.notNeeded, unused], [[".old"], [".spare", "tex/rules.tex"]]);
});

test("import: a statement or booklet that prints other limits is named", async (t) => {
  const { imported } = await importTree(t, {
    ...below("a", {
      ...PACKAGE,
      ".timelimit": "5",
      "statement/problem.md": "**Time limit:** 5000 ms, memory limit: 64 MB",
    }),
    "main.tex": "\\newcommand{\\task}[2]{Time limit: #2 seconds}\n%\\task{a}{9}\n\\task{a}{1}",
  });
  const conflicts = imported[0].warnings.filter((warning) => warning.includes(" prints "));
  assert.equal(conflicts.length, 2);
  assert.match(conflicts.join(), /problem\.md prints a memory limit of 64 .*main\.tex .* 1 s, but .* 5 s/);
});

test("import: a very short time limit and an attached booklet are named", async (t) => {
  const settings = CMS["task.yaml"].replace(/time_limit:.*/, "time_limit: 0.1");
  const { warnings } = await importTree(t, { ...CMS, "task.yaml": settings, "att/problems.pdf": "%PDF-" });
  assert.match(warnings, /short time limit of 100 ms.*attachments\/problems\.pdf is handed out/s);
});

test("import: contest.XML gives the letters, and statements that cannot be right are named", async (t) => {
  const { imported } = await importTree(t, {
    "contest.XML":
      '<contest><problems><problem index="a" url="p/zebra"/><problem index="c" url="p/apple"/></problems></contest>',
    ...both((letter) => ({ ...TESTS, "statement.md": letter === "A" ? "" : "This is an interactive problem." })),
  });
  assert.equal(lettersOf({ problems: imported }), "A zebra, C apple");
  assert.match(imported.map(({ warnings }) => warnings).join("\n"), /md is empty.*\n.*has no interactor/);
});
