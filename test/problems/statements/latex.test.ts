import assert from "node:assert/strict";
import { test } from "node:test";
import { latex, statement } from "./render.ts";

const CASES: readonly (readonly [string, string, string])[] = [
  ["paragraphs and comments", "One % not this\n  two.\n\nThree.", "<p>One two.</p><p>Three.</p>"],
  ["sections", "\\section*{Input}\nA line.", "<h2>Input</h2><p>A line.</p>"],
  [
    "fonts",
    "\\textbf{a} {\\it b} \\texttt{--c} \\sout{d}",
    "<p><strong>a</strong> <em>b</em> <code>--c</code> <s>d</s></p>",
  ],
  ["a font over two paragraphs", "{\\bf a\n\nb} c", "<p><strong>a</strong></p><p><strong>b</strong> c</p>"],
  ["quotes and dashes", "``a'' `b' <<c>> 1--2---3 a~b\\ldots", "<p>“a” ‘b’ «c» 1–2—3 a\u00a0b…</p>"],
  ["accents", "Erd\\H{o}s, \\'Ev\\`a, na\\\"{\\i}ve, \\aa", "<p>Erdős, Évà, naïve, å</p>"],
  [
    "lists",
    "\\begin{itemize}\\item a\\item[(x)] b\\end{itemize}",
    '<ul><li>a</li><li class="labelled"><span class="label">(x)</span> b</li></ul>',
  ],
  ["numbered lists", "\\begin{enumerate}[label=(\\alph*)]\n\\item a\n\\end{enumerate}", '<ol type="a"><li>a</li></ol>'],
  ["verbatim", "\\begin{verbatim}\n a $b \\c\n  % d\n\\end{verbatim}", "<pre> a $b \\c\n  % d</pre>"],
  ["verb", "\\verb|\\a{| \\verb+$+", "<p><code>\\a{</code> <code>$</code></p>"],
  [
    "links",
    "\\href{https://example.org/a\\_b}{here}",
    '<p><a href="https://example.org/a_b" target="_blank" rel="noopener noreferrer">here</a></p>',
  ],
  [
    "footnotes",
    "A\\footnote{Note.}.",
    '<p>A<sup class="note">1</sup>.</p><section class="notes"><ol><li>Note.</li></ol></section>',
  ],
  ["macros without arguments", "\\def\\n{ten}\\newcommand{\\m}{\\n\\ \\n}\\m!", "<p>ten ten!</p>"],
  [
    "macros with arguments",
    "\\newcommand{\\p}[2][x]{#1-#2}\\p{a} \\p[b]{c}\\def\\q#1#2{#2#1}\\q ab",
    "<p>x-a b-cba</p>",
  ],
  [
    "macros in formulas",
    "\\def\\N{n}\\newcommand{\\s}[1]{x_{#1}}$\\s\\N$",
    "<p><math><msub><mi>x</mi><mi>n</mi></msub></math></p>",
  ],
  [
    "a macro before a letter in a formula",
    "\\def\\a{\\pi}$\\a x$",
    "<p><math><mrow><mi>π</mi><mi>x</mi></mrow></math></p>",
  ],
  [
    "text and brackets in formulas",
    "$\\mbox{if }x\\textless y$",
    "<p><math><mrow><mtext>if\u00a0</mtext><mi>x</mi><mo>&lt;</mo><mi>y</mi></mrow></math></p>",
  ],
  ["conditions of plasTeX", "\\ifplastex web \\else paper \\fi end", "<p>web  end</p>"],
  [
    "environments of the format",
    "\\begin{Input}a\\end{Input}\\begin{Interaction}b\\end{Interaction}",
    "<h2>Input</h2><p>a</p><h2>Interaction</h2><p>b</p>",
  ],
  ["sections of olymp.sty", "\\InputFile a\\OutputFile b", "<h2>Input</h2><p>a</p><h2>Output</h2><p>b</p>"],
]; // prettier-ignore

for (const [name, source, expected] of CASES)
  test(`latex: ${name}`, () => {
    assert.equal(latex(source), expected);
  });

test("latex: a table with rules, spans over columns and rows", () => {
  const html = latex(
    "\\begin{tabular}{|l|r|p{3cm}}\\hline \\multicolumn{2}{c}{ab} & c \\\\ \\hline \\multirow{2}{*}{d} & e & f\\\\ \\cline{2-2} & g & h \\\\\\hline\\end{tabular}",
  );
  assert.equal(
    html,
    '<div class="tabular"><table><tbody>' +
      '<tr><td class="center rule-top" colspan="2">ab</td><td class="rule-top">c</td></tr>' +
      '<tr><td class="rule-left rule-right rule-top" rowspan="2">d</td><td class="right rule-right rule-top">e</td><td class="rule-top">f</td></tr>' +
      '<tr><td class="right rule-right rule-top rule-bottom">g</td><td class="rule-bottom">h</td></tr>' +
      "</tbody></table></div>",
  );
});

test("latex: figures: images of the package, with widths, captions and numbers where the text refers to them", () => {
  const source =
    "See~\\ref{f}.\\begin{figure}\\centering\\includegraphics[width=0.52\\textwidth]{map}\\caption{A map}\\label{f}\\end{figure}" +
    "\\illustration{.3}{photo 1.jpg}{By me}\\def \\htmlPixelsInCm {45}\\includegraphics[width=2cm]{map.png}";
  const html = latex(source, { "statement/map.png": "", "statement/photo 1.jpg": "" });
  assert.match(html, /^<p>See\u00a01\.<\/p><figure>/);
  assert.match(html, /<img src="\/files\/demo\/statement\/map.png" alt="" class="wide-50">/);
  assert.match(html, /<figcaption>Figure 1: A map<\/figcaption>/);
  assert.match(
    html,
    /<figure class="illustration wide-30"><img src="\/files\/demo\/statement\/photo%201.jpg" alt="By me"><figcaption>By me/,
  );
  assert.match(html, /<img src="\/files\/demo\/statement\/map.png" alt="" width="90">/);
});

function title(text: string, yaml = ""): string {
  return statement({ "problem.yaml": yaml, "statement/problem.en.tex": text }).title;
}

test("latex: titles: problem.yaml, then the comment, then \\problemname without its markup", () => {
  assert.equal(title("\\problemname{A \\emph{big} $k \\leq n$}"), "A big k ≤n");
  assert.equal(title("\\problemname{$x$}\n%% plainproblemname: The x"), "The x");
  assert.equal(title("\\problemname{$x$}", "name: {en: Both}"), "Both");
  assert.equal(title("no title"), "Demo");
});

test("latex: formulas that MathJax reads and Temml does not", () => {
  const html = latex(
    "$f = \\cases{1 & x \\cr 2 & y}$ $a \\buildrel n \\over = b$ $\\root 3 \\of x$ $$x \\eqno(7)$$ \\SI{3}{\\cm}",
  );
  assert.equal(html.match(/<mtr/g)?.length, 3, "two cases, and a numbered line");
  assert.match(html, /<mroot>/);
});

test("latex: what is not known is named, and its text stays", () => {
  const { html, warnings } = statement({
    "statement/problem.en.tex": "\\wobble{a} \\begin{cloud}b\\end{cloud} $\\nope$",
  });
  assert.match(html, /<p>a b <code class="tex">\\nope<\/code><\/p>/);
  assert.equal(warnings.length, 3);
  assert.match(warnings.join("\n"), /\\wobble[\s\S]*cloud[\s\S]*\\nope/);
});
