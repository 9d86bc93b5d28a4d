/** The problems' keys are gossiped for a few seconds, and are not in the log. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";

for (const source of ["the sage", "a peer, if the sage is gone"]) {
  test(`start: a node that has the member list and is offline for the keys: gets them from ${source}`, () => {
    const scenario = plainScenario({ participants: 6, joining: "sages", lobby: { startMs: 8000, arrivalsMs: 0 } });
    const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
    const { world } = contest;
    const ann = () => contest.stateOf(world.hosts[3]);
    for (const { index } of world.hosts) world.start(index);
    world.runUntil(7e6);
    assert.ok(ann().live !== null && ann().problemKeys === null);
    world.crash(3);
    world.runUntil(20e6);
    if (source !== "the sage") world.crash(0);
    world.start(3);
    world.runUntil(25e6);
    assert.notEqual(ann().problemKeys, null);
  });
}
