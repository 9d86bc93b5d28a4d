/** Two sages whose clocks disagree before either was confirmed (liveness.md, "Clocks"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, EPOCH_MS, idealKeys, plainScenario } from "../../../sim/index.ts";

const HOUR = 3_600_000;

test("clocks: a sage compares its clock with a new standby's at once", () => {
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const scenario = plainScenario({
      seed,
      sages: 2,
      participants: 0,
      joining: "sages",
      appointed: { 1: "standby" },
      agenda: { steps: [], requests: [], closesMs: null },
      mishap: { type: "wrong-clock", victim: 1, atMs: 1500, byMs: HOUR, downMs: 3000 },
    });
    const contest = new ContestWorld(scenario, idealKeys(seed), true);
    contest.begin();
    contest.world.runUntil(1e6);
    assert.equal(contest.stateOf(contest.world.hosts[0]).clock.check, null, `seed ${seed}`);
  }
});

for (const byMs of [HOUR, -HOUR]) {
  test(`clocks: a standby restarts ${byMs} ms off during the opening: the registered nodes break the tie`, () => {
    // The ids decide which sage gives way in a tie, and these seeds have both orders.
    for (const seed of [1, 2, 3, 4]) {
      const scenario = plainScenario({
        seed,
        sages: 2,
        participants: 2,
        joining: "sages",
        appointed: { 1: "standby" },
        agenda: { steps: [], requests: [], closesMs: null },
        mishap: { type: "wrong-clock", victim: 1, atMs: 2500, byMs, downMs: 3000 },
      });
      const contest = new ContestWorld(scenario, idealKeys(seed), true);
      const { world } = contest;
      contest.begin();
      // The main machine never hears the standby's clock while it is right.
      const isEarly = (event) => world.now < 2.5e6 && /^(time-answer|clock-report|roster-)/.test(event.message?.kind);
      world.hosts[0].interceptors = [{ inbound: (event) => (isEarly(event) ? undefined : event) }];
      world.runUntil(30e6);
      const startMs = contest.stateOf(world.hosts[0]).live.basis.startsAt - EPOCH_MS;
      assert.ok(startMs > 0 && startMs < 30_000, `seed ${seed}: the contest starts after ${startMs} ms`);
    }
  });
}
