/** These mutants need a person at a particular machine, which random worlds lack. Scripted ones catch them. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";

const urlOf = (file) => JSON.stringify(new URL(file, import.meta.url).href);

const CASES = [
  ["final-tests-unguarded", "guard", "unattended"],
  ["restore-forgotten", "guard", "successor"],
  ["standby-ignores-takeover", "takeovers", "as old as"],
  ["newcomers-vouch", "takeovers", "joins afterwards"],
  ["stopped-members-vouch", "takeovers", "only judge"],
  ["yes-covers-everything", "queued-steps", "asked again"],
  ["queued-step-unguarded", "queued-steps", "restart"],
  ["copies-of-steps-kept", "queued-steps", "copy"],
  ["fence-unpassed", "../lost-data", "leader of three"],
  ["removed-branch-wins", "../../protocol/ledger/branches", "a former sage"],
  ["branch-forgotten", "regressions", "campaigns found"],
  ["admission-redated", "../../sage/registration", "at the last moment"],
  ["lock-out-ends-removal", "../../protocol/ledger/secrecy", "locks them out"],
  ["live-council-replaced", "removal", "ignored"],
  ["lost-data-ignored", "../lost-data", "loses its last blocks"],
  ["own-clock-believed", "../proving/wrong-clocks.long", "an hour ahead during registration"],
  ["freeze-backdated", "../rules/freeze", "extend on the losing side"],
  ["scheduled-freeze-lost", "../rules/freeze", "lifts only the manual part"],
  ["working-judge-given-up", "../rules/interruptions", "needs minutes"],
  ["ignored-report-unshown", "../rules/interruptions", "about a true AC"],
  ["unjudged-escapes", "../rules/interruptions", "gives no verdict: finalizing stops"],
  ["upgrade-unnamed", "../../released/upgrades", "before the start"],
  ["old-rules-acknowledged", "../../released/upgrades", "keeps the old rules"],
  ["links-ignored", "../rules/order", "is overtaken"],
  ["late-predecessor-moved", "../../protocol/result/links", "16 s late"],
  ["gap-assigned", "../rules/order", "holds a predecessor back"],
  ["announced-after-verdict", "../rules/order", "announces its solution"],
  ["dropped-header-forgotten", "dropped-receipts", "the ruling counts"],
  ["dropped-by-anyone", "dropped-receipts", "signs one itself"],
  ["sourceless-verdict-counts", "../rules/corrupt-council", "she cannot reach the sage"],
  ["victim-blamed", "../../sessions/confirmation", "after 16 requests"],
  ["other-branch-answers", "stamps", "just before their branch loses"],
  ["later-mark-uncovered", "../../src/api/open-items/marked-times", "41 s and 40 s"],
  ["joint-marks-unasked", "../../protocol/ledger/decisive-outages", "and a thief"],
  ["judges-as-majority", "../../protocol/ledger/secrecy", "two of them sign"],
  ["split-unnamed", "../rules/majority-reruns", "a split vote"],
  ["header-signs-any-source", "../../protocol/model/submission-header", "covers nothing else"],
  ["header-signs-login", "../../protocol/model/submission-header", "is countersigned"],
  ["submissions-signed-away", "../../protocol/ledger/attendance", "has submitted keeps"],
  ["held-back-escapes", "../rules/interruptions", "held back"],
];

for (const [mutant, file, pattern] of CASES) {
  test(`simulator: the mutant ${mutant} is caught`, () => {
    const script = `await (await import(${urlOf("../../../bin/commands/sim/worker.ts")})).applyMutant("${mutant}");
      await import(${urlOf(`../forks/${file}.test.ts`)});`;
    const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
    const args = [`--test-name-pattern=${pattern}`, "--input-type=module", "--eval", script];
    assert.match(spawnSync(process.execPath, args, { env, encoding: "utf8" }).stdout, /ERR_ASSERTION/);
  });
}
