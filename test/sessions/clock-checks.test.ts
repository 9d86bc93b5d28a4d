/** How a sage decides whose time to take, and what a node holds back meanwhile (liveness.md, "Clocks"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hasJumped, onJump, onTimeRequest } from "../../sessions/clock/checking.ts";
import { decideTime } from "../../sessions/clock/decision.ts";
import {
  certainNow,
  clockWarningOf,
  disputingMachinesMs,
  isInFuture,
  isLongBreakUnverified,
  isTimeSuspect,
  mayBeAhead,
  mayOverrule,
  startDoubtMs,
  undisputedNow,
} from "../../sessions/clock/doubt.ts";
import { CLOCK_SAMPLES_MAX, keepSample, largestGroup, readingsOf } from "../../sessions/clock/state.ts";
import { onCommand } from "../../sessions/command.ts";
import { medianOffsetMs, sampleOf, uncertaintyMs } from "../../sessions/liveness/clock.ts";
import { idsOf } from "../support/signers.ts";
import { STARTS_AT } from "./support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const HOUR = 3_600_000;
const NOW = STARTS_AT + 2 * HOUR;
const SOURCES = idsOf(MEMBERS).slice(0, 6);
const ONLY_SAGE = { sages: [{ id: SAGES[0].id, addresses: [] }] };

/**
 * The only sage, which is checking its clock against six members unless `check` is null.
 * @param answers how far ahead each member's clock is
 */
function sageWith({ answers = [], guests = [], check = {}, targetMs = 0, blockAt, council = MEMBERS.slice(6) } = {}) {
  const node = loneNode(SAGES[0], ONLY_SAGE);
  const { m, live } = node;
  const unchecked = { sinceMs: NOW, isWaiting: false, isOutvoted: false, timeSources: SOURCES, expectsOthers: true };
  Object.assign(m.clock, { localMs: NOW, isSage: true, targetMs, offsetMs: targetMs });
  m.clock.check = check && { ...unchecked, hasMemberList: true, earliestMs: -HOUR, confirmedMs: null, ...check };
  m.now = NOW + targetMs;
  answers.forEach((offsetMs, index) => m.clock.samples.set(MEMBERS[index].id, { offsetMs, errorMs: 1, atMs: NOW }));
  guests.forEach((offsetMs, index) => onCommand(m, "", { type: "guest-clock", guest: `${index}`, at: NOW + offsetMs }));
  if (blockAt !== undefined) live.chain.committed = { ...live.chain.committed, at: NOW + blockAt };
  Object.assign(live.ledger, { council: idsOf(council), term: 0 });
  m.effects = [];
  return node;
}

const times = (count, offsetMs) => Array.from({ length: count }, () => offsetMs);
const AFTER_SLEEP = { confirmedMs: 0 };
const BY_SAGE = { council: [SAGES[0]] };

for (const [situation, setting, early, overdue = early] of [
  ["no one has answered", {}, undefined, "provisional 0"],
  ["three of six agree", { answers: times(3, 10_000) }, "confirmed 0"],
  ["two agree", { answers: [0, 0] }, undefined, "confirmed 0"],
  ["two agree and two do not", { answers: [0, 0, HOUR, HOUR] }, undefined, "confirmed 0"],
  ["one agrees and two do not", { answers: [0, -HOUR, -HOUR] }, undefined, "provisional 0"],
  ["all have answered, and most agree", { answers: [0, 0, HOUR, HOUR, -HOUR, -HOUR] }, "confirmed 0"],
  ["four are ahead", { answers: times(4, 10_001) }, "outvoted 10001"],
  ["three are ahead", { answers: times(3, HOUR) }, undefined, "provisional 0"],
  ["a council is ahead", { answers: times(2, HOUR), council: MEMBERS.slice(0, 3) }, undefined, `outvoted ${HOUR}`],
  [
    "a third of a council is ahead",
    { answers: times(2, HOUR), council: MEMBERS.slice(1, 4) },
    undefined,
    "provisional 0",
  ],
  ["a council ties with it", { answers: [HOUR, HOUR, 0], council: MEMBERS.slice(0, 3) }, undefined, "provisional 0"],
  ["two are behind", { answers: times(2, -HOUR) }, undefined, `provisional ${-HOUR}`],
  ["one is behind", { answers: [-HOUR] }, undefined, "provisional 0"],
  ["two are behind the log", { answers: times(2, -HOUR), blockAt: 0 }, undefined, "provisional 0"],
  ["four are behind a log of members", { answers: times(4, -HOUR), blockAt: 0 }, `outvoted ${-HOUR}`],
  ["four are behind its own log", { answers: times(4, -20_001), blockAt: 0, ...BY_SAGE }, undefined, "provisional 0"],
  ["four are barely behind its own log", { answers: times(4, -20_000), blockAt: 0, ...BY_SAGE }, "outvoted -20000"],
  ["it is behind its own log", { answers: times(4, 0), blockAt: HOUR, ...BY_SAGE }, undefined, `provisional ${HOUR}`],
  ["it is barely behind its own log", { blockAt: 10_000, ...BY_SAGE }, undefined, "provisional 0"],
  ["four say that it never slept", { answers: times(4, -HOUR - 10_000), check: AFTER_SLEEP }, "outvoted -3610000"],
  ["four name a time before its sleep", { answers: times(4, -HOUR - 10_001), check: AFTER_SLEEP }, "confirmed 0"],
  ["four name a time after its sleep", { answers: times(4, 10_001), check: AFTER_SLEEP }, "confirmed 0"],
  ["four say that its clock is right now", { answers: times(4, 5), check: { confirmedMs: HOUR } }, "confirmed 5"],
  ["it was outvoted before", { answers: times(4, -HOUR), targetMs: HOUR, check: { isOutvoted: true } }, undefined],
  ["it was outvoted, and has been set right", { check: { isOutvoted: true } }, "confirmed 0"],
] as const)
  test(`a sage's clock: ${situation}: ${early ?? "it waits"}, and in the end ${overdue ?? "nothing changes"}`, () => {
    const { m } = sageWith(setting);
    const decisions = [false, true].map((isOverdue) => decideTime(m, m.clock.check, isOverdue));
    assert.deepEqual(
      decisions.map((decision) => decision && `${decision.basis} ${decision.offsetMs}`),
      [early, overdue],
    );
  });

