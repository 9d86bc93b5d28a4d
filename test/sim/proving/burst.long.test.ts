import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ContestWorld, idealKeys, plainScenario, withShortCuts } from "../../../sim/index.ts";

const SUBMISSIONS = 1200;

describe("simulator: a burst of submissions", () => {
  it(`${SUBMISSIONS} at one moment, more than one message carries: every one has a receipt`, () => {
    const contest = new ContestWorld(
      plainScenario({
        joining: "given",
        participants: 5,
        durationMs: 60_000,
        latency: { type: "constant", micros: 50_000 },
        timing: { submissionBurst: SUBMISSIONS },
        workload: Array.from({ length: SUBMISSIONS }, (_, index) => ({
          atMs: 5000,
          node: 1 + (index % 5),
          problem: 0,
          verdict: "AC" as const,
          costMs: 1,
        })),
      }),
      idealKeys(1),
    );
    withShortCuts({}, () => {
      contest.begin();
      contest.world.runUntil(7_000_000);
    });
    const [sage] = contest.world.hosts;
    assert.equal(sage && contest.stateOf(sage)?.live?.ledger.submissions.size, SUBMISSIONS);
  });
});
