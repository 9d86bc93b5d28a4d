/** The worked examples of docs/internals/results.md, in its order. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { finalizationInForce, finalSetOf, findingsOf } from "../../../protocol/result/finalization.ts";
import { addFact, resultOf } from "../../../protocol/result/result.ts";
import {
  basisWith,
  councilStamp,
  decision,
  endsAt,
  MINUTE,
  minute,
  outcomesOf,
  SECOND,
  stamp,
  start,
  submission,
} from "./facts.ts";

test("result, rule 1: a removal accepts the facts that it names and their predecessors, whatever their dates", () => {
  const by = "standby";
  const facts = [
    decision("first", 5, endsAt(70), { by }),
    decision("last", 8, { type: "notice", problem: null, text: "Hello" }, { by, previous: "first" }),
    decision("forged", 9, endsAt(200), { by, previous: "last" }),
    submission("s", 0.5),
    councilStamp("s", 80),
    stamp("s", 80),
    stamp("s", 1, { by }),
  ];
  const removed = new Map([[by, { at: minute(15), accepts: ["last"] }]]);
  assert.equal(resultOf(basisWith(), facts, removed).timeline.durationMs, 70 * MINUTE);
  assert.deepEqual(outcomesOf(facts, basisWith(), removed), ["s practice 80"]);
  assert.deepEqual(outcomesOf(facts), ["s counts 1"]);
});

const rejecting = (fields) =>
  decision("no", 55, { type: "reject-outage", machine: "laptop", from: minute(20), out: true, reason: "", ...fields });

test("result, rule 1: a locked-out machine's receipt counts if the team's time agrees, until it is rejected", () => {
  const facts = [submission("s", 10), councilStamp("s", 80), stamp("s", 80), stamp("s", 10, { by: "standby" })];
  const removed = new Map([["standby", { at: minute(5), accepts: [] }]]);
  const { time } = resultOf(basisWith(), facts, removed).outcomes.get("s");
  assert.deepEqual([time.at, time.source, time.stamp.by], [minute(10), "locked-out", "standby"]);
  const after = (fields) =>
    outcomesOf([...facts, rejecting({ from: 0, until: minute(60), ...fields })], basisWith(), removed);
  assert.deepEqual(after({ machine: "standby", lockedOut: true }), ["s practice 80"]);
  assert.deepEqual(after({ machine: "other", lockedOut: true }), ["s counts 10"]);
  assert.deepEqual(after({}), ["s counts 10"], "a council's times are another matter");
});

test("result, rule 1: a laptop that was only replaced still stamps, but no longer decides", () => {
  const facts = [
    decision("before", 5, endsAt(70)),
    decision("after", 20, endsAt(90)),
    submission("s", 65),
    stamp("s", 65),
  ];
  const replaced = new Map([["laptop", { at: minute(10) }]]);
  assert.equal(resultOf(basisWith(), facts, replaced).timeline.durationMs, 70 * MINUTE);
  assert.deepEqual(outcomesOf(facts, basisWith(), replaced), ["s counts 65"]);
});

test("result, rule 2: two extensions do not add up, and the overruled one is listed until it is replaced", () => {
  const facts = [decision("hall", 30, endsAt(70)), decision("lab", 31, endsAt(65), { by: "standby" })];
  const result = resultOf(basisWith(), facts);
  const overruled = () => result.decided.overruled.get("extend")?.map(({ id }) => id);
  assert.deepEqual([result.timeline.durationMs, overruled()], [65 * MINUTE, ["hall"]]);
  addFact(result, decision("both", 40, endsAt(75), { replaces: ["hall", "lab"] }));
  assert.deepEqual([result.timeline.durationMs, overruled()], [75 * MINUTE, undefined]);
});

for (const [what, councilAt, outcome] of [
  ["a council that is three seconds ahead is believed", 10 - 3 * SECOND, "s counts 9.95"],
  ["one that is six seconds ahead is not", 10 - 6 * SECOND, "s counts 10"],
  ["one that is late changes nothing", 59, "s counts 10"],
]) {
  test(`result, rule 3: ${what}`, () => {
    assert.deepEqual(outcomesOf([submission("s", 1), councilStamp("s", councilAt), stamp("s", 10)]), [outcome]);
  });
}

test("result, rule 3: the five seconds of several councils do not add up", () => {
  const stamps = [3, 6, 9].map((seconds) => councilStamp("s", 10 - seconds * SECOND));
  for (const ordered of [stamps, stamps.toReversed()])
    assert.deepEqual(outcomesOf([submission("s", 1), ...ordered, stamp("s", 10)]), ["s counts 9.95"]);
});

test("result, rule 3: a council's time is provisional until an organizer's machine has seen the submission", () => {
  const facts = [submission("s", 1), councilStamp("s", 1)];
  assert.deepEqual(outcomesOf(facts), ["s counts 1"]);
  assert.deepEqual(outcomesOf([...facts, stamp("s", 68)]), ["s practice 68"]);
});

test("result, rule 3: a council cannot date a submission before the team's own time", () => {
  assert.deepEqual(outcomesOf([submission("s", 30), councilStamp("s", 1)]), ["s counts 30"]);
});

test("result, rule 3: the team and the council agree against a slow clock: that is marked, and a person can overrule it", () => {
  const facts = [submission("s", 30), councilStamp("s", 30), stamp("s", 29)];
  const { time } = resultOf(basisWith(), facts).outcomes.get("s");
  assert.deepEqual([time.at, time.source], [minute(30), "vouched"]);
  assert.deepEqual(outcomesOf([...facts, rejecting({ until: minute(30) })]), ["s counts 29"]);
  const correction = { type: "correct-clock", machine: "laptop", from: 0, until: minute(60), byMs: -MINUTE };
  assert.deepEqual(outcomesOf([...facts, decision("clock", 55, correction)]), ["s counts 28"]);
  assert.deepEqual(outcomesOf([...facts, councilStamp("s", 29)]), ["s counts 29"], "only the first receipt may agree");
});

test("result, rule 4: a council's word counts without any outage, and one decision rejects a period", () => {
  const facts = [19, 25, 30, 31].flatMap((at) => [
    submission(`s${at}`, at, { team: `team ${at}` }),
    stamp(`s${at}`, 40, { by: at === 25 ? "standby" : "laptop", councilAt: at, vouched: true }),
  ]);
  assert.deepEqual(outcomesOf(facts), ["s19 counts 19", "s25 counts 25", "s30 counts 30", "s31 counts 31"]);
  const rejected = [...facts, rejecting({ until: minute(30) })];
  assert.deepEqual(outcomesOf(rejected), ["s19 counts 19", "s25 counts 39.92", "s30 counts 39.92", "s31 counts 31"]);
  const undone = { ...rejecting({ until: minute(30), out: false }), id: "undo", counter: minute(56) };
  assert.deepEqual(outcomesOf([...rejected, undone]), outcomesOf(facts));
});

/** A stamp of protocol 7, which an unfinished contest still has. */
const found = (fact, councilAt) => stamp(fact, 40, { councilAt, outage: [20, 40], open: true });

