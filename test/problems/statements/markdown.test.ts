import assert from "node:assert/strict";
import { test } from "node:test";
import { markdown } from "./render.ts";

test("markdown: formulas, and dollars that are money", () => {
  assert.match(markdown("It costs $5 and $6."), /^<p>It costs \$5 and \$6\.<\/p>/);
  assert.match(markdown("At $n$ or \\$1."), /^<p>At <math><mi>n<\/mi><\/math> or \$1\.<\/p>/);
  assert.match(markdown("$ a_1*b*c $"), /^<p><math>.*<msub>.*<\/math><\/p>/);
  assert.match(markdown("$$\na\n\n= b\n$$\nText"), /^<p><math display="block".*<\/math><\/p>\n<p>Text<\/p>/);
});

test("markdown: the tags that authors use, without their attributes; widths of images", () => {
  const files = { "statement/map.png": "" };
  const html = markdown(
    'H<sub onclick="x">2</sub>O<br/><!-- a --><center>\n<img src="map.png" width=50% onerror=x></center>',
    files,
  );
  assert.equal(
    html,
    'H<sub>2</sub>O<br><div class="centered">\n<img src="/files/demo/statement/map.png" alt="" class="wide-50"></div>',
  );
  assert.match(markdown("![m](map.png){width=200px} x", files), /alt="m" width="200"> x/);
  assert.equal(markdown("<video src=x> 1<2"), "<p>&lt;video src=x&gt; 1&lt;2</p>\n");
});

test("markdown: tables, footnotes, code, images of the package, headings below the title", () => {
  const html = markdown(
    "# In\n\n|a|b|\n|-|-:|\n|1|2|\n\nx[^1]\n\n```py\n<a>\n```\n\n![map](map%201.png)\n\n[^1]: Note",
    {
      "statement/map 1.png": "",
    },
  );
  assert.match(html, /^<h2>In<\/h2>/);
  assert.match(html, /<div class="table-scroll"><table>[\s\S]*<td class="right">2<\/td>[\s\S]*<\/table><\/div>/);
  assert.match(html, /x<sup class="note">1<\/sup>/);
  assert.match(html, /<pre>&lt;a&gt;<\/pre>/);
  assert.match(html, /<img src="\/files\/demo\/statement\/map%201.png" alt="map">/);
  assert.match(html, /<section class="notes"><ol><li><p>Note<\/p>/);
});
