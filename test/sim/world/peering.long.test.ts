import assert from "node:assert/strict";
import { test } from "node:test";
import { MESH } from "../../../sessions/peering/index.ts";
import { ContestWorld, idealKeys, plainScenario, runScenario, withShortCuts } from "../../../sim/index.ts";
import { drawOrdinaryScenario } from "../../../sim/randomized/generate-ordinary.ts";
import { oneRun } from "../laboratory/one-run.ts";

/** Contestants who arrive at once, and wait for a start that is far away. */
function lobbyOf(participants, peering, seconds, watch = () => undefined) {
  return withShortCuts({}, () => {
    const scenario = plainScenario({ participants, peering, lobby: { arrivalsMs: 500, startMs: 600_000 } });
    const contest = new ContestWorld(scenario, idealKeys(1));
    const { world } = contest;
    contest.begin();
    for (let second = 1; second <= seconds; second += 1) {
      world.runUntil(second * 1e6);
      watch(world, second);
    }
    const [sage, ...others] = world.hosts.map(({ index }) => world.peering.peers.get(index));
    return { contest, sage, others };
  });
}

test("peering: a crowd keeps a few neighbours each, and a small network connects everyone", () => {
  const { sage, others } = lobbyOf(80, {}, 12);
  assert.equal(sage.ends.size, 80);
  assert.ok(others.reduce((sum, { ends }) => sum + ends.size, 0) < 12 * 80);
  assert.ok(others.every(({ mesh }) => mesh.size > 0 && mesh.size <= MESH.high + 2));
  assert.ok(lobbyOf(6, {}, 12).others.every(({ ends }) => ends.size === 6));
});

const withinLimit = ({ peering }) => assert.ok(peering.peers.get(0).ends.size <= 20);

test("peering: a sage with few places never exceeds them, and everyone registers in turn", () => {
  const { contest, others } = lobbyOf(26, { connectionsMax: 20 }, 20, withinLimit);
  const isAnyoneLeft = () => others.some(({ host }) => contest.stateOf(host).admission === null);
  // Newcomers back off while registered nodes redial for their polls, so the last one can take minutes.
  assert.ok(withShortCuts({}, () => contest.world.runWhile(isAnyoneLeft, 590e6)));
});

const circuitsOf = (...reach) => {
  const { sage, others } = lobbyOf(reach.length, { reach: ["open", ...reach] }, 25);
  return [sage.circuits.size, others.reduce((sum, { circuits }) => sum + circuits.size, 0)];
};

test("peering: a sage relays only until a hole is punched or a contestant takes over", () => {
  assert.deepEqual(circuitsOf("relayed", "relayed", "relayed"), [3, 0]);
  assert.deepEqual(circuitsOf("punching", "punching", "punching"), [0, 0]);
  assert.deepEqual(circuitsOf("relayed", "relayed", "relayed", "open", "open"), [0, 3]);
});

test("peering: connections outlast a short partition, break in a long one, and come back", () => {
  const counts = [];
  lobbyOf(3, {}, 90, ({ network, peering }, second) => {
    if (second === 10) network.cut({ side: Uint8Array.of(0, 1, 0, 0), oneWay: false });
    if ([15, 50, 90].includes(second)) counts.push(peering.peers.get(1).ends.size);
    if (second === 50) network.healAll();
  });
  assert.deepEqual(counts, [3, 0, 3]);
});

test("peering: ordinary contests with relays and short queues keep every invariant", () => {
  for (const seed of [1, 2]) {
    const ordinary = drawOrdinaryScenario(seed);
    const lines = ordinary.lines.map((line) => ({ ...line, bufferMicros: 200_000 }));
    const { failure } = runScenario({
      ...ordinary,
      lines,
      peering: { reach: ["open", "relayed", "relayed", "punching"] },
    });
    assert.equal(failure, undefined);
  }
});

test("peering: a study on mobile connections waits longer than one in a hall, and its sage pays for relaying", () => {
  const [hall, mobile] = ["hall", "mobile"].map((name) => oneRun(`connections: ${name}, lobby: 15 s`).values);
  assert.deepEqual([hall.unjudged, mobile.unjudged, hall.leaders], [0, 0, 1]);
  assert.ok(hall.leaderUpload > 2 * hall.contestantUpload);
  for (const measure of ["verdictLatency.p50", "openingTime.p50", "sageUpload", "lobbyUpload"])
    assert.ok(hall[measure] > 0 && mobile[measure] > 2 * hall[measure], measure);
});

test("peering: a study replaces its crashed leader, and can be repeated", () => {
  const [first, again] = [1, 2].map(() => oneRun("connections: homes, lobby: 15 s, crashLeader: 5 s, patience: 10 s"));
  assert.ok(first.values.leaders > 1 && first.values.unjudged === 0);
  assert.equal(first.traceHash, again.traceHash);
});

test("peering: a study shows that the organizer's line is too slow to open the problems", () => {
  const { values, lowerBounds } = oneRun("connections: homes, lobby: 15 s, patience: 1 s, sageUplink: 10 kbit/s");
  assert.ok(values.lobbyUpload < 11_000);
  assert.ok(lowerBounds.includes("openingTime.p99"));
});