const disputed = (answers, check) => disputingMachinesMs(sageWith({ answers, check }).m.clock);

test("a sage's clock: machines dispute it with a tie, and once it is confirmed only with a majority", () => {
  assert.deepEqual([disputed([HOUR], {}), disputed([HOUR, 0], {})], [HOUR, undefined]);
  assert.deepEqual([disputed([HOUR], null), disputed([HOUR, HOUR], null)], [undefined, HOUR]);
});

for (const [situation, setting, warning, undisputedMs = 0] of [
  ["all agree", { answers: [0], guests: [0] }, null],
  ["a machine is behind", { answers: [-HOUR] }, { cause: "machines", aheadMs: HOUR }, -HOUR],
  ["a machine is ahead", { answers: [HOUR] }, { cause: "machines", aheadMs: -HOUR }],
  ["a guest is behind", { guests: [-60_001] }, { cause: "guests", aheadMs: 60_001 }, -60_001],
  ["a guest is a minute behind", { guests: [-60_000] }, null],
  ["one of two guests is behind", { guests: [-HOUR, 0] }, null],
  ["a guest is behind, but a machine agrees", { guests: [-HOUR], answers: [0] }, null],
  ["a guest is behind a confirmed clock", { guests: [-HOUR], check: null }, null],
  [
    "two are behind a confirmed clock",
    { guests: [-HOUR, -HOUR], check: null },
    { cause: "guests", aheadMs: HOUR },
    -HOUR,
  ],
  [
    "guests agree with its corrected time",
    { guests: [HOUR, HOUR], targetMs: HOUR, check: null },
    { cause: "corrected", aheadMs: -HOUR },
  ],
  ["it follows members that are ahead", { targetMs: HOUR }, { cause: "outvoted", aheadMs: -HOUR }, -HOUR],
  ["it is waiting for answers", { answers: [HOUR], check: { isWaiting: true } }, null],
] as const)
  test(`a sage's clock: ${situation}: the warning is ${warning?.cause ?? "absent"}`, () => {
    const { m } = sageWith(setting);
    assert.deepEqual([clockWarningOf(m), undisputedNow(m) - m.now], [warning, undisputedMs]);
  });

const doubts = (setting) => {
  const { m } = sageWith(setting);
  return { start: startDoubtMs(m), keys: m.now - certainNow(m), isLong: isLongBreakUnverified(m) };
};

test("a sage's clock: until a machine answers, a break counts as no time, for 30 s or for as long as one is expected", () => {
  const NONE = { start: 0, keys: 0, isLong: false };
  assert.deepEqual(doubts({ check: { sinceMs: NOW - 29_999 } }), { start: HOUR, keys: HOUR, isLong: true });
  assert.deepEqual(doubts({ check: { sinceMs: NOW - 30_000 } }), { start: 0, keys: HOUR, isLong: true });
  assert.deepEqual(doubts({ check: { earliestMs: -300_000 } }), { start: 300_000, keys: 300_000, isLong: false });
  assert.deepEqual(doubts({ check: { expectsOthers: false, sinceMs: NOW - 29_999 } }), { ...NONE, keys: HOUR });
  assert.deepEqual(doubts({ check: { expectsOthers: false, sinceMs: NOW - 30_000 } }), NONE);
  assert.deepEqual(doubts({ answers: [0], check: { isWaiting: true } }), { ...NONE, start: HOUR });
  assert.deepEqual(doubts({ answers: [-20_000] }), { start: 20_000, keys: 20_000, isLong: false });
  for (const setting of [{ answers: [0] }, { check: null }, { check: { isOutvoted: true } }])
    assert.deepEqual(doubts(setting), NONE);
});

