/** Lets a test run code that polls, or waits for a deadline, without spending that time. */
import assert from "node:assert/strict";
import { syncBuiltinESMExports } from "node:module";
import timers from "node:timers/promises";
import { replaceClock } from "../../system/clock/index.ts";

const WAITS_MAX = 5000;

/**
 * Until the test ends, `Date.now` and `performance.now` move only with the waits of `delay` and `node:timers/promises`,
 * and those end at once. `clock.ms` is the time that has passed, and `clock.onWait` is called after each wait.
 */
export function instantWaits(t) {
  const clock = { ms: 0, onWait() {} };
  const [date, uptime] = [Date.now(), Math.ceil(performance.now())];
  const { setTimeout } = timers;
  let waits = 0;
  t.mock.method(Date, "now", () => date + clock.ms);
  t.mock.method(performance, "now", () => uptime + clock.ms);
  timers.setTimeout = async (ms) => {
    waits += 1;
    assert.ok(waits <= WAITS_MAX, "the polling never ends");
    await timers.setImmediate();
    clock.ms += ms;
    clock.onWait();
  };
  syncBuiltinESMExports();
  t.after(replaceClock({ delay: timers.setTimeout }));
  t.after(() => {
    timers.setTimeout = setTimeout;
    syncBuiltinESMExports();
  });
  return clock;
}