test("result, rule 4: an outage makes the council's stamps that it names count, until it is rejected", () => {
  const facts = [
    submission("inside", 25),
    councilStamp("inside", 25),
    found("inside", 25),
    submission("outside", 5, { team: "bo" }),
    councilStamp("outside", 5),
    found("outside", 5),
    submission("unnamed", 25, { team: "cy" }),
    councilStamp("unnamed", 25),
    stamp("unnamed", 50),
  ];
  assert.deepEqual(outcomesOf(facts), ["inside counts 25", "outside counts 40", "unnamed counts 50"]);
  const rejection = { type: "reject-outage", machine: "laptop", from: minute(20), out: true, reason: "" };
  assert.equal(outcomesOf([...facts, decision("no", 55, rejection)])[0], "inside counts 39.92");
});

test("result, rule 4: a submission keeps its time, whether the outage lasts minutes or a year", () => {
  for (const until of [30, 3 * 60, 365 * 24 * 60]) {
    const late = stamp("s", until, { councilAt: 25, outage: [20, until], open: true });
    assert.deepEqual(outcomesOf([submission("s", 25), councilStamp("s", 25), late]), ["s counts 25"]);
  }
});

test("result, rule 4: rejecting an outage keeps a draft before a solution from the outage's last seconds", () => {
  const facts = [submission("draft", 25), found("draft", 25), submission("solution", 39.95)];
  const timely = [councilStamp("solution", 39.95), stamp("solution", 40)];
  const rejection = decision("no", 45, { type: "reject-outage", machine: "laptop", from: minute(20), out: true });
  assert.deepEqual(outcomesOf([...facts, ...timely, rejection]), ["draft counts 39.92", "solution counts 39.95"]);
});

