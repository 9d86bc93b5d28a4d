/** A problem gets its own pages of a PDF booklet, and nothing else from it. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { inflateSync } from "node:zlib";
import { PdfReader } from "../../../../problems/packages/import/pdf/reader.ts";
import { sectionOf } from "../../../../problems/packages/import/pdf/sections.ts";
import { importTree, testsNamed } from "./imported.ts";
import { CMS } from "./sources.ts";

/** Bars separate lines. `#` marks a title, and `*` a smaller heading. */
const linesOf = (page) =>
  page
    .split("|")
    .filter(Boolean)
    .map((line) => ({ text: line.replace(/^[#*]/, ""), size: { "#": 20, "*": 14 }[line[0]] ?? 10 }));
const BODY = "Read all of the numbers that are given, and print the result on one line.|*Input|*Sample Output 1|1 2 3";
const SUM = `#Problem A. Sum|${BODY}`;
const MAX = `#Problem B|#Max|${BODY}`;

for (const [situation, pages, expected, ifUnnamed = expected] of [
  ["a cover and a second page", ["#Round|*A: Sum|*B: Max", SUM, "*Notes|There are none.", MAX], /^1,2$/],
  ["a header", [SUM, "There is more.", MAX].map((page, at) => `*Round, page ${at}|${page}`), /^0,1$/],
  ["a blank page", [SUM, "*This page is intentionally left blank.", MAX], /^0,1$/],
  ["an appendix", [MAX, SUM, "#Ideas|Add them."], /^1$/],
  ["a next problem in smaller type", [SUM, `*Problem B|${BODY}`], /^0$/],
  ["another problem below", [`${SUM}|${MAX}`], /shares page 1/],
  ["another problem above", [`${MAX}|${SUM}`], /shares page 1/],
  ["a longer title", [`#Prefix Sum|${BODY}`], /no page/],
  ["the title twice", [SUM, MAX, "#Sum|Add them."], /more than once/],
  ["a section with the solution", [SUM, "*Model solution|Add them."], /may introduce/],
  ["a paragraph with the solution", [`${SUM}|Solution. Add them.`], /may introduce/],
  ...["*Rozwiązanie", "*풀이", "*思 路", "*解", "Ratkaisu: add them."].map((heading) => [
    heading,
    [`${SUM}|${heading}`],
    /may introduce/,
  ]),
  ["only an editorial", ["#Sum|Add all of the numbers, from left to right."], /"Input"/],
  ["a page without text in the middle", [SUM, "", "*Notes|There are none."], /end is unknown/],
  ["a heading in the story", [`#Sum|*Ducks|${BODY}`], /^0$/, /"Ducks"/],
  ["another sample", [SUM.replace("1 2 3", "4")], /^0$/, /first sample/],
] as const)
  test(`booklet: ${String(situation)}`, () => {
    for (const isCalledStatements of [true, false]) {
      const section = sectionOf(pages.map(linesOf), { title: "Sum", sample: "1 2\n", isCalledStatements });
      assert.match(section.reason ?? section.pages.join(), isCalledStatements ? expected : ifUnnamed);
    }
  });

const stream = (text, keys = "") => `<<${keys}/Length ${text.length}>>stream\n${text}\nendstream`;

/** A page that mentions a figure has one among its resources, but does not draw it. */
function pdfOf(pages, catalog = "", keys = []) {
  const objects = [
    `<</Type/Catalog/Pages 2 0 R${catalog}>>`,
    `<</Type/Pages/Kids[${pages.map((_, at) => `${5 + 2 * at} 0 R`).join(" ")}]/Count ${pages.length}>>`,
    "<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>",
    stream("0 0 9 9 re f", "/Subtype/Form/BBox[0 0 9 9]"),
    ...pages.flatMap((page, at) => [
      `<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]/Contents ${6 + 2 * at} 0 R
        /Annots[<</Subtype/Link/Rect[0 0 9 9]/Dest[5 0 R/Fit]>>]${keys[at] ?? ""}
        /Resources<</Font<</F 3 0 R>>${page.includes("figure") ? "/XObject<</X 4 0 R>>" : ""}>>>>`,
      stream(
        linesOf(page)
          .map(({ text, size }, row) => `BT /F ${size} Tf 9 ${700 - 30 * row} Td (${text}) Tj ET`)
          .join("\n"),
      ),
    ]),
  ];
  return `%PDF-1.5\n${objects.map((each, at) => `${at + 1} 0 obj\n${each}\nendobj\n`).join("")}trailer<</Root 1 0 R>>\n%%EOF\n`;
}

/** All of a PDF's streams, including those that no page shows. */
async function streamsOf(file) {
  const streams = (await readFile(file, "latin1")).matchAll(/\bstream\n(.*?)\nendstream/gs);
  return Array.from(streams, ([, data]) => (data[0] === "x" ? inflateSync(Buffer.from(data, "latin1")) : data)).join();
}

const packageOf = (name) => ({
  [`${name}/problem.yaml`]: `name: ${name}`,
  ...testsNamed("1", `${name}/data/secret/#.in`, `${name}/data/secret/#.ans`),
});

test("booklet: a missing, doubtful or placeholder statement gets only its own pages", async (t) => {
  const { directory, imported, unused } = await importTree(t, {
    "problems.pdf": pdfOf([
      `${SUM}|Memory limit: 7 MB|This is an interactive problem.`,
      MAX,
      `#Min|${BODY}`,
      `#Map|${BODY}|See the figure.`,
    ]),
    ...packageOf("sum"),
    ...packageOf("map"),
    ...packageOf("max"),
    "max/problem_statement/problem.tex": "\\odd",
    ...Object.fromEntries(Object.entries(CMS).map(([name, data]) => [`min/${name}`, data])),
    "min/task.yaml": `${CMS["task.yaml"].replaceAll(/^(?:name|title):.*/gm, "")}\nname: min\ntitle: Min`,
    "min/statement/statement.pdf": "none",
  });
  for (const [file, title] of [
    ["sum/statement/problem.en.pdf", "Sum"],
    ["max/problem_statement/problem.pdf", "Max"],
    ["min/statement/problem.en.pdf", "Min"],
  ])
    assert.deepEqual((await streamsOf(path.join(directory, "..", file))).match(/Sum|Max|Min|Map/g), [title]);
  const warnings = imported.flatMap((problem) => problem.warnings).join("\n");
  assert.match(warnings, /would contain figures that they do not show/);
  assert.match(warnings, /problems\.pdf prints a memory limit of 7 MiB/);
  assert.match(warnings, /contestants see problem_statement\/problem\.pdf first/);
  assert.match(warnings, /problems\.pdf says that the problem is interactive/);
  assert.deepEqual(unused, []);
});

for (const [name, content, reason] of [
  ["notes.pdf", pdfOf([SUM]), /call it problems\.pdf/],
  ["main.pdf", "%PDF- damaged", /it cannot be read/],
  ["problems.pdf", pdfOf([SUM], "/Names<</EmbeddedFiles<</Names[(a)<</F(a)/EF<</F 4 0 R>>>>]>>>>"), /attached files/],
])
  test(`booklet: nothing is handed out: ${reason.source}`, async (t) => {
    const { imported, warnings, unused } = await importTree(t, { ...packageOf("sum"), [name]: content });
    assert.match(warnings, reason);
    assert.deepEqual([imported[0].statementSources, unused], [[], [name]]);
  });

test("booklet: a page that refers to something hidden is not copied", async (t) => {
  const cases = [
    ["/Annots[<</Subtype/Text/Rect[0 0 9 9]/Contents(Add them.)>>]", /comments/],
    ["/Annots[<</Subtype/FileAttachment/Rect[0 0 9 9]/FS<</EF<</F 6 0 R>>>>>>]", /attached files/],
    ["/PieceInfo<</Editor<</Private 6 0 R>>>>", /attached files/],
    ["/B[<</N<</P 5 0 R>>>>]", /other pages/],
    ["/OC<</Type/OCG/Name(Answers)>>", /layers/],
  ];
  const folder = await mkdtemp(path.join(tmpdir(), "dikast-booklet-"));
  t.after(() => rm(folder, { recursive: true }));
  const file = path.join(folder, "problems.pdf");
  await writeFile(
    file,
    pdfOf(
      cases.map(() => SUM),
      "",
      cases.map(([keys]) => keys),
    ),
  );
  const reader = new PdfReader(file);
  t.after(() => reader.close());
  for (const [page, [, reason]] of cases.entries()) assert.match((await reader.cut([page])).reason, reason);
});
