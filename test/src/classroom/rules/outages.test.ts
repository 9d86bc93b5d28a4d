/** Who is affected by an outage, and what giving the time back does. Times are in minutes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { elapsedMs, ownTimeline } from "../../../../protocol/contest/index.ts";
import { compensationFor, isMereStall, outageReport } from "../../../../src/classroom/rules/outages/index.ts";

const MINUTE = 60_000;
const EXAM = { startsAt: 10 * MINUTE, durationMs: 60 * MINUTE };
const off = (from, until, answer) => ({ by: "host", from: from * MINUTE, until: until * MINUTE, answer });
const visit = (at, device = "desk", host = "host") => ({ at: at * MINUTE, device, host });
const moved = (...times) => ({ ...visit(times.at(-1)), movedAt: times.map((at) => at * MINUTE) });
const pupil = (team, ...visits) => ({ team, name: team, visits, hasSubmitted: false });
const report = (outages, attendees, timeline = EXAM, dependsOnHost = true) =>
  outageReport({ timeline, outages, attendees, dependsOnHost });

const AFFECTED = [
  ["closed the tab", off(60, 75), [visit(10)], "10 not-back"],
  ["came back", off(60, 75), [visit(76)], "10"],
  ["reached a standby, and came back", off(60, 75), [moved(62, 76)], "2"],
  ["used a standby only in another outage", off(60, 75), [moved(20, 30, 76)], "10"],
  ["came back on a phone only", off(60, 75), [visit(10), visit(76, "phone")], "10 other-device"],
  ["tried a phone the day before", off(60, 75), [visit(1, "phone"), visit(76)], "10"],
  ["never came, and the outage covered the end", off(60, 75), [], "10 never-seen"],
  ["never came, but could have", off(20, 30), [], undefined],
  ["the outage ended before the start", off(0, 9), [visit(1)], undefined],
  ["the outage began at the bell", off(70.02, 75), [visit(10)], "0 not-back"],
  ["the outage began after the end", off(71, 75), [visit(10)], undefined],
  ["got the time back, and is still away", off(60, 75, "give-back"), [visit(10)], "0 not-back"],
  ["got the time back, and came", off(60, 75, "give-back"), [visit(76)], undefined],
  ["the teacher accepted the results", off(60, 75, "accept"), [visit(10)], undefined],
] as const;
for (const [situation, outage, visits, expected] of AFFECTED)
  test(`outages: ${situation}: ${expected ?? "nothing to report"}`, () => {
    const [affected] = report([outage], [pupil("ada", ...visits)])?.teams ?? [];
    assert.equal(affected && `${affected.lostMs / MINUTE} ${affected.absence ?? ""}`.trim(), expected);
  });

test("outages: a contest that runs without its organizer: only that host's guests are affected", () => {
  const attendees = [pupil("here", visit(10)), pupil("elsewhere", visit(10, "desk", "other")), pupil("absent")];
  assert.deepEqual(
    report([off(60, 75)], attendees, EXAM, false).teams.map(({ team }) => team),
    ["here"],
  );
});

test("outages: a standby that no one uses costs nothing, but a host that everyone has left does", () => {
  const atOther = visit(76, "desk", "other");
  assert.equal(report([off(60, 75)], [pupil("ada", atOther), pupil("absent")]), null);
  assert.equal(
    report([off(60, 75)], [pupil("ada", { ...atOther, formerHosts: ["host"] })]).teams[0].lostMs,
    10 * MINUTE,
  );
});

test("giving time back: an outage across the end reopens the exam for the whole class", () => {
  const open = report([off(60, 75)], [pupil("ada", visit(16))]);
  assert.deepEqual(compensationFor(open, EXAM, 80 * MINUTE, true), { extensionMs: 20 * MINUTE, extraTimes: [] });
});

test("giving time back: the end moves only by the time that the slowest page needed to reach a standby", () => {
  const open = report([off(20, 30)], [pupil("ada", moved(21, 31)), pupil("ben", moved(22, 31))]);
  assert.deepEqual(compensationFor(open, EXAM, 40 * MINUTE, true), { extensionMs: 2 * MINUTE, extraTimes: [] });
});

test("giving time back: a guest who did not reach the standby gets extra time, and moves no one else's end", () => {
  const open = report([off(20, 30)], [pupil("ada", moved(21, 31)), pupil("ben", visit(31))]);
  const extraTimes = [{ team: "ben", extraMs: 9 * MINUTE }];
  assert.deepEqual(compensationFor(open, EXAM, 40 * MINUTE, true), { extensionMs: MINUTE, extraTimes });
});

const carried = (from, until) => ({ ...visit(31), carried: [{ from: from * MINUTE, until: until * MINUTE }] });
const withNodes = (outage, attendees, blockAt = 25) =>
  outageReport({ timeline: EXAM, outages: [outage], attendees, dependsOnHost: false, blockTimes: [blockAt * MINUTE] });

for (const [situation, attendee, blockAt, lostMinutes] of [
  ["was carried within half a minute", pupil("ada", carried(20.5, 30.2)), 25, undefined],
  ["reached a standby within half a minute", pupil("ada", moved(20.5, 31)), 25, undefined],
  ["lost her carriers too", pupil("ada", carried(20.5, 26)), 25, 4.5],
  ["was carried by nodes that had no council", pupil("ada", carried(20.5, 30.2)), 20, 10],
  ["was carried in an earlier outage", pupil("ada", carried(12, 15)), 25, 10],
  ["got a receipt, and closed her page", { ...pupil("ada", visit(10)), loggedAt: [27 * MINUTE, 35 * MINUTE] }, 27, 3],
  ["got a receipt as the laptop woke", { ...pupil("ada", visit(31)), loggedAt: [29.99 * MINUTE] }, 29.99, 10],
  ["was carried, with no block until the laptop woke", pupil("ada", carried(20.5, 30.2)), 29.99, 10],
  ["was carried from just before the laptop woke", pupil("ada", carried(29.5, 30.2)), 29.75, 9.5],
] as const)
  test(`outages: a guest ${situation}: she loses only the time in which she could not submit`, () => {
    const [affected] = withNodes(off(20, 30), [attendee], blockAt)?.teams ?? [];
    assert.equal(affected && affected.lostMs / MINUTE, lostMinutes);
  });

test("outages: a page changes to a carrier in the last minutes: even that short time is lost", () => {
  const ada = pupil("ada", { ...carried(68.5, 76), at: 76 * MINUTE });
  assert.equal(withNodes(off(68, 75), [ada], 69).teams[0].lostMs, MINUTE / 2);
});

test("giving time back: nodes carried all guests but one: only he is listed, and only he gets time", () => {
  const open = withNodes(off(20, 30), [pupil("ada", carried(20.5, 30.2)), pupil("ben", visit(31))]);
  assert.deepEqual(open.teams, [{ team: "ben", name: "ben", lostMs: 10 * MINUTE }]);
  const extraTimes = [{ team: "ben", extraMs: 10 * MINUTE }];
  assert.deepEqual(compensationFor(open, EXAM, 40 * MINUTE, true), { extensionMs: 0, extraTimes });
});

test("outages: the standby goes off too: the time until she is back at the laptop is lost", () => {
  const outages = [off(20, 50), { ...off(23, 55), by: "standby" }];
  const ada = pupil("ada", { ...moved(21, 51), formerHosts: ["standby"] });
  assert.equal(report(outages, [ada], EXAM, false).teams[0].lostMs, 29 * MINUTE);
});

const atStandby = (at, device) => ({ ...moved(at), device, host: "standby" });

for (const dependsOnHost of [true, false])
  for (const [situation, visits, lostMinutes] of [
    ["reaches the standby late, and stays", [{ ...atStandby(26, "desk"), formerHosts: ["host"] }], 6],
    ["reaches it at once, and stays", [{ ...atStandby(20.5, "desk"), formerHosts: ["host"] }], undefined],
    ["reaches it only after the outage", [{ ...atStandby(35, "desk"), formerHosts: ["host"] }], 10],
    ["had moved there before", [{ ...atStandby(15, "desk"), formerHosts: ["host"] }], undefined],
    ["signs in there late with another browser", [visit(10), atStandby(26, "phone")], 6],
  ] as const)
    test(`outages: a guest ${situation}, with ${dependsOnHost ? "no " : ""}nodes that judge`, () => {
      const [affected] = report([off(20, 30)], [pupil("ada", ...visits)], EXAM, dependsOnHost)?.teams ?? [];
      assert.equal(affected && affected.lostMs / MINUTE, lostMinutes);
    });

const standbyOff = (from, until) => ({ ...off(from, until), by: "standby" });
const wentAndReturned = (...times) => ({ ...moved(...times), at: 61 * MINUTE, formerHosts: ["standby"] });

for (const [situation, outage] of [
  ["later", standbyOff(40, 60)],
  ["earlier", standbyOff(11, 19)],
] as const)
  test(`outages: the standby has helped once, and is off ${situation}: those at the laptop lose nothing`, () => {
    const attendees = [pupil("ada", wentAndReturned(20.2, 31)), pupil("ben", visit(61))];
    assert.equal(report([off(20, 30, "accept"), outage], attendees), null);
  });

test("giving time back: only one guest was at the standby when it stopped: the others' end stays", () => {
  const open = report([standbyOff(40, 60)], [pupil("ada", wentAndReturned(20, 45)), pupil("ben", visit(61))]);
  assert.deepEqual(open.teams, [{ team: "ada", name: "ada", lostMs: 5 * MINUTE, reachedStandby: true }]);

  const stuck = report([standbyOff(40, 60)], [pupil("ada", visit(61, "desk", "standby")), pupil("ben", visit(61))]);
  const extraTimes = [{ team: "ada", extraMs: 20 * MINUTE }];
  assert.deepEqual(compensationFor(stuck, EXAM, 62 * MINUTE, true), { extensionMs: 0, extraTimes });
});

test("giving time back: both machines are off at once: that time counts once", () => {
  const attendees = [pupil("ada", visit(61)), pupil("ben", visit(61, "desk", "standby"))];
  const open = report([off(40, 50), standbyOff(40, 50)], attendees);
  assert.deepEqual(compensationFor(open, EXAM, 62 * MINUTE, true), { extensionMs: 10 * MINUTE, extraTimes: [] });

  const afterMoving = report([off(20, 50), standbyOff(23, 55)], [pupil("ada", wentAndReturned(21, 51))]);
  assert.equal(afterMoving.teams[0].lostMs, 29 * MINUTE);
});

test("outages: the laptop is off, and then the standby that a guest has always used: she loses that time", () => {
  const open = report([off(20, 50), standbyOff(23, 55)], [pupil("ada", wentAndReturned(51))], EXAM, false);
  assert.equal(open.teams[0].lostMs, 28 * MINUTE);
});

const COMPENSATED = [
  ["in the middle", EXAM, off(20, 30), 31, true, 49],
  ["across the end", EXAM, off(60, 75), 80, true, 10],
  ["after the hidden tests", EXAM, off(60, 75), 80, false, 10],
  ["partly in a pause", { ...EXAM, pauses: [{ from: 25 * MINUTE, until: 35 * MINUTE }] }, off(20, 30), 40, true, 45],
  ["only in extra time", { ...EXAM, extraMs: { ada: 20 * MINUTE } }, off(80, 95), 100, true, 10],
  ["in a window", { ...EXAM, windowMs: 20 * MINUTE, starts: { ada: 15 * MINUTE } }, off(30, 40), 45, true, 5],
] as const;
for (const [situation, timeline, outage, now, mayExtend, expectedLeft] of COMPENSATED)
  test(`giving time back: an outage ${situation}: ${expectedLeft} minutes are left`, () => {
    const open = report([outage], [pupil("ada", visit(16))], timeline);
    const { extensionMs, extraTimes } = compensationFor(open, timeline, now * MINUTE, mayExtend);
    assert.ok(mayExtend || extensionMs === 0);
    const extraMs = { ...timeline.extraMs, ...Object.fromEntries(extraTimes.map((each) => [each.team, each.extraMs])) };
    const own = ownTimeline({ ...timeline, durationMs: timeline.durationMs + extensionMs, extraMs }, "ada");
    assert.equal((own.durationMs - elapsedMs(own, now * MINUTE)) / MINUTE, expectedLeft);
  });

test("outages: a stall needs no decision, unless it is long or close to the end", () => {
  const timeline = { startsAt: 0, durationMs: 3_600_000 };
  const isStall = (until, lostMs) => isMereStall({ outages: [{ until }], teams: [{ team: "a", lostMs }] }, timeline);
  assert.deepEqual([isStall(60_000, 16_000), isStall(60_000, 31_000), isStall(3_590_000, 8_000)], [true, false, false]);
});