test("result, rule 4: two machines name the same stamp: rejecting either outage is enough", () => {
  const byStandby = stamp("s", 40, { by: "standby", councilAt: 25, outage: [21, 40] });
  const rejection = decision("no", 45, { type: "reject-outage", machine: "laptop", from: minute(20), out: true });
  assert.deepEqual(outcomesOf([submission("s", 25), found("s", 25), byStandby, rejection]), ["s counts 39.92"]);
});

test("result, rule 4: only a council took the contest to be open: that rests on its outage, however true the time", () => {
  const facts = [decision("end", 30, endsAt(30)), submission("s", 39.95), found("s", 39.95)];
  const { status, time } = resultOf(basisWith(), facts).outcomes.get("s");
  assert.deepEqual([status, time.source, time.stamp.by], ["counts", "vouched", "laptop"]);
  const rejection = decision("no", 45, { type: "reject-outage", machine: "laptop", from: minute(20), out: true });
  assert.deepEqual(outcomesOf([...facts, rejection]), ["s practice 39.95"]);
});

test("result, rule 4: a stamp from after the outage is not believed", () => {
  const late = stamp("s", 50, { councilAt: 42, outage: [20, 40] });
  assert.deepEqual(outcomesOf([submission("s", 42), councilStamp("s", 42), late]), ["s counts 50"]);
});

test("result, rule 4: a wrong attempt with a future date stays before the solution", () => {
  const facts = [submission("wrong", 59), found("wrong", 22), submission("right", 30), found("right", 30)];
  assert.deepEqual(outcomesOf(facts), ["right counts 30", "wrong counts 22"]);
});

test("result, rule 4: rejecting an outage does not give a team a new window", () => {
  const facts = [start("start", 21), found("start", 21), submission("late", 38), stamp("late", 40)];
  const rejection = decision("no", 45, { type: "reject-outage", machine: "laptop", from: minute(20), out: true });
  assert.deepEqual(outcomesOf([...facts, rejection], basisWith({ windowMs: 15 * MINUTE })), ["late practice 40"]);
});

test("result, rule 2: a later resume ends a pause that a wrong clock had prolonged", () => {
  const early = { ...decision("right", 20, { type: "resume", from: minute(10) }), counter: minute(91) };
  const facts = [decision("stop", 10, { type: "pause", reason: "" }), decision("wrong", 90, { type: "resume" }), early];
  assert.deepEqual(resultOf(basisWith({}), facts).timeline.pauses, [{ from: minute(10), until: minute(20) }]);
});

test("result, rule 2: a pause counts only from the start", () => {
  const facts = [decision("stop", -600, { type: "pause", reason: "" }), decision("go", 10, { type: "resume" })];
  assert.deepEqual(resultOf(basisWith({}), facts).timeline.pauses, [{ from: minute(0), until: minute(10) }]);
});

test("result, rule 2: a resume by a clock that is behind leaves the earlier pauses alone", () => {
  const facts = [
    decision("stop", 10, { type: "pause", reason: "" }),
    decision("go", 30, { type: "resume", from: minute(10) }),
    decision("stop again", 40, { type: "pause", reason: "" }),
    { ...decision("behind", 5, { type: "resume", from: minute(40) }), counter: minute(41) },
  ];
  assert.deepEqual(resultOf(basisWith({}), facts).timeline.pauses, [{ from: minute(10), until: minute(30) }]);
});

test("result, rule 5: the organizer can accept a team's own time, and correct a machine's clock", () => {
  const facts = [submission("s", 59), stamp("s", 63)];
  const accepted = { type: "accept-time", submission: "s", at: minute(59) };
  const corrected = {
    type: "correct-clock",
    machine: "laptop",
    from: minute(0),
    until: minute(70),
    byMs: -10 * MINUTE,
  };
  assert.deepEqual(outcomesOf(facts), ["s practice 63"]);
  assert.deepEqual(outcomesOf([...facts, decision("d", 70, accepted)]), ["s counts 59"]);
  assert.deepEqual(outcomesOf([...facts, decision("d", 70, corrected)]), ["s counts 53"]);
});

