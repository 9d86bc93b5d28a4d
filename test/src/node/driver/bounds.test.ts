/** The driver and its queues at their bounds, with a clock that the test moves. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { COMMANDS_MAX } from "../../../../src/node/driver/driver.ts";
import { EFFECTS_WAITING_MAX } from "../../../../src/node/driver/effect-queue.ts";
import { EVALUATIONS_WAITING_MAX, Evaluator } from "../../../../src/node/driver/evaluator.ts";
import { Inbox, INBOX_BYTES_MAX, PER_KIND_MAX } from "../../../../src/node/driver/inbox.ts";
import { Driver } from "../../../../src/node/driver/index.ts";
import { Timers } from "../../../../src/node/driver/timers.ts";
import { virtualTime } from "../../../support/virtual-time.ts";

const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));
const message = (kind, length = 0) => ({ kind, body: { length } });
const received = (from, kind, length) => ({ from, message: message(kind, length) });
const drained = (inbox) => times(inbox.size, () => inbox.shift());

test("inbox: each kind and all bytes are bounded, and what is taken out makes room again", () => {
  const inbox = new Inbox(() => "normal");
  for (const _round of [1, 2]) {
    const taken = times(PER_KIND_MAX + 1, (peer) => inbox.push(received(peer, "vote")));
    assert.deepEqual(
      [taken.indexOf(false), inbox.push(received(0, "other", INBOX_BYTES_MAX)), inbox.push(received(0, "other", 1))],
      [PER_KIND_MAX, true, false],
    );
    inbox.shift();
    assert.deepEqual(
      times(2, () => inbox.push(received(1, "vote"))),
      [true, false],
    );
    drained(inbox);
    assert.deepEqual([inbox.size, inbox.shift()], [0, undefined]);
  }
});

test("inbox: after 16 urgent messages in a row, the next lower lane that has any gets one turn", () => {
  const inbox = new Inbox((kind) => kind);
  for (const kind of ["bulk", "normal", ...Array(50).fill("urgent")]) inbox.push(received("peer", kind));
  assert.equal(
    drained(inbox)
      .map(({ message: { kind } }) => kind[0])
      .join(""),
    `${"u".repeat(16)}n${"u".repeat(16)}b${"u".repeat(18)}`,
  );
  inbox.shift();
  for (const kind of ["normal", "urgent"]) inbox.push(received("peer", kind));
  assert.equal(inbox.shift().message.kind, "urgent");
});

/** The machine's clock is `offsetMs` ahead of the one that timeouts follow. */
function timersOf(t) {
  const time = virtualTime(t);
  const state = { offsetMs: 0, fired: [], tick: (ms) => t.mock.timers.tick(ms) };
  return Object.assign(state, {
    timers: new Timers(
      () => time.elapsedMs() + state.offsetMs,
      (timer) => state.fired.push(timer),
    ),
  });
}

for (const [what, offsetMs, firedAtOnce] of [
  ["20 ms late", 20, true],
  ["21 ms late", 21, false],
  ["10 s early", -10_000, false],
  ["more than 10 s early", -10_001, true],
] as const) {
  test(`timers: one that is ${what} by the machine's clock fires ${firedAtOnce ? "at once" : "later"}`, async (t) => {
    const state = timersOf(t);
    state.timers.set("a", 100);
    state.offsetMs = offsetMs;
    state.tick(100);
    assert.equal(state.fired.length, Number(firedAtOnce));
    for (const _turn of [1, 2]) await setImmediate();
    assert.equal(state.fired.length, Number(firedAtOnce));
    await setImmediate();
    state.tick(10_000);
    assert.deepEqual(state.fired, ["a"]);
  });
}

test("timers: a wait of months is split, and clearing all of them ends those that are late too", async (t) => {
  const state = timersOf(t);
  state.timers.set("far", 2 ** 32);
  for (const _part of [1, 2]) state.tick(2 ** 31 - 1);
  assert.deepEqual(state.fired, []);
  state.tick(2);
  state.timers.set("late", 0);
  state.timers.set("soon", 2 ** 32 + 5);
  state.tick(1);
  state.timers.clearAll();
  state.tick(5);
  for (const _turn of [1, 2, 3, 4]) await setImmediate();
  assert.deepEqual(state.fired, ["far"]);
});

