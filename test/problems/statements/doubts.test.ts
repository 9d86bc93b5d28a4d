/** A statement is shown as its author meant it, or has a warning. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { withMacros, withoutComments } from "../../../problems/statements/index.ts";
import { statement } from "./render.ts";

const tex = String.raw;
const FIGURES = { "statement/map.svg": "", "statement/pages.pdf": "", "statement/a.txt": "" };
const read = (type, text, files = {}) => statement({ [`statement/problem.en.${type}`]: text, ...FIGURES, ...files });

for (const [type, text, expected] of [
  ["tex", tex`\^{} \~{} \symbol{65}\char"42`, /\^ ~ AB/],
  ["tex", tex`\includegraphics[width = 2cm,page=1]{map.pdf}`, /src=".*map\.svg"/],
  ["tex", tex`\begin{figure}\caption{Map}\end{figure}`, /Figure 1: Map/],
  ["tex", tex`a\vskip-10pt b`, /^<p>a b/],
  ["tex", tex`\url{http://a.test/b%20c} d`, /href="http:\/\/a.test\/b%20c".* d/],
  ["tex", "\\iffalse $a \\iff b$ % \\fi\n note \\fi c", /^<p>c<\/p>$/],
  ["tex", "$a % costs $5\n+ b$ c", /<mi>b<\/mi>.* c/],
  [
    "md",
    "A\n\\begin{figure}[h]\n\n\\includegraphics{map}\n\\end{figure}\n\n\\clearpage",
    /^<p>A<\/p>\s*<figure>.*map\.svg.*<\/figure>$/,
  ],
  ["md", "\\begin{tabular}{ll}\na & b \\\\\n- & d\n\\end{tabular}", /<td>-<\/td><td>d/],
  ["md", tex`*a* \textbf{b}\footnote{c}`, /<em>a<\/em> <strong>b<\/strong>.*<li>c/s],
  ["md", "\\newcommand{\\most}{100}\n\n$n < \\most$, \\most.", /<mn>100<\/mn>.*, 100\./],
  ["md", "Ends with \\n, `\\textbf{a}` or \\\\foo, \\$a\\$", /\\n, <code>\\textbf\{a\}<\/code> or \\foo, \$a\$/],
  ["md", "$a*b*c $ and $ n$ and $m$", /^<p>(?:<math>(?:(?!and).)*<\/math>(?: and )?){3}<\/p>/],
])
  test(`statements: shown with no warning: ${JSON.stringify(text)}`, () => {
    const { html, warnings } = read(type, text);
    assert.deepEqual(warnings, []);
    assert.match(html, expected);
    assert.equal(read(type, withoutComments([{ type, text }])[0]).html, html);
  });

for (const [type, text, cause] of [
  ["tex", tex`\includegraphics[page=2]{pages.pdf}`, "page=2"],
  ["tex", tex`\includegraphics[trim=1 2 3 4,clip]{map}`, "trim"],
  ["tex", tex`\includegraphics{pages.png}`, "pages.png"],
  ["tex", tex`\rotatebox{90}{\includegraphics{map}}`, "rotatebox"],
  ["tex", tex`\lstinputlisting[lastline=2]{a.txt}`, "lastline"],
  ["tex", tex`\begin{tabular}{l}\cellcolor{red}\end{tabular}`, "cellcolor"],
  ["md", tex`\subtasks`, "subtasks"],
  ["md", tex`\begin{figure} a`, "begin"],
  ["md", "$a % b$", "%"],
  ["md", "$len + 1 $", "$len"],
  ["md", "::: note\na\n:::", ":::"],
  ["html", tex`<p>n \le 5`, "\\le"],
])
  test(`statements: doubtful, so the PDF comes first: ${JSON.stringify(text)}`, () => {
    const { warnings, pdf } = read(type, text, { "statement/problem.en.pdf": "" });
    assert.ok(warnings.join().includes(cause), warnings.join());
    assert.equal(pdf, "statement/problem.en.pdf");
  });

test("statements: no PDF comes before a clean text, or before one in another language", () => {
  assert.equal(read("md", "Add.", { "statement/problem.en.pdf": "" }).pdf, undefined);
  assert.equal(read("md", tex`\odd`, { "statement/problem.sv.pdf": "" }).pdf, undefined);
});

test("statements: what LaTeX hides is in neither the page nor the download", () => {
  for (const type of ["tex", "md"])
    for (const text of [
      "\\begin{center}\na % SECRET\n\\end{center}",
      "\\begin{solution}\n\nSECRET\n\\end{solution}",
      "\\newcommand{\\note}[1]{}\n\na \\note{SECRET}",
    ])
      assert.doesNotMatch(read(type, text).html + withoutComments([{ type, text }]), /SECRET/, text);
});

test("statements: a preamble gives only the macros that are used and certain", () => {
  const preambles = [
    tex`\def\ten{10}\newcommand{\most}[1][2]{\ten#1}\def\key{SECRET}\renewcommand{\emph}{}\def\two{a}\ifx\a\b\def\maybe{}\fi`,
    tex`\newenvironment{aside}{(}{)}\def\two{b}\def\rows{$for(rows)$}\begin{document}$body$`,
  ];
  const text = "\\most{} \\begin{aside}\\emph{a}\\end{aside}\\two\\maybe\\rows % \\key";
  const complete = withMacros(text, "tex", preambles);
  const { html, warnings } = read("tex", complete);
  assert.equal(html, "<p>102 (<em>a</em>)</p>");
  assert.deepEqual(
    warnings.map((each) => each.split(" ")[0]),
    ["\\two", "\\maybe", "\\rows"],
  );
  assert.doesNotMatch(complete, /SECRET/);
  assert.equal(withMacros(complete, "tex", preambles), complete);
  assert.match(withMacros("---\ntags: dp\n---\n\\ten", "md", preambles), /^---\ntags: dp\n---\n\n\\newcommand/);
});

test("statements: an SVG without a size does not replace a PDF", () => {
  const files = { "statement/pages.svg": '<svg version="1.1">', "statement/map.svg": '<svg version="1.1">' };
  assert.match(read("tex", tex`\includegraphics{pages.pdf}`, files).html, /data-pdf/);
  assert.match(read("tex", tex`\includegraphics{map.pdf}`, files).warnings.join(), /cut off/);
});
