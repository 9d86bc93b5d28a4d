/** Statements in the terminal. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { foldLine, widthOf } from "../../../bin/support/text-width.ts";
import { latex, statement } from "../../problems/statements/render.ts";
import { fc } from "../../support/properties.ts";
import { faultsOf, textOf } from "./compare.ts";

const { raw } = String;
const shown = (type, source, columns) =>
  textOf(
    statement({ [`statement/problem.en.${type}`]: source, "statement/a b.png": "", "statement/n.tex": "42" }).html,
    columns,
  );

const CASES = [
  ["tex", raw`\newcommand{\most}{7531}$n\le\most$\iffalse no\fi, \input{n}`, "n ≤ 7531, 42"],
  ["tex", raw`\verb|---| \verb|%  ~| go`, "`---` `%  ~` go"],
  ["tex", raw`$2^{2k}$, $2^{2}k$, $\frac{1}{2n}$, $\frac{1}{2}n$`, "2^(2k), 2^2 k, 1/(2n), (1/2)n"],
  ["tex", raw`$-10^9 \le a_{i,j}, \mathbf{N} \le {2 \cdot 10}^{18}$`, "-10^9 ≤ a_(i,j), N ≤ 2 · 10^18"],
  ["tex", raw`$\sum_{i=1}^n \binom{n}{i} \bmod \sqrt[3]{x'}$`, "∑_(i=1)^n binom(n, i) mod root(3, x′)"],
  ["tex", raw`$f=\begin{cases}1,&x>0\\2&\text{else}\end{cases}$`, "f = {1, x > 0; 2, else}"],
  ["tex", raw`\begin{align}a&=b\\c&=d\end{align}`, "    a = b    (1)\n    c = d    (2)"],
  ["tex", raw`\includegraphics{a b}`, "[figure: see statement/a b.png]"],
  ["tex", raw`\illustration{0.3}{a b}{A map}`, "[figure: see statement/a b.png]\n\nA map"],
  ["tex", raw`\begin{enumerate}[a)]\item x\item y\end{enumerate}`, "a. x\nb. y"],
  ["tex", raw`\begin{tabular}{ll}\multirow{2}{*}{one}&a\\&b\end{tabular}`, "one | a\n↑   | b"],
  [
    "md",
    "`$x$`, $5 and $6, ~~10~~\n```\n  a  b\n\n\n$c$\n```",
    "`$x$`, $5 and $6, [struck out: 10]\n\n  a  b\n\n\n$c$",
  ],
  ["tex", raw`\hypertarget{cost}{Cost} $|-1| - 2$`, "Cost |-1| - 2"],
  ["tex", raw`$2^k/2$, $2^{0.5}$, $\nicefrac{a+b}{2}n$`, "2^k / 2, 2^(0.5), ((a+b)/2)n"],
  ["tex", raw`2$\frac12$ or $\frac12$, $2^k$-1, the $2^k$-th`, "2 1/2 or 1/2, 2^k - 1, the 2^k-th"],
  ["html", "2<sup>k</sup>-1, 2<sup>k</sup>/2", "2^k - 1, 2^k / 2"],
  ["html", "2<sup>k-1</sup> 2<sup>2</sup>k &#27;[2J", "2^(k-1) 2^2 k �[2J"],
  ["html", "<code>Case #$$$x_1$$$: $y$</code> for $$$x$$$", "`Case #x_1: $y$` for x"],
  ["html", "<pre>$$$x$$$</pre>", "$$$x$$$"],
];

for (const [type, source, expected] of CASES)
  test(`statement text: ${JSON.stringify(source)}`, () => assert.equal(shown(type, source), expected));

test("statement text: no width breaks a number, and every line fits", () => {
  const sources = [
    raw`It is known that $1 \le a, b, c, d, e, f, g, h \le 100\,000$`,
    "There are at most 100 000 or so",
    "输入的第一行包含一个不超过$100\\,000$的整数",
  ];
  for (const html of sources.map((source) => latex(source)))
    for (let columns = 10; columns < 60; columns += 1) {
      const text = textOf(html, columns);
      assert.ok(text.includes("100 000") && text.split("\n").every((line) => widthOf(line) <= columns), text);
    }
  assert.deepEqual(foldLine("1234  5678 9", 8), ["1234  ", "↪5678 9"]);
});

test("statement text: the comparison with the page notices raw TeX", () => {
  assert.deepEqual(faultsOf(raw`<p>at most \maxn</p>`, 80), [raw`raw TeX: \maxn`]);
});

/** Two different ones never look alike in the page: there are no idle braces, and no parentheses that only group. */
const SYMBOLS = ["2", "k"];
const WITH_ONE_PART = [
  (a) => `2^{${a}}`,
  (a) => `k_{${a}}`,
  (a) => raw`\sqrt{${a}}`,
  (a) => raw`\overline{${a}}`,
  (a) => `[${a}]^{2}`,
];
const WITH_TWO_PARTS = [
  (a, b) => a + b,
  (a, b) => `${a}-${b}`,
  (a, b) => `${a},${b}`,
  (a, b) => raw`${a}\cdot ${b}`,
  (a, b) => raw`\frac{${a}}{${b}}`,
  (a, b) => raw`\binom{${a}}{${b}}`,
  (a, b) => raw`\sqrt[{${a}}]{${b}}`,
  (a, b) => `k_{${a}}^{${b}}`,
];

function assertAllDiffer(formulas) {
  const sources = new Map();
  for (const tex of new Set<string>(formulas)) {
    const text = textOf(latex(`$${tex}$`), Infinity);
    assert.equal(sources.get(text), undefined, `${tex} prints as ${text} too`);
    sources.set(text, tex);
  }
}

/** Formulas can only be confused if they have the same symbols in the same order, so it makes every grouping. */
function groupings(symbols, joins, wrap) {
  const bare =
    symbols.length === 1
      ? symbols
      : joins.flatMap((join, at) => {
          const rights = groupings(symbols.slice(at + 1), joins.slice(at + 1), wrap);
          return groupings(symbols.slice(0, at + 1), joins.slice(0, at), wrap).flatMap((left) =>
            rights.map((right) => join(left, right)),
          );
        });
  return [...bare, ...bare.map(wrap)];
}

test("statement text: formulas with different structure never print alike", () => {
  const [symbol, wrap, join] = [SYMBOLS, WITH_ONE_PART, WITH_TWO_PARTS].map((all) => fc.constantFrom(...all));
  const property = fc.property(fc.tuple(symbol, symbol, symbol), fc.tuple(join, join), wrap, (...parts) =>
    assertAllDiffer(groupings(...parts)),
  );
  fc.assert(property, { numRuns: 40 });
  const small = [...SYMBOLS, ...[...WITH_ONE_PART, ...WITH_TWO_PARTS].map((each) => each("2", "2"))];
  assertAllDiffer(WITH_TWO_PARTS.flatMap((each) => small.flatMap((a) => [each(a, "2"), each("2", a)])));
});

test("statement: a row of numbers that is longer than a line is broken between two of them", () => {
  const numbers = Array.from({ length: 9 }, (_, index) => `${1234567 + index}`);
  assert.deepEqual(shown("html", `<code>${numbers.join(" ")}</code>`, 30).match(/\d+/g), numbers);
});
