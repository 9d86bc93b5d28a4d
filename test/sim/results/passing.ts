import assert from "node:assert/strict";
import { runScenario } from "../../../sim/index.ts";

/**
 * Asserts that the world breaks no invariant, and returns what happened in it. A world in which nothing happens passes
 * too, so the caller has to assert its situation. `ledger` is the first sage's.
 */
export function runPassing(scenario, options = {}) {
  const entries = [];
  let context;
  const spy = (given) => {
    context = given;
    return { name: "spy", kinds: [], survivesForks: true, committed: ({ block }) => entries.push(...block.entries) };
  };
  const run = runScenario(scenario, { ...options, spy });
  assert.equal(run.failure, undefined);
  const { contest, history } = context;
  return { ...run, history, entries, ledger: contest.stateOf(contest.world.hosts[0]).live.ledger };
}
