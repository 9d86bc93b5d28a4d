/** Sages with a long list of admissions repair their losses by checksums (`sage/comparing.ts`). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ADMISSIONS_GOSSIPED_MAX, decodeBody } from "../../../protocol/model/index.ts";
import { FaultInjector } from "../../../sim/faults/injector.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";

const CROWD = ADMISSIONS_GOSSIPED_MAX + 100;

test("many admissions: what a partition has lost is repaired, by the buckets that differ", () => {
  // The contest would start when its contestant is switched on.
  const scenario = plainScenario({ participants: 1, sages: 2, disputers: "none" });
  const contest = new ContestWorld(scenario, idealKeys(scenario.seed));
  const { world } = contest;
  for (const sage of [0, 1]) world.start(sage);
  const runTo = (seconds) => world.runUntil(seconds * 1e6);
  const team = (number) => ({ id: contest.keys.signer(100 + number).id, displayName: `Team ${number}` });

  function listAt(sage) {
    let list;
    world.command(sage, { type: "registrations" }, ({ registrations }) => (list = registrations));
    world.runWhile(() => list === undefined, world.now + 1e6);
    return list.map(({ displayName, removed }) => `${displayName}${removed ? " (banned)" : ""}`).sort();
  }

  let sent = 0;
  const count = (_from, { kind, body }) => {
    if (kind === "admissions")
      sent += decodeBody(kind, body).messages.filter((item) => item.kind === "admission").length;
  };
  world.observers.push({ sent: count });

  runTo(2);
  world.command(0, { type: "enroll", teams: Array.from({ length: CROWD }, (_, number) => team(number)) });
  runTo(35);
  assert.equal(listAt(1).length, CROWD);
  sent = 0;
  runTo(60);
  assert.equal(sent, 0, "equal lists exchange only checksums");

  // The sages do not notice a cut this short, so no reconnection repairs it.
  const cut = { type: "partition", atMs: 61_000, side: [0], oneWay: false, forMs: 40 };
  new FaultInjector(world, () => undefined).schedule([cut]);
  runTo(61.001);
  world.command(0, { type: "enroll", teams: [team(CROWD)] });
  world.command(1, { type: "enroll", teams: [team(CROWD + 1)] });
  world.command(1, { type: "ban", node: team(7).id, reason: "" });
  runTo(62);
  assert.notDeepEqual(listAt(0), listAt(1));

  sent = 0;
  runTo(90);
  assert.deepEqual(listAt(0), listAt(1));
  assert.equal(listAt(0).length, CROWD + 2);
  assert.ok(listAt(0).includes("Team 7 (banned)"));
  assert.ok(sent < CROWD / 10, `${sent} admissions were sent`);
});
