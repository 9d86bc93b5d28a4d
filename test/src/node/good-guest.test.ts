/** What a node asks of someone's laptop: memory, wakefulness and battery. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { keptWhileIdle } from "../../../sandbox/wasm/evaluator/idle-memory.ts";
import { mustStayAwake } from "../../../src/host/keep-awake.ts";
import { SharedSandboxes } from "../../../src/host/shared-sandboxes.ts";
import { BatteryWatch } from "../../../src/node/runtime/battery-watch.ts";
import { LanguageLoader } from "../../../src/node/runtime/language-loader.ts";
import { Preparation } from "../../../src/node/runtime/preparation.ts";
import { isWorkExpected, WorkForecast } from "../../../src/node/runtime/work-forecast.ts";
import { batteryInSysfs, batteryOfPmset, batteryOfPowerStatus } from "../../../system/platform/battery.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";
import { openSandbox } from "../../../src/node/runtime/sandboxes.ts";

const [MINUTE, HOUR, DAY, GIB] = [60_000, 3_600_000, 86_400_000, 2 ** 30];
const statusWith = (fields) => ({ name: "Cup", startsAt: null, endsAt: null, pending: 0, final: false, ...fields });

// The status, the quiet spell, whether a contestant expects work, and whether the organizer's machine stays awake.
const SITUATIONS = {
  "before the organizer has answered": [{ phase: "joining", name: null }, 0, false, false],
  "three weeks before the start": [{ phase: "waiting", startsAt: 21 * DAY }, 0, false, true],
  "ten minutes before the start": [{ phase: "waiting", startsAt: 10 * MINUTE }, DAY, true, true],
  "without a start time": [{ phase: "waiting" }, HOUR, true, true],
  "without a start time, for hours": [{ phase: "waiting" }, 3 * HOUR, false, true],
  "in a quiet contest": [{ phase: "running", endsAt: 2 * HOUR }, 3 * HOUR, true, true],
  "in busy homework": [{ phase: "running", endsAt: 5 * DAY }, MINUTE, true, true],
  "in quiet homework": [{ phase: "running", endsAt: 5 * DAY }, 3 * HOUR, false, true],
  "before the last verdict": [{ phase: "ended", pending: 2 }, 0, true, true],
  "just after the end": [{ phase: "ended", endsAt: Date.now() }, 0, false, true],
  "after finalizing": [{ phase: "ended", endsAt: Date.now(), final: true }, 0, false, false],
  "after the last verdict": [{ phase: "ended" }, 0, false, false],
};

for (const [name, [fields, quietMs, isExpected, isOrganizerAwake]] of Object.entries(SITUATIONS)) {
  test(`forecast: ${name}: work is ${isExpected ? "" : "not "}expected`, () => {
    const status = statusWith(fields);
    assert.equal(isWorkExpected(status, 0, quietMs), isExpected);
    const isAwake = (servesOthers, isBatteryLow) =>
      mustStayAwake(status, { isWorkExpected: isExpected, servesOthers, isBatteryLow });
    assert.deepEqual([isAwake(false, false), isAwake(false, true)], [isExpected, false]);
    assert.equal(isAwake(true, true), isOrganizerAwake);
  });
}

test("forecast: anyone's verdict ends a quiet spell", () => {
  const forecast = new WorkForecast();
  const at = (nowMs, judged) =>
    forecast.isWorkExpected(statusWith({ phase: "running", endsAt: 5 * DAY, judged, clock: { offsetMs: 0 } }), nowMs);
  assert.deepEqual([at(0, 0), at(3 * HOUR, 0), at(4 * HOUR, 1), at(7 * HOUR, 1)], [true, false, true, false]);
});

const kept = (idleMs, isExpected, total, available) =>
  keptWhileIdle(idleMs, isExpected, { totalBytes: total * GIB, availableBytes: available * GIB }, "linux");

test("idle memory: it is kept while work is expected, and less of it on a small machine", () => {
  assert.equal(kept(HOUR, true, 16, 8), "everything");
  assert.equal(kept(2 * MINUTE, false, 16, 8), "everything");
  assert.equal(kept(6 * MINUTE, false, 16, 8), "nothing");
  assert.equal(kept(2 * MINUTE, true, 4, 2), "interpreters");
  assert.equal(kept(2 * MINUTE, true, 16, 1), "nothing");
});

test("idle memory: two contests share a sandbox: it expects work while either does", async () => {
  let isExpected;
  const create = async () => ({ expectWork: (value) => (isExpected = value), close: async () => {} });
  const shared = new SharedSandboxes();
  const [running, distant] = [await shared.share("key", create), await shared.share("key", create)];
  running.expectWork(true);
  distant.expectWork(false);
  assert.equal(isExpected, true);
  await running.close();
  assert.equal(isExpected, false);
});

function loaderOf(languages, isMemoryShort = false) {
  const calls = [];
  const sandbox = async () => ({
    warm: async (some) => calls.push(some.join()),
    expectWork: (is) => calls.push(is),
    unload: async () => calls.push("unload"),
  });
  const options = { sandbox, languages: () => languages, onFailed: assert.fail, isMemoryShort: () => isMemoryShort };
  return { calls, loader: new LanguageLoader(options) };
}

test("languages: loaded for the readiness check, again before the start, and a pack when it arrives", async () => {
  const languages = ["cpp"];
  const { calls, loader } = loaderOf(languages);
  await loader.expectWork(false);
  await loader.load();
  await loader.expectWork(true);
  await loader.load();
  languages.push("java");
  await loader.expectWork(true);
  assert.deepEqual(calls, [false, "cpp", true, "cpp", "java"]);
});

test("languages: after the readiness check: they are unloaded at once, unless work is expected", async () => {
  const { calls, loader } = loaderOf(["cpp"]);
  await loader.expectWork(false);
  await Promise.all([loader.load(), loader.unloadUnlessExpected()]);
  await loader.expectWork(true);
  await loader.unloadUnlessExpected();
  assert.deepEqual(calls, [false, "cpp", "unload", true, "cpp"]);
});

test("languages: memory is short: packs wait for their first use", async () => {
  const { calls, loader } = loaderOf(["cpp", "java"], true);
  await loader.load();
  assert.deepEqual(calls, ["cpp"]);
});

test("battery: low and unplugged: the node stops judging until it is plugged in", async () => {
  const node = { slots: 2, setSlots: async (slots) => void (node.slots = slots) };
  const changes = [];
  let battery;
  const watch = new BatteryWatch({
    node,
    lowPercent: 20,
    onChange: (isLow) => changes.push(isLow),
    read: async () => battery ?? assert.fail("the system is busy"),
  });
  const readings = [[50, true], [15, false], [15, true], undefined, [10, true], [11, false]];
  const slots = [];
  for (const [index, reading] of readings.entries()) {
    battery = reading && { percent: reading[0], isDischarging: reading[1] };
    await watch.check(index * HOUR);
    slots.push(node.slots);
  }
  assert.deepEqual(slots, [2, 2, 0, 0, 0, 2]);
  assert.deepEqual(changes, [true, false]);
});

test("battery: each system's report is read, and a mouse's battery is not the laptop's", async (t) => {
  const directory = await temporaryDirectory(t);
  await writeTree(directory, {
    "AC/uevent": "POWER_SUPPLY_ONLINE=0\n",
    "mouse/uevent": "POWER_SUPPLY_SCOPE=Device\nPOWER_SUPPLY_STATUS=Discharging\nPOWER_SUPPLY_CAPACITY=90\n",
  });
  assert.equal(await batteryInSysfs(directory), undefined);
  const low = { percent: 12, isDischarging: true };
  const uevent = "POWER_SUPPLY_STATUS=Discharging\nPOWER_SUPPLY_CAPACITY_LEVEL=Low\nPOWER_SUPPLY_CAPACITY=12\n";
  await writeTree(directory, { "BAT0/uevent": uevent });
  assert.deepEqual(await batteryInSysfs(directory), low);
  const pmset =
    "Now drawing from 'Battery Power'\n -InternalBattery-0 (id=4653155)\t12%; discharging; 0:41 remaining\n";
  assert.deepEqual(batteryOfPmset(pmset), low);
  assert.equal(batteryOfPmset("Now drawing from 'AC Power'\n"), undefined);
  assert.deepEqual(batteryOfPowerStatus("0 2 12\r\n"), low);
  assert.equal(batteryOfPowerStatus("1 128 100\r\n"), undefined);
});

test("battery: a host is unplugged: it warns and keeps judging, and may sleep only at a critical charge", async () => {
  const node = { slots: 2, setSlots: () => assert.fail("a host keeps judging") };
  const [said, awake] = [[], []];
  let battery;
  const watch = new BatteryWatch({
    node,
    lowPercent: 20,
    onChange: (_, text) => said.push(text),
    read: async () => battery,
  });
  for (const [index, percent] of [90, 15, 8, 9].entries()) {
    battery = { percent, isDischarging: index < 3 };
    await watch.check(index * HOUR, "host");
    const duties = { isWorkExpected: true, servesOthers: true, isBatteryCritical: watch.isCritical };
    awake.push(mustStayAwake(statusWith({ phase: "running" }), duties));
  }
  assert.deepEqual(awake, [true, true, false, true]);
  assert.match(said.join("\n"), /^.*on battery.*\n.*almost empty.*\n.*no longer applies$/);
});

for (const [who, fields, pages, warns] of [
  ["a contestant", { role: "participant", phase: "running" }, [], false],
  ["a contestant with guests", { role: "participant", phase: "running" }, ["page"], true],
  ["a sage an hour before the start", { role: "sage", phase: "waiting", startsAt: Date.now() + HOUR }, [], true],
  ["a sage after the last verdict", { role: "sage", phase: "ended" }, [], false],
] as const)
  test(`battery: ${who} is ${warns ? "" : "not "}asked to plug the laptop in`, async () => {
    const status = statusWith({ ...fields, clock: { offsetMs: 0 } });
    const node = { settings: {}, state: { manifest: null, guests: { pages } }, status: () => status };
    const preparation = new Preparation(node, { sandbox: async () => ({}) }, 0, { warn: assert.fail });
    const battery = { percent: 80, isDischarging: true };
    preparation.battery = new BatteryWatch({ node, lowPercent: 20, onChange() {}, read: async () => battery });
    preparation.followForecast();
    await setImmediate();
    assert.equal(/plug it in/.test(preparation.battery.warning), warns);
  });

test("languages: a node cannot judge yet: it fills its disk cache once, and loads them when it may", async () => {
  const calls = [];
  let [place, isExpected] = ["", true];
  const sandbox = {
    warm: async () => calls.push(`warm for ${place}`),
    expectWork: (given) => (isExpected = given),
    unload: async () => isExpected || calls.push("unload"),
  };
  const options = { sandbox: async () => sandbox, languages: () => ["cpp"], onFailed: assert.ifError };
  const loader = new LanguageLoader({ ...options, readyIn: () => place });
  for (place of ["nowhere", "disk", "disk", "nowhere", "memory", "memory"]) await loader.expectWork(true);
  assert.deepEqual([calls, isExpected], [["warm for disk", "unload", "warm for memory"], true]);
});

test("priority: by default, only a machine that may judge alone has the normal one", async () => {
  for (const [priority, mayJudgeAlone, isLow] of [
    ["auto", false, true],
    ["auto", true, false],
    ["low", true, true],
    ["normal", false, false],
  ]) {
    const settings = { sandbox: "wasm", evaluator: "", slots: 1, priority };
    const opening = openSandbox(settings, (key) => Promise.reject(new Error(key)), mayJudgeAlone);
    await assert.rejects(opening, new RegExp(`"lowPriority":${isLow}`));
  }
});

test("languages: the tests are secret: a sage loads them ahead of time, and a new contestant does not", async () => {
  const warmed = [];
  for (const role of ["sage", "participant"]) {
    const manifest = { evaluators: "solvers", languages: ["cpp"] };
    const node = {
      settings: { evaluator: "" },
      profile: { sandbox: "wasm" },
      state: { manifest, live: null, config: { role, token: null } },
      manifest: () => manifest,
      status: () => ({ phase: "running" }),
    };
    const sandbox = async () => ({ warm: async () => warmed.push(role) });
    const packs = { sandbox, isHere: () => true, canJudge: () => true };
    await new Preparation(node, packs, 1, { warn: assert.fail }).languages.load();
  }
  assert.deepEqual(warmed, ["sage"]);
});

test("priority: a machine becomes a judge later: it is raised once, and the languages are loaded again", async () => {
  const calls = [];
  const sandbox = { warm: async () => calls.push("warm"), raisePriority: () => calls.push("raise") > 0 };
  let isJudge = false;
  const loader = new LanguageLoader({
    sandbox: async () => sandbox,
    languages: () => ["cpp"],
    needsPriority: () => isJudge,
    onFailed: assert.ifError,
  });
  for (isJudge of [false, false, true, true]) await loader.expectWork(true);
  assert.deepEqual(calls, ["warm", "raise", "warm"]);
});
