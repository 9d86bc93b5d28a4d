import assert from "node:assert/strict";
import { test } from "node:test";
import { differencesIn } from "../../../../sandbox/wasm/javascript/differences.ts";

const warningsFor = (text, lineMaps) => differencesIn([{ name: "a.ts", bytes: Buffer.from(text) }], lineMaps);

for (const [source, named] of [
  ["require('lodash')", '"lodash"'],
  ['import { gzip } from "node:zlib"', '"zlib"'],
  ["new WebAssembly.Module(bytes)", "WebAssembly"],
  ["new Intl.Segmenter()", "Intl.Segmenter"],
  ["n.toLocaleString('de-DE')", '"de-DE"'],
  ["a.localeCompare(b[0], 'sv')", '"sv"'],
  ["Math.asinh(x)", "Math.asinh"],
  ["console.log(e.message)", "message"],
]) {
  test(`javascript: differences: ${source} gets one warning with its line`, () => {
    assert.match(warningsFor(`\n${source}\n${source}`), new RegExp(`^a.ts:2: warning: .*${named}.* \\[differs\\]\n$`));
  });
}

test("javascript: differences: ordinary code and comments get no warning", () => {
  const source = `require("node:fs"); require("./lib"); n.toLocaleString("en-US"); new Intl.Collator("en"); Math.sin(1);
    // require("lodash")`;
  assert.equal(warningsFor(source), "");
});

test("typescript: differences: a warning names the line before the transformation", () => {
  assert.match(warningsFor("Math.tanh(1)", new Map([["a.ts", [7]]])), /^a.ts:7:/);
});
