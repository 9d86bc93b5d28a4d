/** One wrong clock moves nothing, and contestants cannot shift the time (liveness.md, "Clocks"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { statusOf } from "../../../sessions/index.ts";
import { ContestWorld, EPOCH_MS, idealKeys, plainScenario } from "../../../sim/index.ts";
import { decodeBody } from "../../../protocol/model/index.ts";
import { begin } from "../forks/script.ts";

const HOUR = 3_600_000;
const timing = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, recoveryMs: 40_000 };
const contest = (options = {}) => begin({ participants: 5, finalTests: true, timing, ...options });
const STANDBY = { sages: 2, appointed: { 1: "standby" }, participants: 1 };

function setClock({ world }, node, byMs, how = "at a restart") {
  if (how === "at a restart") world.crash(node);
  world.hosts[node].setClock(byMs);
  if (how === "at a restart") world.start(node);
}

const causeAt = (s, node = 0) => statusOf(s.state(node)).clockWarning?.cause;
const errorMs = (s, node = 0) => Math.abs(s.state(node).now - EPOCH_MS - s.world.now / 1000);
/** A signed command has the key in it, whether or not it is logged. */
const isKeyOut = (s, node = 0) =>
  s.state(node).secrets.finalTestsOrderedAt.size + s.ledger(node).secrecy.publicKeys.size > 0;

/** The paths in a state that hold a time from a clock that was an hour ahead. */
function futureTimes(value, now, path = "", seen = new Set()) {
  if (typeof value === "number") return value > now + HOUR / 2 && value < now + 2 * HOUR ? [path] : [];
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value) || path === ".clock" || seen.has(value))
    return [];
  seen.add(value);
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return entries.flatMap(([key, each]) => futureTimes(each, now, `${path}.${key}`, seen));
}

function lieAboutTime(s, nodes, byMs) {
  for (const node of nodes) {
    const shifted = (effect) => {
      if (effect.message?.kind !== "time-answer" || effect.to !== s.id(0)) return effect;
      const { at, clock } = decodeBody("time-answer", effect.message.body);
      return { ...effect, message: s.sign(node, "time-answer", { at, clock: clock + byMs }) };
    };
    s.world.hosts[node].interceptors = [{ outbound: (effects) => effects.map(shifted) }];
  }
}

for (const [who, options, pick, cause] of [
  ["the sage", {}, () => 0, "outvoted"],
  ["the central leader", {}, (s) => s.leader(), "corrected"],
  ["a sage that is the council of two members", { participants: 2 }, () => 0, "outvoted"],
  ["a sage with a standby", STANDBY, () => 0, "corrected"],
  ["the standby", STANDBY, () => 1, "corrected"],
] as const) {
  for (const how of ["at a restart", "while running"]) {
    test(`wrong clock: ${who}, an hour off ${how}: nothing moves, and it warns until the clock is set`, () => {
      for (const byMs of [HOUR, -HOUR]) {
        const s = contest(options);
        const [node, team] = [pick(s), s.world.hosts.length - 1];
        // The two sages have only each other to ask.
        if (options === STANDBY) s.world.crash(team);
        setClock(s, node, byMs, how);
        s.until(40);
        assert.deepEqual(futureTimes(s.state(node), s.state(node).now), []);
        if (options === STANDBY) s.world.start(team);
        s.until(100);
        const first = s.submit(team);
        s.until(110);
        // A clock that goes back while the node runs is wrong beyond doubt.
        const expected = byMs < 0 && how === "while running" ? "corrected" : cause;
        assert.deepEqual([s.describe(first), causeAt(s, node), isKeyOut(s, node)], ["AC at 100 s", expected, false]);
        setClock(s, node, -byMs, "while running");
        s.until(130);
        const second = s.submit(team);
        s.until(140);
        assert.deepEqual([s.describe(second), causeAt(s, node)], ["AC at 130 s", undefined]);
        assert.equal(s.ledger().history.recoveries.length, 0);
      }
    });
  }
}

test("wrong clock: a sage and its standby restart together: both take the earlier time, and warn", () => {
  const s = contest(STANDBY);
  s.world.crash(2);
  setClock(s, 1, 0);
  setClock(s, 0, HOUR);
  s.until(60);
  s.order({ type: "pause", reason: "" });
  assert.equal(s.seconds(s.ledger(1).blockAt), 60);
  assert.deepEqual([causeAt(s, 0), causeAt(s, 1)], ["outvoted", "machines"]);
});

