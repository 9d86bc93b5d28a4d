/** A fleet is usually started, scaled and tried out before its contest begins. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { signKeyReplacement } from "../../../sage/index.ts";
import { judgesView } from "../../../sessions/secrecy/view.ts";
import { peersOf } from "../../../sessions/view.ts";
import { recoveryKeyOf } from "../../../sim/contest/standbys.ts";
import { FaultInjector } from "../../../sim/faults/injector.ts";
import { ContestWorld, idealKeys, plainScenario } from "../../../sim/index.ts";
import { offeredHosts } from "../../../src/api/handlers/guests.ts";
import { encodeBody, signMessage } from "../../../protocol/model/index.ts";
import { simulatedNode } from "../../support/simulated-node.ts";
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
  return { contest, world, sage };
}

test("judges before the start: all are listed, and those that have left leave no row", () => {
  const { world, sage } = waiting({ ...fleet(34), degree: 40 }, 1);
  assert.equal(judgesView(sage).judges.length, 35);
  for (const node of range(2, 33)) world.crash(node, "wipe");
  world.runUntil(5e6);
  assert.deepEqual([judgesView(sage).judges.length, peersOf(sage).length], [2, 1]);
});

const WITH_STANDBY = { ...fleet(2), sages: 2, appointed: { 1: "standby" }, lateJoiners: { 3: 1, 4: 1 } };

for (const remover of [0, 1]) {
  test(`judges before the start: one that sage ${remover} has removed is never approved by the other`, () => {
    const { world, sage } = waiting(WITH_STANDBY, 2);
    const [removed, kept] = [world.hosts[3].id, world.hosts[4].id];
    world.command(remover, { type: "order", wish: { type: "judge", node: removed, trusted: false, name: "judge" } });
    world.start(2);
    world.runUntil(30e6);
    const { judges, sourceKeys } = sage.live.ledger.secrecy;
    assert.deepEqual([judges.get(removed).trusted, judges.get(kept).trusted, sourceKeys.size], [false, true, 0]);
  });
}

function replaceKey({ contest: { contest, keys, scenario }, world, sage: { self, now, joining } }) {
  const key = recoveryKeyOf(scenario, keys.signer);
  const appointment = { key, contest, seats: joining.seats, seat: self, to: self, addresses: [], now };
  const body = encodeBody("authorities", { messages: [signKeyReplacement(appointment, keys.signer(50).id)] });
  world.hosts[0].receive(self, "direct", signMessage(keys.signer(0), contest, "authorities", body));
}

test("lock-out before the start: earlier approvals end, by invite or by hand, and later ones count", () => {
  const early = waiting(WITH_STANDBY, 2);
  const [before, after] = [60, 61].map((index) => early.contest.keys.signer(index).id);
  const approve = (node) =>
    early.world.command(0, { type: "order", wish: { type: "judge", node, trusted: true, name: "judge" } });
  approve(before);
  early.world.runUntil(4.5e6);
  replaceKey(early);
  early.world.runUntil(5e6);
  approve(after);
  early.world.start(2);
  early.world.runUntil(30e6);
  const trusted = [...early.sage.live.ledger.secrecy.judges].flatMap(([node, judge]) => (judge.trusted ? [node] : []));
  assert.deepEqual(trusted, [after]);
});

test("lock-out before the start: the standby cannot start the contest, and its room joins the real one", () => {
  const { contest, world, sage } = waiting({ sages: 2, appointed: { 1: "standby" }, participants: 3 }, 4);
  const cut = { type: "partition", atMs: 4001, side: [1, 3], oneWay: false, forMs: 30_000 };
  new FaultInjector(world, () => undefined).schedule([cut]);
  world.runUntil(5e6);
  replaceKey({ contest, world, sage });
  world.runUntil(12e6);
  world.command(1, { type: "open-contest", inMs: null });
  world.runUntil(50e6);
  const listAt = (node) => contest.stateOf(world.hosts[node]).live?.basis.rosterHash;
  assert.notEqual(listAt(3), undefined);
  assert.deepEqual([listAt(0), listAt(2)], [undefined, undefined]);
  world.start(4);
  world.runUntil(80e6);
  assert.equal(listAt(3), sage.live.basis.rosterHash);
});

test("lock-out before the start: the standby cannot ban a contestant", () => {
  const { contest, world, sage } = waiting({ sages: 2, appointed: { 1: "standby" }, participants: 2 }, 3);
  replaceKey({ contest, world, sage });
  const sign = (kind, body) => signMessage(contest.keys.signer(1), contest.contest, kind, encodeBody(kind, body));
  const ban = sign("removal", { node: world.hosts[2].id, at: sage.now, reason: "a rival" });
  world.runUntil(5e6);
  for (const message of [ban, sign("admissions", { messages: [ban] })])
    world.hosts[0].receive(world.hosts[1].id, "direct", message);
  const rejection = sign("rejected", { node: world.hosts[2].id, code: "banned", reason: "a rival" });
  world.hosts[2].receive(world.hosts[1].id, "direct", rejection);
  world.start(3);
  world.runUntil(6e6);
  assert.equal(contest.stateOf(world.hosts[2]).joining.rejectedBy.size, 0);
  world.command(0, { type: "open-contest", inMs: null });
  world.runUntil(25e6);
  assert.ok(sage.live.ledger.maps.members.has(world.hosts[2].id));
});

test("lock-out: browsers are no longer sent to the standby", async (t) => {
  const { contest, world, sage } = waiting({ sages: 2, appointed: { 1: "standby" }, participants: 2 }, 3);
  sage.guests.hosts.set(world.hosts[1].id, { pages: ["http://standby.example"], at: sage.now, heardAt: sage.now });
  const { node } = await simulatedNode(t, contest);
  assert.equal(offeredHosts(node).length, 1);
  replaceKey({ contest, world, sage });
  world.runUntil(5e6);
  assert.deepEqual([offeredHosts(node), sage.guests.hosts.size], [[], 1]);
});

for (const [who, options, leaving] of [
  ["all jurors", { participants: 1, jurors: 3, evaluators: "organizers" }, [2, 3, 4]],
  ["most contestants", { participants: 9 }, range(2, 5)],
] as const) {
  test(`clean stop before the start: ${who}: the first verdict is not late, and they can come back`, () => {
    const { contest, world, sage } = waiting(options, 1);
    const stop = (node) => world.command(node, { type: "hand-over" }, () => world.after(1, () => world.crash(node)));
    for (const node of leaving) stop(node);
    world.runUntil(5e6);
    const [returned] = leaving;
    world.start(returned);
    world.runUntil(7e6);
    world.start(1);
    world.runUntil(15e6);
    const absent = sage.live.basis.roster.absent.map((id) => contest.nodeOf.get(id));
    assert.deepEqual(new Set(absent), new Set(leaving.slice(1)));
    const source = new TextEncoder().encode("// AC 50");
    world.command(1, { type: "submit", problem: "p0", language: "cpp", filename: "a.cpp", companions: [], source });
    world.runUntil(18e6);
    assert.equal(sage.live.ledger.judged, 1);
    for (const node of leaving.slice(1)) world.start(node);
    world.runUntil(24e6);
    assert.equal(sage.live.ledger.attendance.absent.size, 0);
  });
}

test("clean stop before the start: someone else repeats the goodbye of a node that is back: it stays present", () => {
  const { contest, world, sage } = waiting({ participants: 5 }, 1);
  const goodbye = signMessage(contest.keys.signer(2), contest.contest, "goodbye", encodeBody("goodbye", { index: -1 }));
  world.hosts[0].receive(world.hosts[3].id, "direct", goodbye);
  world.command(0, { type: "open-contest", inMs: null });
  world.runUntil(5e6);
  assert.deepEqual(sage.live.basis.roster.absent, []);
});

for (const [who, options, leaving] of [
  ["all jurors", { participants: 2, jurors: 3, evaluators: "organizers" }, [3, 4, 5]],
  ["most contestants", { participants: 9 }, range(3, 7)],
] as const) {
  test(`clean stop during the countdown: ${who}: they hand over at the start, and the first verdict is not late`, () => {
    const { world, sage } = waiting(options, 2);
    world.command(0, { type: "open-contest", inMs: 5000 });
    world.runUntil(5e6);
    const outcomes = [];
    for (const node of leaving)
      world.command(node, { type: "hand-over" }, ({ outcome }) => {
        outcomes.push(outcome);
        world.after(1, () => world.crash(node));
      });
    world.runUntil(9.1e6);
    const source = new TextEncoder().encode("// AC 50");
    world.command(1, { type: "submit", problem: "p0", language: "cpp", filename: "a.cpp", companions: [], source });
    world.runUntil(14e6);
    assert.equal(sage.live.ledger.judged, 1);
    assert.deepEqual(new Set(outcomes), new Set(["done"]));
  });
}
