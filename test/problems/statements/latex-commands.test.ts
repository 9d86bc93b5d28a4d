/** The rarer commands and environments of LaTeX. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { latex, statement } from "./render.ts";

const tex = String.raw;

test("latex: layout and conditions: only the text is left", () => {
  for (const source of [
    ..."textrm textnormal textup textmd text mbox hbox".split(" ").map((name) => `\\${name}{a}`),
    tex`{\rm\normalsize a}`,
    tex`\makebox[2cm][l]{a}`,
    tex`\scalebox{2}[3]{\resizebox*{1cm}{!}{a}}`,
    tex`\raisebox{1pt}[2pt][3pt]{\rotatebox[origin=c]{90}{a}}`,
    tex`\parbox[t]{3cm}{a}`,
    tex`\looseness=-1 \rule[1pt]{2cm}{3pt}\hspace*{1cm}a`,
    tex`\newcolumntype{C}[1]{p{#1}}a`,
    tex`\newif\ifdraft\iftrue a\else b\fi`,
    tex`\iffalse b\ifpdf c\else d\fi\else a\fi`,
    tex`\begin{comment}b\end{comment}\begin{samepage}a\end{samepage}`,
    tex`\begin{multicols}{2}a\end{multicols}`,
  ])
    assert.equal(latex(source), "<p>a</p>", source);
});

for (const [source, expected] of [
  [tex`\enquote{a}\par b\newline c`, /^<p>“a”<\/p><p>b<br>c<\/p>$/],
  [tex`{\color{Red!50}a}\textcolor[rgb]{0,0,1}{b}`, /"colour-red">a<.*"coloured">b</],
  [tex`\colorbox{red}{a}`, /"framed">a</],
  [tex`\centerline{a}\hrule`, /"centered">a<\/div><hr>/],
  [tex`\epigraph{a}{b}`, /"epigraph"><p>a<\/p><p class="source">b</],
  [tex`\lstinline[language=C]|a<b| \lstinline{c_d}`, /<code>a&lt;b<\/code> <code>c_d</],
  [tex`\lstinputlisting[language=C]{code.txt}`, /<pre>x &lt; y<\/pre>/],
  [tex`\Examples\begin{example}\exmp{1 2}{3}\end{example}`, /Input.*<pre>1 2<.*Output.*<pre>3</],
  [tex`\begin{description}\item[a] b\end{description}`, /<dt>a<\/dt><dd>b<\/dd>/],
  [tex`\begin{enumerate}\addtocounter{enumi}{2}\item a\end{enumerate}`, /(start|value)="3"/],
  [tex`\subfloat[a]{b}`, />b<figcaption>a</],
  [tex`\begin{minipage}[t]{0.5\textwidth}a\end{minipage}`, /wide-50">(<p>)?a</],
  [tex`\begin{wrapfigure}{r}{0.3\textwidth}a\end{wrapfigure}`, /wide-30[^>]*>(<p>)?a</],
])
  test(`latex: ${source}`, () => assert.match(latex(source, { "statement/code.txt": "x < y\n" }), expected));

test("latex: the title comes from olymp.sty's header or from \\problemtitle", () => {
  for (const source of [tex`\begin{problem}{Sum}{stdin}{stdout}{1 s}a\end{problem}`, tex`\problemtitle{Sum}a`]) {
    const { title, html } = statement({ "statement/problem.en.tex": source });
    assert.deepEqual([title, html], ["Sum", "<p>a</p>"]);
  }
});

test("latex: an empty TikZ drawing is left out with a warning", () => {
  const { html, warnings } = statement({ "statement/problem.en.tex": tex`\begin{tikzpicture}\draw;\end{tikzpicture}` });
  assert.doesNotMatch(html, /draw/);
  assert.match(warnings.join(), /TikZ/);
});

test("latex: a whole document: its preamble defines macros, and shows nothing", () => {
  const preamble = tex`\documentclass[a4paper]{article}\keywords{dp}\newcommand{\most}{20}`;
  const whole = tex`${preamble}\begin{document}\odd{\most}\end{document}`;
  const { html, warnings } = statement({ "statement/problem.en.tex": whole });
  assert.equal(html, "<p>20</p>");
  assert.deepEqual(warnings, [
    tex`the preamble is not shown, including \keywords`,
    tex`\odd is not supported; only its text is shown`,
  ]);
  const including = statement({ "statement/problem.en.tex": tex`before \input{part}`, "statement/part.tex": whole });
  assert.match(including.html, /^<p>before\W+(p\W+)*20/);
  const unopened = statement({ "statement/problem.en.tex": `${preamble} text` });
  assert.match(unopened.html, /text/);
  assert.match(unopened.warnings.join(), /is not followed by/);
});

test("latex: prose before the document is not dropped silently", () => {
  const warningsOf = (start) =>
    statement({ "statement/problem.en.tex": tex`${start}\begin{document}Add.\end{document}` }).warnings;
  assert.deepEqual(warningsOf(tex`\problemname{Sum} Intro`), [tex`the text before \begin{document} is not shown`]);
  assert.deepEqual(warningsOf(tex`\documentclass[a4paper]{article}\usepackage[T1]{fontenc}`), []);
});

for (const start of [tex`\documentclass{a}\large\bfseries\centering`, tex`\input{header}`, tex`\input{../../shared}`])
  test(`latex: a preamble stays hidden after ${start}`, () => {
    const { html, warnings } = statement({
      "statement/problem.en.tex": tex`${start}\keywords{dp}\begin{document}Add.\end{document}`,
      "statement/header.tex": tex`\documentclass{a}`,
    });
    assert.equal(html, "<p>Add.</p>");
    assert.match(warnings.join(), /not shown, including \\keywords/);
  });
