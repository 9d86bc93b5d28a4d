/**
 * Mutants with a seed that is known to catch them, which is quick enough for every change. `mutants.long.test.ts`
 * searches for all mutants and prints their seeds; take a new seed from there when the worlds of the seeds change.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../support/command.ts";

const SEEDS = {
  "absence-of-one": 1,
  "presence-unsaid": 1,
  "nonce-picks-cluster": 9,
  "ban-ignored": 4,
  "attestation-ignored": 1,
  "keys-for-all": 2,
  "root-key-published": 2,
  "source-in-plain": 2,
  "panel-makes-solver": 27,
  "attempt-makes-solver": 27,
  "freeze-in-plain": 2,
  "exact-cost": 2,
  "digest-not-keyed": 2,
  "hidden-tests-detailed": 2,
  "reserve-never-stands": 1,
  "leader-untold": 8,
  "quorum-off-by-one": 1,
  "cluster-votes-twice": 3,
  "promise-not-stored": 15,
  "central-votes-twice": 7,
  "promise-not-kept": 2,
  "tail-not-stored": 1,
  "log-not-stored": 2,
  "sealed-head-ignored": 2,
  "submission-not-retried": 1,
  "receipt-twice": 1,
  "verdict-of-one": 1,
  "own-result-counts": 3,
  "assignment-not-moved": 3,
  "election-not-repeated": 1,
  "right-unwatched": 5,
};

for (const [mutant, seed] of Object.entries(SEEDS)) {
  test(`mutant ${mutant}: seed ${seed} catches it`, async () => {
    const args = ["--from", `${seed}`, "--seeds", "1", "--no-shrink", "--json"];
    const ran = await run("sim", "test", "--mutant", mutant, ...args);
    assert.match(ran.stdout, /"type":"failure"/, ran.stderr);
    assert.equal(ran.code, 1);
  });
}
