/** Answers of several megabytes must not fill the links with repetitions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";

test("4 MB of answers are judged within 15 s at 100 Mbit/s, with fewer than 15 copies", () => {
  const scenario = plainScenario({
    participants: 6,
    sessionMs: 600_000,
    uplinkBitsPerSecond: 100e6,
    scoring: { rules: { type: "ioi" }, kinds: ["answers"] },
    workload: [{ atMs: 5000, node: 2, problem: 0, verdict: "AC", costMs: 20, extraBytes: 4e6 }],
  });
  const contest = new ContestWorld(scenario, idealKeys(1));
  const { world } = contest;
  const judged = () => contest.stateOf(world.hosts[0])?.live?.ledger.judged ?? 0;
  contest.begin();
  world.runWhile(() => judged() === 0, 20e6);
  assert.equal(judged(), 1);
  assert.ok(world.network.sentBytes.reduce((sum, bytes) => sum + bytes) < 15 * 4e6);
});
