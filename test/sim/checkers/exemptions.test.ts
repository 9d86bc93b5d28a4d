import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { EXEMPTIONS, PREMISES } from "../../../sim/checkers/exemptions.ts";
import { MUTANTS } from "../../../sim/mutants/index.ts";
import { PROMISES } from "../../../sim/results/promises.ts";
import { CASES } from "../results/exemptions.ts";

const textOf = (page: string) =>
  readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8").replaceAll(/\s+/g, " ");

test("exemptions: protocol 7 has 15, and gets another one only in exchange", () => {
  assert.ok(Object.keys(EXEMPTIONS).length <= 15);
});

test("exemptions: each has a mutant and a world, which exemptions.long.test.ts runs", () => {
  for (const name of Object.keys(EXEMPTIONS)) assert.ok(name in CASES, name);
  for (const [name, [mutant]] of Object.entries(CASES)) {
    assert.ok(name in EXEMPTIONS || name in PREMISES, name);
    assert.ok(
      MUTANTS.some((each) => each.name === mutant),
      mutant,
    );
  }
});

test("premises: the manual states each one", () => {
  for (const [name, [page, quotation]] of Object.entries(PREMISES)) {
    const text = textOf(page);
    assert.ok(text.includes(quotation), `${page} no longer says "${quotation}", so ${name} would be an exemption`);
  }
});

test("promises: the judge of results quotes the manual word for word", () => {
  for (const [page, ...sentences] of Object.values(PROMISES))
    for (const sentence of sentences) assert.ok(textOf(page).includes(sentence), `${page} does not say "${sentence}"`);
});
