import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { thinned } from "../../support/forms.ts";
import { ALL_CASES, failureIn } from "./exemptions.ts";

const HUNT = path.join(import.meta.dirname, "exemptions.ts");

/** No other test hunts the mutants of the rules about a council's word. */
const ALWAYS = ["answers-ignored", "vouched-unmarked", "locked-out-unmarked"];
const HUNTED = thinned([...new Set(Object.values(ALL_CASES).map(([mutant]) => String(mutant)))], Infinity, (mutant) =>
  ALWAYS.includes(mutant),
);

for (const name of thinned(Object.keys(ALL_CASES), 4).filter((each) => !HUNTED.includes(ALL_CASES[each][0])))
  test(`checkers: the first world for ${name} passes`, () => assert.equal(failureIn(name, 1), undefined));

for (const mutant of HUNTED) {
  test(`checkers: despite their exemptions, they catch ${mutant}`, (t) => {
    const output = execFileSync(process.execPath, [HUNT, mutant], { encoding: "utf8" });
    for (const { name, seed, what } of output.trim().split("\n").map(JSON.parse)) {
      assert.ok(what !== undefined, `nothing catches it beside ${name}`);
      t.diagnostic(`${name}, world ${seed}: ${what}`);
      assert.equal(failureIn(name, seed), undefined, "it fails without the mutant too");
    }
  });
}
