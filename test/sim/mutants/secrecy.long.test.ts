/** Secrecy mutants that few random seeds catch, each with a scenario that is made for it. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";

const RUNNER = path.resolve(import.meta.dirname, "../proving/secrecy-scenarios.ts");

for (const [mutant, scenario, expected] of [
  ["removed-judge-stays", "removed judge", /a removed judge signed|after its removal|without being entitled/],
  ["source-key-kept", "removed judge", /after its removal/],
  ["spare-keys-sent", "removed judge", /after its removal/],
  ["keys-for-first-solver", "solvers at work", /a key other than that of the tests for its work/],
  ["source-key-for-work", "solvers at work", /a key other than that of the tests for its work/],
  ["shares-without-work", "solvers at work", /another solver's share before it was given work/],
  ["grants-for-all", "solvers at work", /without being entitled|not assigned to it/],
  ["grant-unchecked", "two-faced submitter", /AC for CE, signed by an honest evaluator/],
  ["final-key-sent", "final tests at organizers", /sends the key of the final tests before the end/],
  ["final-tests-skip-some", "final tests at all", /passed only the pretests/],
  ["final-tests-unapplied", "final tests at all", /passed only the pretests/],
])
  test(`mutant ${mutant}: the scenario "${scenario}" catches it`, () => {
    const { stdout, stderr } = spawnSync(process.execPath, [RUNNER, mutant, scenario], { encoding: "utf8" });
    assert.match(stdout, expected, stdout + stderr);
  });
