import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { EXEMPTIONS, failureIn } from "./exemptions.ts";

const HUNT = path.join(import.meta.dirname, "exemptions.ts");

for (const mutant of new Set(Object.values(EXEMPTIONS).map(([name]) => String(name)))) {
  test(`judge of results: despite its exemptions, it catches ${mutant}`, (t) => {
    const output = execFileSync(process.execPath, [HUNT, mutant], { encoding: "utf8" });
    for (const { exemption, invariant, what } of output.trim().split("\n").map(JSON.parse)) {
      t.diagnostic(what);
      assert.match(invariant ?? "nothing", /^(21-results|11-final-tests)/, exemption);
      assert.equal(failureIn(EXEMPTIONS[exemption][1]), undefined, "it fails without the mutant too");
    }
  });
}