for (const [others, options] of [
  ["members", {}],
  ["a standby", STANDBY],
] as const) {
  test(`wrong clock: the sage starts without its network and takes over from ${others}: no key leaves, and its branch loses`, () => {
    const s = contest(options);
    const team = s.world.hosts.length - 1;
    s.cutUntil(130, [0]);
    s.until(21);
    setClock(s, 0, 1.2 * HOUR);
    s.until(50);
    s.command(0, { type: "order", wish: { type: "notice", problem: null, text: "Hello" } });
    s.until(60);
    const first = s.submit(team);
    s.until(129);
    assert.deepEqual([isKeyOut(s), causeAt(s), s.ledger().history.recoveries.length], [false, "unverified", 1]);
    s.until(220);
    const second = s.submit(team);
    s.until(230);
    s.assertRepaired();
    assert.deepEqual([s.describe(first), s.describe(second), isKeyOut(s)], ["AC at 60 s", "AC at 220 s", false]);
  });
}

test("wrong clock: every member lies to a sage whose clock is confirmed: it keeps its time, even after a stall", () => {
  for (const byMs of [HOUR, -HOUR]) {
    const s = contest();
    lieAboutTime(s, [1, 2, 3, 4, 5], byMs);
    s.until(60);
    s.world.hosts[0].pause();
    s.until(100);
    s.world.hosts[0].resume();
    s.until(130);
    assert.ok(errorMs(s) < 10_000);
    assert.deepEqual([causeAt(s), isKeyOut(s)], ["machines", false]);
  }
});

test("wrong clock: members lie to a sage that restarts: a minority moves nothing, and a majority gets no key", () => {
  const s = contest();
  lieAboutTime(s, [1, 2], 2 * HOUR);
  setClock(s, 0, 0);
  s.until(40);
  assert.ok(errorMs(s) < 10_000 && causeAt(s) === undefined);
  lieAboutTime(s, [3, 4], 2 * HOUR);
  setClock(s, 0, 0);
  s.until(160);
  assert.deepEqual([causeAt(s), isKeyOut(s), s.ledger(5).history.recoveries.length], ["outvoted", false, 0]);
  s.command(0, { type: "trust-clock", clock: "own" });
  s.until(180);
  assert.ok(errorMs(s) < 10_000 && causeAt(s) === undefined);
});

test("wrong clock: a lone host and its guests disagree: it warns, and the keys wait for the organizer", () => {
  const s = contest({ participants: 1 });
  s.world.crash(1);
  s.until(30);
  const report = () => {
    for (const guest of ["a", "b", "c"])
      s.command(0, { type: "guest-clock", guest, at: EPOCH_MS + s.world.now / 1000 });
  };
  setClock(s, 0, 1.2 * HOUR);
  report();
  s.until(120);
  assert.deepEqual([causeAt(s), isKeyOut(s)], ["guests", false]);
  const replies = s.command(0, { type: "order", wish: { type: "finalize" } });
  s.until(121);
  assert.equal(replies[0].code, "clock-disputed");
  s.command(0, { type: "trust-clock", clock: "contest" });
  report();
  s.until(140);
  assert.deepEqual([causeAt(s), isKeyOut(s)], [undefined, true]);
});

test("wrong clock: the sage restarts an hour ahead during registration: the start is set by the right time", () => {
  const scenario = plainScenario({ participants: 5, timing, joining: "sages" });
  const simulated = new ContestWorld(scenario, idealKeys(1), true);
  const { world } = simulated;
  simulated.begin();
  world.hosts[5].interceptors = [{ outbound: () => [] }];
  world.runUntil(1e6);
  assert.ok(simulated.stateOf(world.hosts[0]).live === null);
  setClock(simulated, 0, HOUR);
  world.runUntil(2e6);
  world.hosts[5].interceptors = [];
  setClock(simulated, 5, 0);
  world.runUntil(30e6);
  assert.equal(statusOf(simulated.stateOf(world.hosts[5])).phase, "running");
  assert.ok(simulated.stateOf(world.hosts[5]).live.basis.startsAt < EPOCH_MS + 30_000);
});

test("wrong clock: a lone host restarts an hour behind: it continues from its last block, and cannot be told to go back", () => {
  const s = contest({ participants: 1 });
  s.order({ type: "pause", reason: "" });
  s.world.crash(1);
  // The restart then loses more time since the last block than two clocks may differ by.
  s.until(s.world.now / 1e6 + 10);
  setClock(s, 0, -HOUR);
  s.until(60);
  const replies = s.command(0, { type: "trust-clock", clock: "own" });
  s.until(61);
  assert.deepEqual([statusOf(s.state()).phase, causeAt(s), replies[0].code], ["running", "outvoted", "clock-disputed"]);
  setClock(s, 0, HOUR, "while running");
  s.until(90);
  // It has lost the time of its restart, and cannot tell whether the new clock makes up for that or is wrong too.
  assert.equal(causeAt(s), "outvoted");
  s.command(0, { type: "trust-clock", clock: "own" });
  s.until(100);
  assert.ok(errorMs(s) < 10_000 && causeAt(s) === undefined);
});
