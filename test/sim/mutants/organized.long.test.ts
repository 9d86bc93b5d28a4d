import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { CASES, failureOf } from "./organized-cases.ts";

const HUNT = path.join(import.meta.dirname, "organized-cases.ts");

for (const [mutant, [checker]] of Object.entries(CASES)) {
  test(`simulator: organized contests: ${String(checker)} alone catches ${mutant}`, (t) => {
    const found = execFileSync(process.execPath, [HUNT, mutant], { encoding: "utf8" });
    assert.notEqual(found, "", "no world catches it");
    t.diagnostic(found.trim());
    assert.equal(failureOf(mutant, JSON.parse(found).world), undefined, "it fails without the mutant too");
  });
}
