import assert from "node:assert/strict";
import { test } from "node:test";
import { filesUsedBy, withoutComments } from "../../../problems/statements/index.ts";
import { statementFiles } from "../../../protocol/model/statement-files.ts";
import { statement } from "./render.ts";

/** The type, the source, and what is left of it if that differs. */
for (const [type, text, expected = text] of [
  ["tex", "a% note\n  b 5\\% c \\\\% note", "a%\n  b 5\\% c \\\\%"],
  ["tex", "%% plainproblemname: Sum\n%% note", "%% plainproblemname: Sum\n%"],
  ["tex", "\\verb|a%b| \\lstinline{a%b} \\url{http://a.test/%20} \\begin{verbatim}% \\iffalse\\end{verbatim} c"],
  ["tex", "% \\begin{verbatim}\n% note", "%\n%"],
  ["tex", "\\verbatiminput{a} % note", "\\verbatiminput{a} %"],
  ["tex", "\\iffalse $a \\iff b$ \\ifx a \\else b \\fi % \\fi\n note \\else c\\fi", "\\iffalse\\else c\\fi"],
  ["tex", "\\let\\ifdraft\\iffalse a"],
  ["tex", "a\\begin{comment}note\\end{comment}b", "a\\begin{comment}\n\\end{comment}b"],
  ["tex", "\\def\\x#1{}\\x{a {b} \\} c}d", "\\def\\x#1{}\\x{}d"],
  ["tex", "\\newcommand{\\x}[1]{}\\renewcommand{\\x}[1]{#1}\\x{a}"],
  ["tex", "\\emph{a}\\renewcommand{\\emph}[1]{}\\emph {b}", "\\emph{a}\\renewcommand{\\emph}[1]{}\\emph{}"],
  ["tex", "\\def\\x#1{#1}\\renewcommand{\\x}[1]{}\\x{a}", "\\def\\x#1{#1}\\renewcommand{\\x}[1]{}\\x{}"],
  ["tex", "a\n\\end{document}\nnote", "a\n\\end{document}"],
  ["md", "a\n\n<!-- n > 1\n\n```\nnote\n```\n-->\nb <!-- note -->", "a\n\n<!-- -->\nb <!-- -->"],
  ["md", "`<!-- a -->` \\<!-- b -->\n\n```\n<!-- c -->\n```\n\n    <!-- d -->\n"],
  ["md", "\\verb|<!-- a -->|\n\n\\begin{verbatim}\n<!-- b -->\n\\end{verbatim}\n\n```\n[//]: # (c)\n```"],
  ["md", "- a `\n- b <!-- note --> `", "- a `\n- b <!-- --> `"],
  ["md", "a <!-- > ` --> b <!-- note ` -->", "a <!-- --> b <!-- -->"],
  ["md", "a ` b\n\n<!-- note ` -->", "a ` b\n\n<!-- -->"],
  ["md", '[//]: # (note)\n[comment]: <> "note"\n[a]: b.png', "[//]: #\n[comment]: <>\n[a]: b.png"],
  ["html", '<img alt="<!-- a -->"><!-- note -->b<!-- note', '<img alt="<!-- a -->"><!-- -->b<!-- -->'],
  ["tex", "\\newif\\ifkey \\ifkey note\\else a\\fi", "\\newif\\ifkey \\iffalse\\else a\\fi"],
  ["tex", "\\newif\\ifkey \\keytrue \\ifkey a\\fi \\newif\\ifplastex \\ifplastex b\\fi"],
  ["tex", "\\newif\\ifkey\\def\\x#1{\\ifkey#1\\fi}\\x{note}", "\\newif\\ifkey\\def\\x#1{\\iffalse\\fi}\\x{}"],
  ["tex", "\\iftrue\\if0 note\\else a\\fi\\else note\\fi", "\\iftrue\\iffalse\\else a\\fi\\else\\fi"],
  ["tex", "\\newcommand{\\x}[2]{}\\x{a}{b}{c}", "\\newcommand{\\x}[2]{}\\x{}{}{c}"],
  ["tex", "% Copyright 2026 North\n% note", "% Copyright 2026 North\n%"],
  ["md", "<!--\nSPDX-License-Identifier: MIT\nnote\n-->", "<!-- SPDX-License-Identifier: MIT -->"],
  ["md", "[//]: # (a long\nnote)\n\n[//]: # (O(n) note)\nb)", "[//]: #\n\n[//]: #\nb)"],
  ["html", '<meta charset="utf-8"><meta name="keywords" content="dp">a', '<meta charset="utf-8">a'],
  ["tex", "\\ifdefined\\key\\input{solution}\\else a\\fi", "\\iffalse\\else a\\fi"],
  ["tex", "\\gdef\\key{}\\ifdefined\\key a\\fi \\ifdefined\\section b\\fi \\unless\\ifdefined\\x c\\fi"],
  ["md", "5% $a\\% % note$ b\r\n\r\n> $$\r\n> c % 1% note\r\n> $$", "5% $a\\% %$ b\r\n\r\n> $$\r\n> c %\r\n> $$"],
  ["md", "```math\na % note\n```", "```math\na %\n```"],
  ["md", "`$a % b$` $\\text{50%}$\n\n$5 is 10% of $50\n\n```\n$a % b$\n```"],
  ["html", "5% \\(a &lt; b % c &lt; d\\)<pre>$a % b$</pre>", "5% \\(a &lt; b %\\)<pre>$a % b$</pre>"],
  ["md", "---\ntags:\n  - dp\nlicense: MIT\n---\na", "<!-- license: MIT -->\n\na"],
  ["md", "---\nNote: a\n\nSome prose.\n\n---\nb"],
  ["tex", "\\documentclass{article}\\odd{a}"],
  ["tex", "\\odd{a} \\verb|\\begin{document}|"],
  ["txt", "a % b <!-- c -->"],
])
  test(`comments: ${type}: ${JSON.stringify(text)}`, () => {
    assert.deepEqual(withoutComments([{ type, text }]), [expected]);
    assert.deepEqual(withoutComments([{ type, text: expected }]), [expected]);
  });

