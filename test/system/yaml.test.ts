/** Limits that apply before YAML is parsed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { namesOf } from "../../problems/statements/names.ts";
import { readStudy } from "../../sim/laboratory/scenario/reader.ts";
import { entryIn } from "../../src/setup/yaml-edit.ts";
import { parseYamlText, yamlExcess } from "../../system/yaml/index.ts";

const indented = (depth) => Array.from({ length: depth }, (_, level) => `${" ".repeat(level)}a:`).join("\n");

test("YAML: every kind of nesting is refused before it is parsed, but not brackets in a text", () => {
  for (const text of [...["[", "{a: ", "- ", "? "].map((level) => level.repeat(200_000)), indented(200)])
    assert.match(parseYamlText(text).errors[0].message, /nested too deeply/, text.slice(0, 8));
  for (const text of [indented(50), `a: "${"[".repeat(500)}"`, `# ${"[".repeat(500)}`, "- []\n".repeat(500)])
    assert.equal(yamlExcess(text), undefined, text.slice(0, 8));
});

test("YAML: the readers that call the library themselves have the same limit", () => {
  const text = `name: Sum\nb: ${"[".repeat(200)}${"]".repeat(200)}`;
  assert.deepEqual(namesOf([{ path: "problem.yaml", bytes: Buffer.from(text) }]), new Map());
  assert.equal(entryIn(text, ["name"]), undefined);
});

test("YAML: a study has one budget for its values, and an unknown word is not echoed in full", () => {
  assert.match(readStudy(`a: [${"1,".repeat(400_000)}]`).problems[0].message, /too many keys and values/);
  assert.ok(readStudy(`measures: ${"x".repeat(5000)}`).problems[0].message.length < 200);
});
