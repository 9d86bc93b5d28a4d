/** Nothing disappears from a statement without a warning. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkPackage, formatFinding } from "../../../problems/packages/check/index.ts";
import { writeFolder } from "../../support/folders.ts";
import { latex, markdown, statement } from "./render.ts";

/** The text that a reader sees, with each formula in ⟨⟩ and `;` after each cell, item and paragraph. */
function seen(html: string): string {
  return html
    .replaceAll(/<math[\s\S]*?<\/math>/g, (math) => `⟨${math.replaceAll(/<[^>]*>|[\s\u2061-\u2064]/g, "")}⟩`)
    .replaceAll(/<\/(?:td|th|li|p)>/g, ";")
    .replaceAll(/<[^>]*>|\n/g, "");
}

const TABLE = "| group | limit |\n|---|---|\n";
const MARKDOWN = [
  [`${TABLE}| 1 | $|a| \\le 10$ |\n| 2 | \\(|b|\\) or \`a|b\` |`, "group;limit;1;⟨|a|≤10⟩;2;⟨|b|⟩ or a|b;"],
  ["> | $|s|$ | n |\n> |---|---|\n> | $5 | $6 |", "⟨|s|⟩;n;$5;$6;"],
  [`\`\`\`\n${TABLE}| $|a|$ | 1 |\n\`\`\``, "| group | limit ||---|---|| $|a|$ | 1 |"],
  ["At most \\(10^9\\), see \\[1\\].\n\n\\[\na\n- b\n\\]", "At most ⟨109⟩, see [1].;⟨a−b⟩;"],
  ["$$$n$$$ and $`m`$\n\n```math\nk\n```\n\n> $$\n> x\n> $$", "⟨n⟩ and ⟨m⟩;⟨k⟩;⟨x⟩;"],
  [
    "<table><tr><th>n</th></tr>\n\n<tr><td>\n\n**a** $b$\n\n</td></tr></table>\n\nvector<int>",
    "n;a ⟨b⟩;;vector&lt;int&gt;;",
  ],
  ["<pre>\n*a* <x>\n\n*b*\n</pre>", "*a* &lt;x&gt;*b*"],
  ["\\begin{align}a &= b \\label{x}\\\\\nc &= d\\end{align}\n\nBy $\\eqref{x}$.", "⟨a=b(1)c=d(2)⟩;By ⟨(1)⟩.;"],
] as const;

test("markdown: bars in tables, every kind of delimiter and HTML tables keep their content", () => {
  for (const [source, expected] of MARKDOWN) assert.equal(seen(markdown(source)), expected, source);
  assert.match(
    markdown("<table><tr><td colspan=2 align=center>a"),
    /<td colspan="2" class="center">a<\/td><\/tr><\/table>/,
  );
});

test("markdown: a row with too many cells keeps them, with a warning", () => {
  const { html, warnings } = statement({ "statement/problem.md": `${TABLE}| 1 | 2 | 3 |` });
  assert.equal(seen(html), "group;limit;1;2 | 3;");
  assert.match(warnings.join(), /more cells than its header/);
});

const LATEX = [
  [
    "\\begin{align}t &= a \\\\ s &= t \\nonumber \\\\ u &= \\begin{cases}1\\\\2\\end{cases}\\\\\\end{align}",
    "⟨t=a(1)s=tu={12(2)⟩;",
  ],
  ["\\begin{gather}a\\tag{x}\\\\[2pt] b\\end{gather}\\begin{multline}c\\\\d\\end{multline}", "⟨a(x)b(1)⟩⟨cd(2)⟩;"],
  ["\\begin{eqnarray}a&=&b\\end{eqnarray}\\begin{alignat}{1}c&=d\\end{alignat}", "⟨a=b(1)⟩⟨c=d(2)⟩;"],
  ["\\eqref{s} $\\ref{s}$\\begin{equation}\\label{s}\\begin{split}a&=b\\end{split}\\end{equation}", "(1) ⟨1⟩⟨a=b(1)⟩;"],
  ["\\setcounter{equation}{4}\\begin{equation}a\\end{equation}\\begin{equation*}b\\end{equation*}", "⟨a(5)⟩⟨b⟩;"],
  ["$\\nicefrac{1}{2}\\mathds{1}\\lcm\\vspace{1cm}$ \\nicefrac{1}{3}", "⟨1/2𝟙lcm⟩ ⟨1/3⟩;"],
  ["a\\footnotemark.\\footnotetext{Less.} b\\footnote{More.}", "a1. b2;Less.;More.;"],
  ["\\noindent [1, 5] \\begin{center}[2, 6]\\end{center}", "[1, 5];[2, 6];"],
  ["\\begin{enumerate}\\item a\\item b\\label{b}\\end{enumerate}Rule \\ref{b}", "a;b;Rule 2;"],
] as const;

