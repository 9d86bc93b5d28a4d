/** Model-checks the log's design with Spin, and checks that the model notices when a rule is taken out. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { test } from "node:test";
import { sized, thinned } from "../support/forms.ts";

const isInstalled = spawnSync("spin", ["-V"]).status === 0 && spawnSync("gcc", ["--version"]).status === 0;
const skip = isInstalled ? false : "Spin or gcc is not installed";
/** A search that outgrows this fails as "not completed", and spares the machine. */
const MEMORY_MB_MAX = 2048;

function check(defines: readonly string[], model = "log.pml"): string {
  const cwd = mkdtempSync(path.join(tmpdir(), "dikast-spin-"));
  try {
    copyFileSync(new URL(`../../sim/spin/${model}`, import.meta.url), path.join(cwd, model));
    execFileSync("spin", [...defines.map((name) => `-D${name}`), "-a", model], { cwd });
    execFileSync("gcc", ["-DSAFETY", `-DMEMLIM=${MEMORY_MB_MAX}`, "-w", "-o", "pan", "pan.c"], { cwd });
    return spawnSync(path.join(cwd, "pan"), ["-w22"], { cwd, encoding: "utf8" }).stdout;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

const LIARS = [
  ["the member of both councils lies", ["LIAR=2"]],
  ["a member of the old council lies", ["LIAR=0"]],
  ["nobody lies", []],
] as const;

for (const [what, defines] of thinned(LIARS, 3)) {
  test(`spin: ${what}: one log, no lost receipt, and evidence against the liar only`, { skip }, () => {
    const report = check(defines);
    assert.match(report, /errors: 0/, report);
    assert.doesNotMatch(report, /Search not completed|max search depth too small/);
  });
}

for (const broken of sized([], ["NO_JOINT", "NO_ORDER", "NO_SALVAGE"])) {
  test(`spin: the broken variant ${broken} fails`, { skip }, () => {
    assert.match(check([broken]), /assertion violated/);
  });
}

test("spin: after a lie the honest members can still elect a leader, and no fork lacks evidence", { skip }, () => {
  const report = check([], "dropped.pml");
  assert.match(report, /errors: 0/, report);
  assert.doesNotMatch(report, /Search not completed|max search depth too small/);
});

for (const broken of thinned(["NO_JUSTIFICATION", "NO_DROPPED"], 2)) {
  test(`spin: the broken variant ${broken} fails`, { skip }, () => {
    assert.match(check([broken], "dropped.pml"), /assertion violated/);
  });
}

test("spin: results: work in time counts, a false time needs a silent council, and final results stay", {
  skip,
}, () => {
  const report = check([], "results.pml");
  assert.match(report, /errors: 0/, report);
  assert.doesNotMatch(report, /Search not completed|max search depth too small/);
});

const BROKEN_RESULTS = [
  ["if no council's word counts, a cut-off room loses its work", "NEVER_VOUCHED", "isWorkDropped"],
  ["a council that is always believed can backdate", "TRUST_COUNCIL", "isBackdated"],
  ["without the bound of its answers, a council can backdate into an old silence", "NO_BOUND", "isBackdated"],
  ["results that follow later facts are not final", "LIVE_FINAL", "2048"],
  ["without a second finalization, a room is dropped", "ONE_FINAL", "isWorkDropped"],
  ["a removal that depends on the order lets a thief's ruling stand", "LOGGED_REMOVAL", "isRulingUnauthorized"],
  ["without the guard, the keys are out during an extension", "NO_GUARD", "wasAsked"],
] as const;

for (const [what, broken, assertion] of thinned(BROKEN_RESULTS, 7)) {
  test(`spin: results: ${what}`, { skip }, () => {
    assert.match(check([broken], "results.pml"), new RegExp(`assertion violated.*${assertion}`));
  });
}