for (const [situation, setting, expected] of [
  ["is confirmed", { check: null, answers: [-HOUR, -HOUR] }, ["overrules"]],
  ["is undisputed", { blockAt: 20_000 }, ["overrules"]],
  ["is behind the log", { blockAt: 20_001 }, ["suspect"]],
  ["waits for answers", { check: { isWaiting: true } }, ["suspect", "ahead"]],
  ["is behind a machine", { answers: [HOUR] }, ["suspect"]],
  ["is ahead of a machine", { answers: [-HOUR], blockAt: -HOUR + 10_000 }, ["suspect", "ahead"]],
  ["is ahead of a machine that is behind the log", { answers: [-HOUR], blockAt: -HOUR + 10_001 }, ["suspect"]],
  ["follows the members", { targetMs: HOUR }, []],
] as const)
  test(`a sage's clock: it ${situation}: ${expected.join(" and ") || "it overrules no council"}`, () => {
    const { m } = sageWith(setting);
    const found = { suspect: isTimeSuspect(m), ahead: mayBeAhead(m), overrules: mayOverrule(m) };
    assert.deepEqual(
      Object.keys(found).filter((name) => found[name]),
      expected,
    );
  });

const isFuture = (check, aheadMs) => isInFuture(sageWith({ check }).m, NOW + aheadMs);

test("a sage's clock: a block is in the future from 30 seconds on, if the sage is sure of its time", () => {
  assert.deepEqual(
    [isFuture(null, 30_000), isFuture(null, 30_001), isFuture({}, HOUR), isFuture({ isOutvoted: true }, HOUR)],
    [false, true, false, true],
  );
});

test("a sage's clock: the organizer chooses a time, and machines and guests no longer dispute it", () => {
  for (const [clock, targetMs, warning] of [
    ["own", 0, null],
    ["contest", -HOUR, { cause: "corrected", aheadMs: HOUR }],
  ]) {
    const { m, take } = sageWith({ targetMs: -HOUR, answers: times(3, HOUR), guests: times(3, HOUR) });
    onCommand(m, "request", { type: "trust-clock", clock });
    assert.deepEqual(take("reply"), [
      { type: "reply", request: "request", body: { type: "clock-noted" }, final: true },
    ]);
    assert.deepEqual([m.clock.targetMs, m.clock.warning, isTimeSuspect(m)], [targetMs, warning, false]);
  }
});

test("a sage's clock: the organizer cannot go back behind the log", () => {
  const { m, take } = sageWith({ targetMs: HOUR, blockAt: HOUR });
  onCommand(m, "request", { type: "trust-clock", clock: "own" });
  assert.equal(take("reply")[0].body.code, "clock-disputed");
  assert.equal(m.clock.targetMs, HOUR);
  onCommand(m, "request", { type: "trust-clock", clock: "contest" });
  assert.equal(take("reply")[0].body.type, "clock-noted");
});

test("a jump: ten seconds back is one, and so is ten seconds more than a node's longest silence", () => {
  const { m, live } = sageWith();
  const jumps = (...steps) => steps.map((byMs) => hasJumped(m, NOW + byMs));
  assert.deepEqual(jumps(-10_001, -10_000, 20_000, 20_001), [true, false, false, true]);
  live.leading = {};
  assert.deepEqual(jumps(10_700, 10_701), [false, true]);
  m.live = null;
  m.clock.dueAtMs = NOW + HOUR;
  assert.deepEqual(jumps(HOUR + 10_000, HOUR + 10_001), [false, true]);
});

test("a jump: a sage's clock is set back: the contest's time runs on, and what the others said still holds", () => {
  const check = { confirmedMs: 0, sinceMs: NOW - 100 };
  const { m, notices, sent } = sageWith({ answers: [3], guests: [4], check });
  m.clock.dueAtMs = NOW + 500;
  onJump(m, NOW - HOUR);
  const { offsetMs, targetMs, dueAtMs, samples, guests } = m.clock;
  assert.deepEqual([offsetMs, targetMs, dueAtMs], [HOUR, HOUR, NOW - HOUR + 500]);
  assert.deepEqual(
    [...samples.values(), ...guests.values()].map((sample) => [sample.offsetMs, sample.atMs]),
    [3, 4].map((ms) => [HOUR + ms, NOW - HOUR]),
  );
  const { sinceMs, earliestMs, confirmedMs } = m.clock.check;
  assert.deepEqual([sinceMs, earliestMs, confirmedMs], [NOW - HOUR - 100, 0, HOUR]);
  assert.deepEqual(notices(), [{ type: "clock-changed", warning: { cause: "outvoted", aheadMs: -HOUR } }]);
  assert.deepEqual(sent(), []);
});

