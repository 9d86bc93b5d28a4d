import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { ALL_CASES, failureIn } from "./exemptions.ts";

const HUNT = path.join(import.meta.dirname, "exemptions.ts");

for (const mutant of new Set(Object.values(ALL_CASES).map(([name]) => String(name)))) {
  test(`checkers: despite their exemptions, they catch ${mutant}`, (t) => {
    const output = execFileSync(process.execPath, [HUNT, mutant], { encoding: "utf8" });
    for (const { name, seed, what } of output.trim().split("\n").map(JSON.parse)) {
      assert.ok(what !== undefined, `nothing catches it beside ${name}`);
      t.diagnostic(`${name}, world ${seed}: ${what}`);
      assert.equal(failureIn(name, seed), undefined, "it fails without the mutant too");
    }
  });
}
