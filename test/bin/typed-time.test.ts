/** Times as people type them, and as dikast prints them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { typedTime } from "../../bin/support/typed-time.ts";
import { parseTypedInstant } from "../../problems/packages/index.ts";
import { parseDurationMs } from "../../protocol/model/duration-text.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { formatTime, formatTimeOfDay } from "../../system/platform/index.ts";

// In Berlin it is already Saturday, and the clocks go forward on Sunday.
const read = (text) => parseTypedInstant(text, Date.parse("2027-03-26T23:30Z"), "Europe/Berlin");

test("typed times: each usual form is read in this machine's zone", () => {
  for (const [text, expected] of Object.entries({
    "18:30": "03-27T17:30",
    "today at 6pm": "03-27T17:00",
    "Tomorrow 18:00": "03-28T16:00",
    "6 pm tomorrow": "03-28T16:00",
    "tomorrow 18:00 UTC": "03-28T18:00",
    "Fri 18:00": "04-02T16:00",
    "6pm on Friday": "04-02T16:00",
    "on Friday at 6pm": "04-02T16:00",
    "18:00 UTC tomorrow": "03-28T18:00",
    "18:00 14.03.2027": "03-14T17:00",
    "6:30 pm, March 14": "03-14T17:30",
    "14th of March 18.30": "03-14T17:30",
    "18h30": "03-27T17:30",
    "tomorrow noon": "03-28T10:00",
    "tonight 8pm": "03-27T19:00",
    "Sun, 14 Mar 2027 18:00:00 GMT": "03-14T18:00",
    "Sun Mar 14 2027 18:00:00 GMT+0100 (Central European Standard Time)": "03-14T17:00",
    "10 minutes ago": "03-26T23:20",
    now: "03-26T23:30",
    "in 2h": "03-27T01:30",
    "2027-03-14 18:00": "03-14T17:00",
    "2027-03-14 18:00 CET": "03-14T17:00",
    "3/14/2027, 6:00:00\u202fPM": "03-14T17:00",
    "Apr 1, 05:44 PM": "04-01T15:44",
    "Thursday, 1 April 18:00": "04-01T16:00",
  }))
    assert.deepEqual(read(text), { type: "instant", epochMs: Date.parse(`2027-${expected}Z`) }, text);
  const newYear = parseTypedInstant("Jan 2 9:00", Date.parse("2026-12-30T12:00Z"), "UTC");
  assert.equal(newYear.epochMs, Date.parse("2027-01-02T09:00Z"));
  const past = parseTypedInstant("Dec 31 18:00 EST", Date.parse("2027-01-02T12:00Z"), "America/New_York", true);
  assert.equal(past.epochMs, Date.parse("2026-12-31T23:00Z"));
  assert.equal(read("month 18:00").type, "refused");
});

test("typed times: an ambiguous one is refused with its cause", () => {
  for (const [text, cause] of Object.entries({
    "4/5/2027 18:00": /either order/,
    "4/5 18:00": /either order/,
    "2027-10-31 2:30": /twice/,
    "tomorrow 2:30": /skip/,
    "2027-07-01 18:00 CET": /summer/,
    "18:00 IST": /one time zone/,
    "Saturday 18:00": /today or in a week/,
    "next Monday 18:00": /this week or the next/,
    "Friday 2027-04-01 18:00": /is a Thursday/,
    "Friday 2027-04-01 18:00 UTC": /is a Thursday/,
    "Friday midnight": /begin or end/,
    tomorrow: /time of day is missing/,
  }))
    assert.match(read(text).reason, cause, text);
});

test("typed times: what dikast prints is read back, in any zone", (t) => {
  const { TZ } = process.env;
  t.after(() => (TZ === undefined ? delete process.env.TZ : (process.env.TZ = TZ)));
  for (const zone of ["UTC", "Europe/Berlin", "Asia/Kathmandu", "America/St_Johns"]) {
    process.env.TZ = zone;
    for (const at of ["2027-10-31T00:30Z", "2027-10-31T01:30Z", "2027-01-02T23:59:07Z"].map(Date.parse))
      assert.equal(typedTime(formatTime(at)), at, formatTime(at));
    assert.equal(typedTime(formatTimeOfDay(1e12)), 1e12);
  }
  assert.equal(formatTime(Date.parse("2027-01-02T12:00Z")), "2027-01-02 08:30 UTC-3:30");
  for (const text of ["8 d", "47 h 5 min", "6 d 23 h", "2 d 10 min"])
    assert.equal(formatDuration(parseDurationMs(text)), text);
});