test("latex: numbered equations, references, footnotes and brackets keep their content", () => {
  for (const [source, expected] of LATEX) assert.equal(seen(latex(source)), expected, source);
  assert.equal(latex("\\s{product}"), "<p><s>product</s></p>");
  assert.equal(
    latex("\\begin{enumerate}\\setcounter{enumi}{2}\\item c\\end{enumerate}"),
    '<ol><li value="3">c</li></ol>',
  );
  assert.equal(
    latex("\\newenvironment{rules}[1]{#1\\begin{itemize}}{\\end{itemize}}\\begin{rules}{R}\\item a\\end{rules}b"),
    "<p>R</p><ul><li>a</li></ul><p>b</p>",
  );
  assert.match(statement({ "statement/problem.tex": "\\eqref{x}" }).warnings.join(), /label "x" is not defined/);
});

test("html: DOMjudge's problem.html is shown with its formulas and images, and the rest is named", () => {
  const { html, warnings } = statement({
    "problem.html": `<!doctype html><html><head><title>T</title><style>p{}</style></head><body><h1>Demo</h1>
<h2>Input</h2><p>\\(n \\le 5\\) &amp; <code>$a$</code> set<int><p><math><mi>x</mi></math><svg><text>y</text></svg>
<script type="math/tex">z</script><img src="data:image/png;base64,AAAA">`,
  });
  assert.equal(seen(html), "Input⟨n≤5⟩ &amp; $a$ set&lt;int&gt;⟨x⟩[…]⟨z⟩;;");
  assert.match(html, /<h3>Input<\/h3>.*<img src="data:image\/png;base64,AAAA"/s);
  assert.deepEqual(warnings, ["<int> is not a supported tag and is shown as text", "<svg> cannot be shown"]);
  assert.match(statement({ "problem.txt": "a < b\n" }).html, /^<pre[^>]*>a &lt; b<\/pre>$/);
});

test("statements: a long link that is used very often does not hide the text", () => {
  const source = `[a]: https://example.org/${"x".repeat(50_000)}\n\n${"[a] ".repeat(12_000)}End.`;
  const { html, warnings } = statement({ "statement/problem.md": source });
  assert.ok(html.length < 2_000_000 && html.includes("End."));
  assert.match(warnings.join(), /too long in total/);
});

test("statements: inputs that used to take quadratic time finish at their size limit", () => {
  const sources = {
    "problem.tex": [`%% plainproblemname: a${" ".repeat(1_000_000)}b`, `a${"\\ ".repeat(20_000)}b`],
    "problem.md": [
      "\\(".repeat(90_000),
      "$$a\n".repeat(40_000),
      `${TABLE}${"|$a".repeat(60_000)}`,
      "<b>".repeat(60_000),
    ],
    "problem.html": ["<b>".repeat(300_000), "</b>".repeat(200_000), "$a ".repeat(300_000)],
  };
  for (const [file, texts] of Object.entries(sources)) {
    for (const text of texts) {
      const before = process.cpuUsage();
      statement({ [`statement/${file}`]: text });
      // Quadratic time would be minutes.
      assert.ok(process.cpuUsage(before).user < 10_000_000, `${file}: ${text.slice(0, 20)}`);
    }
  }
});

async function findingsOf(files: Record<string, string | Uint8Array>): Promise<string> {
  await using folder = await writeFolder({
    "problem.yaml": "",
    "data/secret/1.in": "",
    "data/secret/1.ans": "",
    ...files,
  });
  return (await checkPackage(folder.directory)).findings.map(formatFinding).join("\n");
}

test("check: reports what the renderer cannot show, with its line", async () => {
  const found = await findingsOf({
    "problem_statement/problem.en.md": "Text\n\n<img src=map.png>",
    "problem_statement/problem.en.tex": "Unused",
    "problem_statement/problem.de.tex": "Text\n\\wobble{a} $\\nope$",
    "problem_statement/problem.fr.pdf": new Uint8Array(9 * 2 ** 20),
  });
  assert.match(found, /problem.en.md:3: warning: the image "map.png"/);
  assert.match(found, /problem.en.tex: warning: is not shown/);
  assert.match(found, /problem.de.tex:2: warning: \\wobble is not supported/);
  assert.match(found, /problem.de.tex: warning: a formula is shown as source text/);
  assert.match(found, /problem.fr.pdf: error: is not shown: the limit is 8 MiB/);
});

test("check: a statement and a solution beside problem.yaml are noticed", async () => {
  const found = await findingsOf({ "statement.md": "Add.", "README.md": "", "solution.py": "" });
  assert.match(
    found,
    /statement.md: error: contestants get no statement; move this file to problem_statement\/problem.en.md/,
  );
  assert.match(found, /solution.py: warning: .* move it to submissions\/accepted\/solution.py/);
  assert.doesNotMatch(found + (await findingsOf({ "problem.html": "<p>Add." })), /did you mean|\[statement-missing/);
});
