/**
 * What the product and its libraries expect of the time and the timers; run on the system's clock and on a world's.
 * A real timer can be late by any amount, so this states only orders and lower bounds.
 */
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { getEventListeners, once } from "node:events";
import { uptime } from "node:os";
import { test } from "node:test";
import { setTimeout as nodeDelay } from "node:timers/promises";
import { runInThisContext } from "node:vm";
import * as clock from "../../system/clock/index.ts";

const HOUR_MS = 3_600_000;
/** Node counts a timer from the start of the loop's turn, in whole milliseconds. */
const ROUNDING_MS = 2;

const read = () => [clock.currentTime(), clock.monotonicTime(), new Date().getTime(), 1000 * uptime()];
/** Tests in a world must not sleep, so this calls Node's delay as a library would. */
const asLibrary = async (...args) => await runInThisContext("(delay, args) => delay(...args)")(nodeDelay, args);

export function clockCompliance(name) {
  test(`clock ${name}: timers fire later, by their times, and in their order if these are equal`, async () => {
    const fired = [];
    const last = clock.delay(300).then(() => fired.push("long"));
    for (const word of ["first", "second"]) clock.setTimeout(() => fired.push(word), 2);
    await Promise.resolve(fired.push("now"));
    await last;
    assert.deepEqual(fired, ["now", "first", "second", "long"]);
  });

  test(`clock ${name}: a timer's promises settle before the next timer, which it can still cancel`, async () => {
    const fired = [];
    clock.setTimeout(() => void Promise.resolve().then(() => clearTimeout(cancelled)), 2);
    const cancelled = clock.setTimeout(() => fired.push("cancelled"), 2);
    await clock.delay(2);
    cancelled.refresh();
    await clock.delay(2);
    assert.deepEqual(fired, []);
  });

  test(`clock ${name}: a timer gets its arguments and its context, and can be started again`, async () => {
    const [context, fired] = [new AsyncLocalStorage(), []];
    const timer = context.run("own", () =>
      setTimeout((word) => fired.push(`${String(context.getStore())} ${word}`), 2, "word"),
    );
    await clock.delay(2);
    context.run("own", () => timer.refresh());
    await clock.delay(2);
    assert.deepEqual(fired, ["own word", "own word"]);
    assert.deepEqual([timer.hasRef(), timer.unref().hasRef(), timer.ref().hasRef()], [true, false, true]);
  });

  test(`clock ${name}: an interval repeats until it is cleared, even in its own callback`, async () => {
    let count = 0;
    await new Promise((resolve) => {
      const timer = clock.setInterval(() => (count += 1) === 3 && resolve(clearInterval(timer)), 2);
    });
    await clock.delay(10);
    assert.equal(count, 3);
  });

  test(`clock ${name}: a delay that is missing, negative or beyond 32 bits counts as a millisecond`, async (t) => {
    t.mock.method(process, "emitWarning", () => {});
    const [delays, fired] = [[undefined, 0, -5, Number.NaN, 2 ** 31], []];
    for (const ms of delays) clock.setTimeout(() => fired.push(ms), ms);
    await clock.delay(1);
    assert.deepEqual(fired, delays);
  });

  test(`clock ${name}: every reading of the time moves with the timers`, async () => {
    const before = read();
    await clock.delay(1).then(async () => await clock.delay(50));
    // The system may count its uptime in hundredths of a second, or in seconds.
    const slackMs = [ROUNDING_MS, ROUNDING_MS, ROUNDING_MS, process.platform === "linux" ? 12 : 50];
    for (const [index, ms] of read().entries()) assert.ok(ms - before[index] >= 50 - slackMs[index], `${index}`);
    assert.ok(Number.isInteger(before[0]) && before[0] <= before[2]);
    assert.deepEqual([new Date(5).getTime(), new Date() instanceof Date], [5, true]);
  });

  test(`clock ${name}: a timeout's signal aborts with a TimeoutError, after shorter timers`, async () => {
    const [shorter, signal] = [clock.delay(1), clock.timeoutSignal(300)];
    const aborted = once(signal, "abort");
    await shorter;
    assert.equal(signal.aborted, false);
    // Its timer keeps no process alive.
    await Promise.all([aborted, clock.delay(300)]);
    assert.equal(signal.reason.name, "TimeoutError");
  });

  for (const [whose, delay] of Object.entries({ "Node's": asLibrary, its: clock.delay }))
    test(`clock ${name}: ${whose} delay gives its value, leaves no listener, and a signal ends it`, async () => {
      const controller = new AbortController();
      const { signal } = controller;
      assert.equal(await delay(0, "value", { signal }), "value");
      assert.deepEqual(getEventListeners(signal, "abort"), []);

      const waiting = delay(HOUR_MS, undefined, { signal });
      controller.abort("stopped");
      for (const wait of [waiting, delay(HOUR_MS, undefined, { signal })])
        await assert.rejects(wait, { name: "AbortError", code: "ABORT_ERR", cause: "stopped" });
    });
}
