/** Mutants that cost a verdict's speed or need one exact failure, each with the scripted test that catches it. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";

const WORKER = import.meta.resolve("../../../bin/commands/sim/worker.ts");

for (const [mutant, file, name] of [
  ["guest-grant-ignored", "rules/grants", "gives the solvers the grant itself"],
  ["three-shares-needed", "rules/grants", "one of three solvers has just failed"],
  ["shares-for-two", "rules/grants", "two solvers get no share"],
  ["absent-solver-blocks", "rules/grants", "one of three solvers is logged as absent"],
  ["answer-without-leader", "forks/late-receipts", "the leader is cut off with a minority"],
  ["window-runs-again", "forks/standbys", "the later of two starts prevails"],
])
  test(`mutant ${mutant}: the test "${name}" catches it`, () => {
    const script = `await (await import("${WORKER}")).applyMutant("${mutant}");
      await import("${import.meta.resolve(`../${file}.test.ts`)}");`;
    const args = [`--test-name-pattern=${name}`, "--test-reporter=tap", "--input-type=module", "--eval", script];
    const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", env });
    assert.match(stdout, /ERR_ASSERTION[^]*# fail 1/, stdout + stderr);
  });
