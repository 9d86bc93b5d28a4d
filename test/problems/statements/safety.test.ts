/** Statements are untrusted: they must not run code in a contestant's page, hang the node or fill its memory. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { render, statement } from "./render.ts";

const ALLOWED_TAGS =
  /^(?:p|a|b|i|kbd|em|strong|code|pre|span|div|sup|sub|s|u|br|hr|img|figure|figcaption|section|ol|ul|li|dl|dt|dd|table|thead|tbody|tr|td|th|h[2-6]|blockquote|math|m[a-z]+)$/;

/** Every tag and attribute that a browser would see. */
function assertHarmless(html: string): void {
  for (const [, name = "", attributes = ""] of html.matchAll(/<\/?([^\s>/]+)([^>]*)>/g)) {
    assert.match(name, ALLOWED_TAGS, html);
    for (const [, attribute = "", value = ""] of attributes.matchAll(/([^\s=]+)="([^"]*)"/g)) {
      assert.doesNotMatch(attribute, /^(?:on|style$|id$|name$)/i, html);
      if (attribute === "href") assert.match(value, /^(?:https?:\/\/|\/files\/demo\/)/, html);
      if (attribute === "src" || attribute === "data-pdf") assert.match(value, /^\/files\/demo\//, html);
    }
  }
}

const ATTACKS = [
  '<script>alert("x")</script>',
  `<a href="#" onclick="alert('x')">Click me</a>`,
  "<svg onload=alert('x')></svg>",
  "<iframe src=\"javascript:alert('x')\"></iframe>",
  "<math><mtext><script>alert('x')</script></mtext></math>",
  "<div style=\"background:url(javascript:alert('x'))\">",
  '<img src="https:example.org/logo.png"><img src=x onerror=alert(1)>',
  "[click](javascript:alert(1)) [b](<JaVaScRiPt:alert(1)>) [c](data:text/html,x) [d](//example.org)",
  "![a](http:example.org/400) ![b](https://example.org/400) ![c](//example.org/x) ![d](/etc/passwd) ![e](../../../x.png)",
  '\\href{javascript:alert(1)}{a} \\url{data:text/html,b} \\href{https://example.org/"onclick=alert(1)}{c}',
  '\\includegraphics{https://example.org/a.png} \\includegraphics{//example.org/a.png} \\illustration{1"onload=x}{x.png}{<b>}',
  "$\\href{javascript:alert(1)}{x}$ $\\class{a}{x}$ $\\style{position:fixed}{x}$ $\\includegraphics{https://example.org/x}$",
  "$\\text{<script>alert(1)</script>}$ $\\color{red;position:fixed}x$ $<img src=x onerror=alert(1)>$ $\\id{page}{x}$",
  "\\begin{tabular}{l}<td onclick=x>\\end{tabular} \\begin{verbatim}</pre><script>x</script>\\end{verbatim}",
  '<dikast-node n="0">x</dikast-node><math><mi><style><img src=x onerror=alert(1)></style></mi></math>',
  '<img src="data:image/svg+xml;base64,AAAA"><a href=" java&#x09;script:alert(1)">x</a><td colspan="1 onclick=x">',
  "<noscript><p title='</noscript><img src=x onerror=alert(1)>'><form action=//example.org><base href=//example.org>",
  "[^1]\n\n[^1]: <script>x</script>",
  '```html" onclick=x\n</pre><script>\n```',
]; // prettier-ignore

test("statements: scripts, foreign images and other addresses: harmless in every format", () => {
  for (const attack of ATTACKS)
    for (const type of ["tex", "md", "html"])
      assertHarmless(statement({ [`statement/problem.en.${type}`]: attack, "statement/x.png": "" }).html);
});

test("samples and titles are passed on unchanged, as plain text", () => {
  const script = '<script>\n   alert("Hello world!");\n</script>\n';
  const { samples, statements } = render({
    "problem.yaml": "name: '<script>x</script>'",
    "statement/problem.en.md": "text",
    "data/sample/1.in": script,
    "data/sample/1.ans": "x",
  });
  assert.deepEqual(samples, [{ type: "run", name: "1", input: script, answer: "x", cut: false }]);
  assert.equal(statements[0]?.title, "<script>x</script>");
});

const BOMBS: readonly (readonly [string, string])[] = [
  ["a macro that calls itself", "\\def\\a{\\a}\\a"],
  ["macros that call each other", "\\newcommand{\\a}{\\b\\b}\\newcommand{\\b}{\\a\\a}\\a"],
  ["the same in a formula", "\\newcommand{\\a}{\\b\\b}\\newcommand{\\b}{\\a\\a}$\\a$"],
  [
    "text that doubles",
    `\\def\\a{lolol}${"bcdefghijklmnopqrstuvwxyz"
      .split("")
      .map((name, index) => `\\def\\${name}{${`\\${"abcdefghijklmnopqrstuvwxyz"[index]}`.repeat(9)}}`)
      .join("")}\\z`,
  ],
  ["an argument that doubles", "\\def\\a#1{\\a{#1#1}}\\a{x}"],
  ["an argument repeated very often", `\\def\\a#1{${"#1".repeat(100_000)}}\\a{${"x".repeat(100_000)}}`],
  ["groups without end", "{".repeat(200_000)],
  ["environments without end", "\\begin{itemize}\\item ".repeat(20_000)],
  ["formulas nested without end", `$${"\\sqrt{".repeat(5_000)}x${"}".repeat(5_000)}$`],
  ["a file that includes itself", "\\input{problem.en}"],
  ["fonts without end", "\\bf\\it".repeat(50_000)],
  ["tables inside tables", "\\begin{tabular}{l}".repeat(20_000)],
  ["columns without number", `\\begin{tabular}{${"*{9}{".repeat(50)}l${"}".repeat(50)}}x\\end{tabular}`],
]; // prettier-ignore

for (const [name, source] of BOMBS)
  test(`statements: a budget: ${name}: ends soon, with a warning`, () => {
    const before = process.cpuUsage();
    const { html, warnings } = statement({ "statement/problem.en.tex": `Before. ${source}` });
    const { user, system } = process.cpuUsage(before);
    assert.ok(user + system < 5_000_000, `${(user + system) / 1e6} s of processor time`);
    assert.match(html, /Before\./);
    assert.ok(html.length < 10_000_000);
    if (name !== "columns without number") assert.notEqual(warnings.length, 0);
  });

test("statements: Markdown nested without end: ends soon", () => {
  for (const source of [
    "> ".repeat(50_000),
    "[".repeat(50_000),
    "*a ".repeat(50_000),
    "$".repeat(50_001),
    "- ".repeat(20_000),
  ]) {
    const before = process.cpuUsage();
    const { html } = statement({ "statement/problem.en.md": source });
    const { user, system } = process.cpuUsage(before);
    assert.ok(user + system < 5_000_000, `${source.slice(0, 4)}: ${(user + system) / 1e6} s of processor time`);
    assertHarmless(html);
  }
});