function evaluatorOf(slots) {
  const [running, events] = [[], []];
  const judge = ({ task }, hooks) => new Promise((resolve) => running.push({ task, resolve, ...hooks }));
  const note = (...event) => events.push(event);
  return { running, events, evaluator: new Evaluator(judge, slots, { onProgress: note, onFinished: note }) };
}

test("evaluations: a running task is not started twice, the queue is bounded, and closing ends everything silently", async () => {
  const { evaluator, running, events } = evaluatorOf(2);
  for (const task of [0, ...times(EVALUATIONS_WAITING_MAX + 3, (index) => index)]) evaluator.start({ task });
  evaluator.cancel(1);
  evaluator.close();
  evaluator.start({ task: "late" });
  for (const { resolve, onProgress } of running) {
    onProgress(1, 1);
    resolve({ type: "judged" });
  }
  await setImmediate();
  assert.deepEqual(
    running.map(({ task, signal }) => [task, signal.reason.message]),
    [
      [0, "the node stops"],
      [1, "cancelled"],
      [2, "the node stops"],
    ],
  );
  assert.deepEqual(events, [
    [
      EVALUATIONS_WAITING_MAX + 2,
      { type: "abstained", reason: "too many evaluations are waiting at this node", busy: true },
    ],
  ]);
});

test("evaluations: progress is passed on every 100 ms, and an abstention says whether load caused it", async (t) => {
  const time = virtualTime(t);
  const { evaluator, running, events } = evaluatorOf(1);
  const outcomes = [
    { type: "judged", reason: "too busy" },
    { type: "abstained", reason: "a bug" },
    { type: "abstained", reason: "it is too busy" },
  ];
  for (const task of outcomes.keys()) evaluator.start({ task });
  for (const [done, ms] of [99, 1, 0].entries()) await (running[0].onProgress(done, 3) ?? time.pass(ms));
  for (const [task, outcome] of outcomes.entries()) await (running[task].resolve(outcome) ?? time.pass(0));
  assert.deepEqual(events, [
    [0, 0, 3],
    [0, 2, 3],
    [0, outcomes[0]],
    [1, outcomes[1]],
    [2, { ...outcomes[2], busy: true }],
  ]);
});

/** `done` has every call that leaves the driver. */
function driverOf(step, options = {}) {
  const [done, events] = [[], []];
  const noting =
    (name, result?) =>
    (...given) =>
      done.push([name, ...given]) && result;
  const driver = new Driver({
    machine: { step: (event) => ({ effects: [], validity: null, ...(events.push(event) && step(event)) }) },
    store: { write: noting("write"), read: noting("read", new Promise(() => {})) },
    network: { send: noting("send"), publish: noting("publish"), remember: noting("remember") },
    slots: 1,
    now: () => 7,
    laneOf: () => "normal",
    onNotice: noting("notice"),
    onRefused: noting("refused"),
    onFatal: noting("fatal"),
    ...options,
  });
  return { driver, done, events };
}

const READ = { type: "read", read: "r" };
const EFFECTS = [
  { type: "store", writes: ["w"] },
  { type: "send", to: "peer", message: "m" },
  { type: "publish", message: "m" },
  { type: "remember-peer", peer: "peer", addresses: "a" },
  { type: "notify", notice: "n" },
  READ,
  { type: "reply", request: "c1", body: "b", final: true },
];

for (const [isReadOnly, expected] of [
  [false, ["write w", "send peer m", "publish m", "remember peer a", "notice n", "read", "reply"]],
  [true, ["notice n", "read", "reply"]],
] as const) {
  test(`driver: a node that ${isReadOnly ? "only reads" : "takes part"} carries out ${expected.length} kinds of effects`, async () => {
    const { driver, done } = driverOf(() => ({ effects: EFFECTS }), { isReadOnly });
    driver.command({ type: "status" }, () => done.push(["reply"]));
    await driver.stop();
    assert.deepEqual(
      done.map((call) => call.filter((part) => part !== READ).join(" ")),
      expected,
    );
    assert.equal(driver.counters().effects, expected.length);
  });
}

