/** Small worlds with slow lines, and the invariant that watches them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { DEFAULT_TIMING } from "../../../sessions/index.ts";
import { slowLines } from "../../../sim/checkers/slow-lines.ts";
import { campaignScenario, ContestWorld, idealKeys, plainScenario, runScenario } from "../../../sim/index.ts";

const LINE = { upBitsPerSecond: 500_000, downBitsPerSecond: 5e6, delayMicros: 20_000 };
const SMALL = {
  participants: 4,
  lines: Array.from({ length: 5 }, () => LINE),
  sourceBytesMax: 400_000,
  sessionMs: 600_000,
};
const program = (atMs, extraBytes) => ({ atMs, node: 1, problem: 0, verdict: "WA", costMs: 20, extraBytes });

test("ordinary worlds: they are a third of the mixed ones, and have the default timing", () => {
  const worlds = [1, 2, 3, 4, 5, 6].map((seed) => campaignScenario(seed, "mixed")).filter(({ lines }) => lines);
  assert.equal(worlds.length, 2);
  for (const scenario of worlds) {
    const contest = new ContestWorld(scenario, idealKeys(1));
    contest.world.start(1);
    assert.deepEqual(contest.stateOf(contest.world.hosts[1]).timing, DEFAULT_TIMING);
  }
});

test("slow lines: the contest ends during an upload: that program and the correction behind it keep their times", () => {
  const workload = [program(5000, 300_000), program(5500, 1000)];
  assert.equal(runScenario(plainScenario({ ...SMALL, workload, durationMs: 10_000 })).failure, undefined);
});

test("slow lines: no verdict comes for over a minute: the checker calls that a stall", () => {
  const faults = [{ type: "stall", atMs: 9000, node: 1, forMs: 70_000 }];
  const timing = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500 };
  const scenario = plainScenario({ ...SMALL, timing, workload: [program(10_000, 1000)], faults, safetyMs: 80_000 });
  assert.equal(runScenario(scenario, { checkers: [slowLines] }).failure?.invariant, "23-slow-lines/stall");
});