const tex = String.raw;

test("comments: Markdown hands out exactly the comments that it shows", () => {
  const comments = ["<!-- note -->", "<!-- a\n\nnote -->", `<!-- ${"a ".repeat(2000)}note -->`];
  const places = [
    "@",
    "a @ b",
    "`@`",
    "\\@",
    "\\\\@",
    "<div>\n~~~\n@\n~~~",
    "> @",
    "a|b\n-|-\n`c|@`|d",
    "[^unused]: @",
  ];
  for (const text of places.flatMap((place) => comments.map((comment) => place.replace("@", comment)))) {
    const [cleaned] = withoutComments([{ type: "md", text }]);
    const { html } = statement({ "statement/problem.md": text });
    assert.equal(statement({ "statement/problem.md": cleaned }).html, html);
    assert.equal(cleaned.includes("note"), html.includes("note"), text.slice(0, 40));
  }
});

test("comments: neither a quotation nor a fence in an earlier comment keeps a note", () => {
  for (const text of ["> [//]: # (note)", "a <!--\n\n~~~\n-->\n\n<!-- note -->"])
    assert.doesNotMatch(withoutComments([{ type: "md", text }])[0], /note/);
});

test("comments: a preamble loses its notes however it begins", () => {
  for (const withKeywords of [
    (words) => tex`\input{../header}\keywords{${words}}\begin {document}Add.\end{document}`,
    (words) => tex`\keywords{${words}}\documentclass{a}\begin{document}Add.\end{document}`,
    (words) =>
      tex`\documentclass{a}\makeatother\keywords{${words}}\large\tags{${words}}\begin{document}Add.\end{document}`,
  ])
    assert.deepEqual(withoutComments([{ type: "tex", text: withKeywords("dp") }]), [withKeywords("")]);
});

for (const [preamble, expected = preamble] of [
  [tex`\keywords{dp} \comments [a] {\emph{b} $n \log n$}{c}`, tex`\keywords{} \comments[]{}{}`],
  [tex`\def\most{10^{5}}\comments{dp up to \most}`, tex`\def\most{10^{5}}\comments{}`],
  [tex`\usepackage{a}\title{b}\author{c}\license{MIT}\problemname{d}\newtheorem{e}{f}\setlength\parskip{1em}`],
  [tex`\providecommand{\most}[1][\odd{2}]{\odd{#1}}`],
  [tex`\def\most#1\stop{20}`],
  [tex`\AtBeginDocument{\def\most{20}}`],
  [tex`\def\limit#1{\def\most{#1}}\limit{10}\AtBeginDocument{\limit{20}}`],
])
  test(`comments: a preamble loses its notes, and the statement looks the same: ${preamble}`, () => {
    const [text, cleaned] = [preamble, expected].map(
      (each) =>
        tex`\PassOptionsToClass{a}{b}\documentclass[a4paper]{article}${each}\begin{document}\odd{b} \most.\end{document}`,
    );
    for (const each of [text, cleaned]) assert.deepEqual(withoutComments([{ type: "tex", text: each }]), [cleaned]);
    assert.deepEqual(statement({ "statement/problem.tex": cleaned }), statement({ "statement/problem.tex": text }));
  });

const BESIDE = ["a.pdf", "a.svg", "b c.png", "d.tex", "e.py", "f.eps", "g(1).dat", "img/h.png"];

for (const [type, text, expected] of [
  ["tex", "See d.tex. \\newcommand{\\unused}{\\input{d}}", []],
  ["tex", "\\newcommand{\\fig}[1]{\\includegraphics{#1.png}}\\fig{b c}", ["b c.png"]],
  ["tex", "\\includegraphics{a.pdf} \\includegraphics{f.eps}", ["a.pdf", "a.svg", "f.eps"]],
  ["tex", "\\begin{tikzpicture}\\node{\\includegraphics{b c}};\\input{d}\\end{tikzpicture}", ["b c.png", "d.tex"]],
  ["tex", "\\inputminted{python}{e.py}", ["e.py"]],
  ["tex", "\\lstinputlisting{sum/statement/e.py}", ["e.py"]],
  ["tex", "\\graphicspath{{img/}}\\includegraphics{h}", ["img/h.png"]],
  ["tex", "\\includegraphics{B C} \\includegraphics{f} \\includegraphics{D.tex}", ["b c.png", "f.eps"]],
  ["tex", "$\\includegraphics{b c}$", ["b c.png"]],
  ["tex", "\\begin{tikzpicture}\\addplot table [x=n] {g(1).dat};\\end{tikzpicture}", ["g(1).dat"]],
  ["md", "[data](g(1).dat) [tool]\n\n[tool]: e.py\n[unused]: a.pdf", ["e.py", "g(1).dat"]],
  ["md", "![](b%20c.png) [tool](e.py)", ["b c.png", "e.py"]],
  ["html", '<a href="e.py#top">tool</a> <a href="https://a.test/d.tex">d</a>', ["e.py"]],
] as const)
  test(`files that a statement uses: ${text}`, () => {
    const own = `statement/problem.${type}`;
    const files = BESIDE.map((name) => ({ path: `statement/${name}`, bytes: new Uint8Array() }));
    const used = filesUsedBy(statementFiles([own]), [...files, { path: own, bytes: Buffer.from(text) }]);
    assert.deepEqual(
      BESIDE.filter((name) => used.has(`statement/${name}`)),
      expected,
    );
  });
