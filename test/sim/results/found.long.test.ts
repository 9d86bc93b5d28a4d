/** Worlds in which a campaign or the benchmark of colluders once found a fault of protocol 7. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioOf } from "../../../bench/colluders/contest.ts";
import { results, runScenario } from "../../../sim/index.ts";
import { campaignScenario } from "../../../sim/randomized/campaign.ts";

const SEEDS = [
  ["a laptop with a wrong clock has finalized a room of its own", 93_000_124, "hardest"],
  ["two sages with different clocks have each started the contest", 93_100_110, "hardest"],
  ["the members replace a council that the sage still follows", 93_110_168, "mixed"],
  ["the organizer resumes twice while the log is stalled", 93_120_223, "hardest"],
  ["the seat is handed over right after an extension", 93_120_145, "hardest"],
  ["a question is answered on a branch that loses", 93_140_466, "hardest"],
  ["a frozen verdict is overridden on a branch that loses", 93_140_274, "hardest"],
  ["the last common block is dated tomorrow", 93_140_599, "hardest"],
  ["a cheater shows its source only for its first verdict", 93_150_220, "mixed"],
  ["a council member has just given the seat back", 93_170_590, "mixed"],
  ["a wrong clock dates a resume in the future", 93_170_647, "mixed"],
  ["a removed machine has extended the contest in its own room", 93_501_317, "hardest"],
  ["a cheater hides late work from a rejudging", 93_500_440, "hardest"],
] as const;

for (const [situation, seed, worlds] of SEEDS) {
  test(`found by a campaign: ${situation}`, () => {
    assert.equal(runScenario(campaignScenario(seed, worlds, 7)).failure, undefined);
  });
}

for (const [situation, seed, percent] of [
  ["cheaters make a dead letter of an honest solution", 7, 50],
  ["they give its last attempt to the sage that has just left", 9, 50],
  ["they date a draft after the outage, and the solution within it", 14, 90],
] as const) {
  test(`while the sage is off, ${situation}`, () => {
    let history;
    const watching = (context) => {
      ({ history } = context);
      return { name: "watching", kinds: [], survivesForks: true };
    };
    const world = scenarioOf({ seed, nodes: 9, percent, situation: "offline", protocol: 7 });
    assert.equal(runScenario(world, { checkers: [results, watching], sharesLedgers: true }).failure, undefined);
    assert.deepEqual(history.signed("dismiss", "override"), [], "the jury has nothing to decide");
  });
}