test("a jump: a member's clock that was ahead is set right: it drops the correction, and measures again", () => {
  const { m, live, sent } = sageWith({ answers: [-HOUR], targetMs: -HOUR, check: null });
  m.clock.isSage = false;
  live.chain.committed = { ...live.chain.committed, councils: [SOURCES] };
  onJump(m, NOW - HOUR - 2000);
  assert.deepEqual([m.clock.targetMs, m.clock.offsetMs, m.clock.samples.size], [0, 2000, 0]);
  assert.deepEqual(
    sent(),
    SOURCES.map((to) => ({ to, kind: "time-request", at: NOW - HOUR - 2000 })),
  );
});

test("a jump: forwards, a clock that was behind by that much has been set right, and any other is checked", () => {
  for (const [byMs, targetMs] of [
    [HOUR - 10_000, 0],
    [HOUR - 10_001, HOUR],
  ]) {
    const { m } = sageWith({ targetMs: HOUR, check: null });
    onJump(m, NOW + byMs);
    const { earliestMs, confirmedMs, isWaiting } = m.clock.check;
    assert.deepEqual([m.clock.targetMs, earliestMs, confirmedMs, isWaiting], [targetMs, HOUR - byMs, targetMs, true]);
  }
});

test("a jump: a second one during a check keeps the earlier bound, and confirms nothing", () => {
  for (const confirmedMs of [null, 500]) {
    const { m } = sageWith({ check: { confirmedMs } });
    onJump(m, NOW + HOUR);
    assert.deepEqual([m.clock.check.earliestMs, m.clock.check.confirmedMs], [-2 * HOUR, confirmedMs]);
  }
});

test("clock samples: an answer bounds the offset by half its round trip, unless it took too long", () => {
  const { m } = sageWith();
  const after = (rttMs) => sampleOf(m, { at: NOW - rttMs, clock: NOW + 100 });
  assert.deepEqual(after(0), { offsetMs: 100, errorMs: 1, atMs: NOW });
  assert.deepEqual(after(2498), { offsetMs: 1349, errorMs: 1250, atMs: NOW });
  assert.deepEqual([after(-1), after(2500)], [undefined, undefined]);
});

test("clock samples: a member follows the median with its own clock, but not one member or a tiny difference", () => {
  for (const [answers, offsetMs, uncertainty] of [
    [[], 0, null],
    [[500], 0, 501],
    [[900, 500], 500, 501],
    [[900, 101, 500], 301, 501],
    [[6, 6], 0, 7],
    [[-7, -7], -7, 8],
  ]) {
    const { m, live } = sageWith({ answers });
    assert.deepEqual([medianOffsetMs(m, live), uncertaintyMs(m)], [offsetMs, uncertainty]);
  }
});

test("clock samples: the newest 64 are kept, for five minutes", () => {
  const { clock } = sageWith().m;
  for (const node of [...Array(CLOCK_SAMPLES_MAX).keys(), 0, 64]) keepSample(clock.samples, node, { atMs: NOW - node });
  assert.deepEqual([...clock.samples.keys()].toSpliced(1, 61), [2, 0, 64]);
  clock.localMs += 299_999;
  assert.deepEqual(readingsOf(clock), [[0, undefined]]);
  clock.localMs += 1;
  assert.deepEqual(readingsOf(clock), []);
});

test("clock samples: the largest group is the earliest of its size, and has its median", () => {
  const readings = [50_000, 10_000, 0, 70_000, 20_000, 60_000].map((offsetMs, node) => [node, offsetMs]);
  assert.deepEqual(largestGroup(readings), { nodes: [2, 1, 4], offsetMs: 10_000 });
});

test("a request for the time: a sage tells only another sage whether its clock is confirmed", () => {
  const { m, sent } = loneNode(SAGES[0]);
  Object.assign(m.clock, { isSage: true, check: null });
  const answersTo = ({ id }) => {
    onTimeRequest(m, { at: NOW }, id);
    return sent().map(({ kind }) => kind);
  };
  assert.deepEqual(answersTo(SAGES[1]), ["clock-report", "time-answer"]);
  assert.deepEqual(answersTo(MEMBERS[0]), ["time-answer"]);
});