test("result, rule 6: a room that has not heard of an early end keeps its submissions", () => {
  const facts = [decision("end", 30, endsAt(30)), submission("s", 35)];
  assert.deepEqual(outcomesOf([...facts, stamp("s", 35, { by: "standby", open: true })]), ["s counts 35"]);
  assert.deepEqual(outcomesOf([...facts, stamp("s", 35)]), ["s practice 35"]);
});

test("result, rule 6: reopening the contest does not make earlier practice count", () => {
  const facts = [
    submission("s", 62),
    stamp("s", 62),
    submission("t", 66),
    stamp("t", 66),
    decision("d", 65, endsAt(90)),
  ];
  assert.deepEqual(outcomesOf(facts), ["s practice 62", "t counts 66"]);
});

test("result, rule 6: after a reset, only the new login counts", () => {
  const reset = { type: "teams", teams: [{ id: "ann", revision: 1, displayName: "Ann", login: "new" }] };
  const facts = [
    decision("reset", 10, reset),
    submission("before", 5),
    stamp("before", 5),
    submission("thief", 15),
    stamp("thief", 15),
    submission("owner", 20, { login: "new" }),
    stamp("owner", 20),
  ];
  assert.deepEqual(outcomesOf(facts), ["before counts 5", "owner counts 20", "thief old-login 15"]);
});

test("result, rule 7: a window opens at the team's earliest start, even if it started in two rooms", () => {
  const facts = [
    start("hall", 10),
    stamp("hall", 10),
    start("lab", 20),
    stamp("lab", 20, { by: "standby" }),
    ...[5, 24, 26].flatMap((at) => [submission(`s${at}`, at), stamp(`s${at}`, at)]),
  ];
  const basis = basisWith({ windowMs: 15 * MINUTE });
  assert.deepEqual(outcomesOf(facts, basis), ["s24 counts 24", "s26 practice 26", "s5 not-started 5"]);
});

test("result, rule 7: a locked-out machine's receipt for a start counts, but not before the team's own time", () => {
  const removed = new Map([["standby", { at: minute(1), accepts: [] }]]);
  const opening = (at) => {
    const facts = [start("s", 10), stamp("s", 40), stamp("s", at, { by: "standby" })];
    return resultOf(basisWith({ windowMs: 15 * MINUTE }), facts, removed).timeline.starts.ann;
  };
  assert.deepEqual([opening(12), opening(2)], [minute(12), minute(10)]);
});

test("result, rule 8: the earliest submissions use up the limit, and one that comes too soon counts later", () => {
  const facts = [30, 10.5, 10].flatMap((at) => [submission(`s${at}`, at), stamp(`s${at}`, at)]);
  const basis = basisWith({ submissionsMax: 2, intervalMs: MINUTE });
  assert.deepEqual(outcomesOf(facts, basis), ["s10 counts 10", "s10.5 counts 10.92", "s30 too-many 30"]);
});

test("result, rule 8: a submission that would have had to wait past the end is practice", () => {
  const facts = [59.5, 59.6].flatMap((at) => [submission(`s${at}`, at), stamp(`s${at}`, at)]);
  assert.deepEqual(outcomesOf(facts, basisWith({ intervalMs: MINUTE })), ["s59.5 counts 59.5", "s59.6 practice 60.42"]);
});

test("result, rule 9: a finalization keeps its set, and takes effect only with all of its parts", () => {
  const [hall, lab] = ["a", "b"].map((digit) => digit.repeat(64));
  const result = resultOf(basisWith(), [submission(hall, 10), stamp(hall, 10)]);
  const finalize = (id, at) => {
    const [part] = findingsOf(result, [], () => undefined);
    addFact(result, decision(id, at, { type: "finalize", board: id, parts: [`${id}/part`] }));
    return () => addFact(result, { type: "findings", id: `${id}/part`, ...part });
  };
  const final = () => [...finalSetOf(result, finalizationInForce(result)).submissions.keys()];
  finalize("first", 65)();
  for (const fact of [submission(lab, 20), stamp(lab, 20, { by: "standby" })]) addFact(result, fact);
  assert.deepEqual(final(), [hall]);
  const deliverPart = finalize("second", 90);
  assert.deepEqual(final(), [hall]);
  deliverPart();
  assert.deepEqual(final(), [hall, lab]);
});
