import assert from "node:assert/strict";
import { test } from "node:test";
import { withMacros } from "../../../problems/statements/index.ts";
import { latex, statement } from "./render.ts";

const tex = String.raw;
/** One unit is 16 pixels. */
const picture = (body) => tex`\begin{tikzpicture}[x=10pt, y=10pt]${body}\end{tikzpicture}`;
const NODES = tex`\tikzset{v/.style={circle, minimum size=20pt}} \node[v] (a) {}; \node (b)[v] at (5,0) {};`;

for (const [body, outlines] of [
  [tex`\draw (0,0) -- (1+2*2,0) -- (90:1) -- cycle;`, "M0 0L80 0L0 -16Z"],
  [tex`\draw (1,0) -- +(1,0) -- ++(0,1) -- ++(0,1);`, "M16 0L32 0L16 -16L16 -32"],
  [
    tex`\begin{scope}[scale=2, xshift=10pt] \draw (0,0) -- (1,0); \end{scope} \draw (0,0) -- (1,0);`,
    "M32 0L64 0|M0 0L16 0",
  ],
  [tex`\def\n{5} \foreach \i in {1,3,...,\n} \draw (0,0) -- (\i,0);`, "M0 0L16 0|M0 0L48 0|M0 0L80 0"],
  [tex`\foreach \x/\y in {1/2} \foreach \z in {3} { \fill (\x,\y) rectangle (\z,0); }`, "M16 -32L16 0L48 0L48 -32Z"],
  [tex`\draw[step=1] (0.5,0) grid (1,1);`, "M16 0L16 -16M8 0L16 0M8 -16L16 -16"],
  [tex`${NODES} \path (a) edge (b) edge (0,3); \draw (a.north) -- (b.center);`, "M16 0L64 0|M0 -16L0 -48|M0 -16L80 0"],
  [
    tex`\def\n{1} \begin{scope} \def\n{2} \end{scope} \foreach \i in {1} {\def\n{3}} \draw (0,0) -- (\n,0);`,
    "M0 0L16 0",
  ],
  [tex`\draw[<-, line width=2pt] (0,0) -- (5,0);`, "M0 0L80 0|M0 0L16 -6.4L16 6.4Z"],
])
  test(`tikz: ${body}`, () => {
    assert.equal(Array.from(latex(picture(body)).matchAll(/ d="(.*?)"/g), ([, d]) => d).join("|"), outlines);
  });

test("tikz: a label is text with formulas, and the contest's styles apply", () => {
  const source = picture(tex`\node {<b> $x$};`);
  const html = latex(withMacros(source, "tex", [tex`\tikzstyle{every node}=[fill=red!20]`]));
  assert.match(html, /fill="rgb\(255,204,204\)".*&lt;b&gt; <math/);
});

test("tikz: a figure's styles and a drawing's macros end with them", () => {
  const figure = tex`\begin{center}\tikzset{every node/.style={fill}}\end{center}`;
  const html = latex(tex`\def\n{100}${figure}${picture(tex`\def\n{5}\node {\n};`)} At most \n`);
  assert.match(html, />5<.*At most 100/);
  assert.doesNotMatch(html, /<path/);
});

test("tikz: a redefined standard colour is reported, and a new one does no harm", () => {
  const dot = picture(tex`\fill[red] (0,0) circle (1);`);
  const after = (name) => statement({ "statement/problem.tex": tex`\definecolor{${name}}{rgb}{0,0,1}${dot}` });
  assert.match(JSON.stringify(after("red").warnings), /a redefined red/);
  assert.match(after("sky").html, /<svg/);
});

for (const [body, cause] of [
  [tex`\draw[->] (0,0) -- (1,0) -- (1,0);`, "an arrow without a direction"],
  [tex`\draw (0,0) arc (0:90:1);`, "arc"],
  [tex`\foreach \i in {1,2} { \xdef\last{\i} }`, tex`\xdef`],
  [tex`\foreach \i in {a1,a...,a3} \node {\i};`, "a1,a...,a3"],
  [tex`\draw (0,0) -- (1,0) edge (5,5) -- (1,1) -- cycle;`, "an edge directly after a line"],
  [tex`\draw[rotate=30] (0,0) -- (1,0);`, "rotate=30"],
  [tex`\draw (0,0) -- (nowhere);`, "nowhere"],
  [tex`\fill[fill=url(x)] (0,0) circle (1);`, "url(x)"],
  [tex`\tikzset{every edge/.style={red}}`, "every edge/.style"],
  [tex`\node {$a};`, "$a"],
  [tex`\tikzset{a/.style={a,a}} \draw[a];`, "a"],
  [tex`\draw[step=0.00001] (0,0) grid (9,9);`, "so many shapes"],
  [tex`\foreach \i in {1,...,999} \foreach \j in {1,...,999} {${";".repeat(30)}}`, "so many shapes"],
])
  test(`tikz: nothing is drawn of a picture with ${body}`, () => {
    const { html, warnings } = statement({
      "statement/problem.tex": `${picture(`\\draw (0,0) -- (1,1);${body}`)} End`,
    });
    assert.match(html, /^<p><span class="missing-image">.* End/);
    assert.ok(warnings.join().includes(`"${cause}"`), warnings.join());
  });
