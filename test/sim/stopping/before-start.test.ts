/** A fleet is usually started, scaled and tried out before its contest begins. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { judgesView } from "../../../sessions/secrecy/view.ts";
import { peersOf } from "../../../sessions/view.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";
import { fleet, range } from "./script.ts";

/** The contest starts when its contestant is switched on. */
function waiting(options, contestant) {
  const scenario = plainScenario({ ...options, disputers: "none" });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  for (const { index } of world.hosts) if (index !== contestant) world.start(index);
  world.runUntil(4e6);
  const sage = contest.stateOf(world.hosts[0]);
  assert.equal(sage.live, null);
  return { world, sage };
}

test("judges before the start: all are listed, and those that have left leave no row", () => {
  const { world, sage } = waiting({ ...fleet(34), degree: 40 }, 1);
  assert.equal(judgesView(sage).judges.length, 35);
  for (const node of range(2, 33)) world.crash(node, "wipe");
  world.runUntil(5e6);
  assert.deepEqual([judgesView(sage).judges.length, peersOf(sage).length], [2, 1]);
});

test("judges before the start: a standby does not approve one that the organizer has removed", () => {
  const machines = { sages: 2, appointed: { 1: "standby" }, lateJoiners: { 3: 1, 4: 1 } };
  const { world, sage } = waiting({ ...fleet(2), ...machines }, 2);
  const [removed, kept] = [world.hosts[3].id, world.hosts[4].id];
  world.command(0, { type: "order", wish: { type: "judge", node: removed, trusted: false, name: "judge" } }, () => {});
  world.start(2);
  world.runUntil(30e6);
  const { judges, sourceKeys } = sage.live.ledger.secrecy;
  assert.deepEqual([judges.get(removed).trusted, judges.get(kept).trusted, sourceKeys.size], [false, true, 0]);
});
