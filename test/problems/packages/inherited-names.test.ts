/**
 * Every object has a `constructor` and a `toString`: a table that is asked for a word that people wrote must not find
 * them.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { languageOfFile } from "../../../protocol/model/index.ts";
import { expectationOfFolder } from "../../../problems/packages/expectations.ts";
import { statement } from "../statements/render.ts";

const shown = (name: string): string =>
  JSON.stringify(statement({ "statement/problem.en.tex": `a \\${name}{b} c` })).replaceAll(name, "");

test("a file extension named constructor: no language", () => {
  assert.equal(languageOfFile("main.constructor"), undefined);
});

test("a folder of submissions named constructor: no expectation", () => {
  assert.equal(expectationOfFolder("constructor"), undefined);
});

test("a LaTeX command named toString: as any unknown one", () => {
  assert.equal(shown("toString"), shown("toStrong"));
});