test("driver: the machine gets each event whole, and refused messages are counted and reported", async () => {
  const { driver, done, events } = driverOf((event) => ({ validity: event.message?.validity }));
  const messages = [{ outcome: "accept" }, { outcome: "reject", code: "forged" }, undefined, undefined].map(
    (validity) => ({ ...message("vote"), validity }),
  );
  for (const each of messages) driver.onMessage("peer", each);
  driver.onPeerDisconnected("peer");
  await driver.onGossip("peer", messages[0]);
  assert.deepEqual(events.slice(0, 2), [
    { type: "peer-disconnected", at: 7, peer: "peer" },
    { type: "message-received", at: 7, from: "peer", via: "direct", message: messages[0] },
  ]);
  assert.deepEqual(
    done.map((call) => call.join(" ")),
    ["refused peer vote reject forged", ...Array(2).fill("refused peer vote ignore no-validity")],
  );
  assert.deepEqual(driver.counters(), { events: 6, effects: 0, inboxDropped: 0, accepted: 2, ignored: 2, rejected: 1 });
});

test("driver: the commands in progress are bounded, and there are none after a stop", async () => {
  const { driver, events } = driverOf(() => ({}));
  const command = () => driver.command({}, assert.fail);
  const unsubscribes = times(COMMANDS_MAX + 1, command);
  unsubscribes[0]();
  assert.deepEqual(
    [unsubscribes.indexOf(undefined), typeof command(), events.at(-1).request],
    [COMMANDS_MAX, "function", `c${COMMANDS_MAX + 1}`],
  );
  unsubscribes[1]();
  await driver.stop();
  assert.equal(command(), undefined);
});

test("driver: an event that an effect causes waits until the step's other effects are done", async () => {
  const { driver, done } = driverOf(
    (event) => ({
      effects: [1, 2].map((number) => ({
        type: event.type === "peer-connected" ? "publish" : "notify",
        notice: number,
        message: number,
      })),
    }),
    {
      onNotice: (number) => done.push(["notice", number]) && number === 1 && driver.onPeerConnected("peer"),
    },
  );
  driver.start();
  await driver.onGossip("peer", message("vote"));
  assert.equal(
    done.filter(([name]) => name !== "refused").join(" "),
    Array(2).fill("notice,1 notice,2 publish,1 publish,2").join(" "),
  );
});

test("driver: it lets others run after 8 ms of messages, and takes none while too many effects wait for the disk", async (t) => {
  let nowMs = 0;
  t.mock.method(performance, "now", () => nowMs);
  const disk = Promise.withResolvers();
  const effectsAt = { 3: [EFFECTS[0]], 4: Array(EFFECTS_WAITING_MAX).fill(EFFECTS[4]) };
  const { driver, events } = driverOf(() => (nowMs += 4) && { effects: effectsAt[events.length] ?? [] }, {
    store: { write: () => disk.promise },
    onNotice() {},
  });
  const answers = times(5, () => driver.onGossip("peer", message("vote")));
  const counts = [];
  for (const _turn of [1, 2, 3]) counts.push(await setImmediate().then(() => events.length));
  disk.resolve();
  await Promise.all(answers);
  assert.deepEqual([...counts, events.length], [2, 4, 4, 5]);
});

test("driver: a read that fails stops the node once, with its evaluations and its timers", async (t) => {
  const time = virtualTime(t);
  const signals = [];
  const effects = [{ type: "evaluate", request: { task: "t" } }, { type: "set-timer", timer: "a", at: 8 }, READ, READ];
  const { driver, done, events } = driverOf(() => ({ effects }), {
    store: { read: () => Promise.reject(new Error("EIO")) },
    judge: (_request, { signal }) => new Promise(() => signals.push(signal)),
  });
  driver.start();
  await time.pass(0);
  await time.pass(100);
  assert.deepEqual([done, events.length, signals[0].aborted], [[["fatal", new Error("EIO")]], 1, true]);
});
