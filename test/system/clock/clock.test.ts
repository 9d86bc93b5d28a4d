import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { setTimeout as nodeDelay } from "node:timers/promises";
import * as clock from "../../../system/clock/index.ts";
import { movableClock } from "../../support/clock.ts";

const HOUR_MS = 3_600_000;

for (const [name, delay] of Object.entries({ "Node's": nodeDelay, "the clock's": clock.delay }))
  test(`delay: ${name}: it gives its value, leaves no listener, and a signal ends it with an AbortError`, async () => {
    const controller = new AbortController();
    const { signal } = controller;
    assert.equal(await delay(1, "value", { signal }), "value");
    assert.deepEqual(getEventListeners(signal, "abort"), []);

    const waiting = delay(HOUR_MS, undefined, { signal });
    controller.abort("stopped");
    for (const wait of [waiting, delay(HOUR_MS, undefined, { signal })])
      await assert.rejects(wait, { name: "AbortError", code: "ABORT_ERR", cause: "stopped" });
  });

test("clock: a test moves it: the timers that are due fire in order, and the test's own time stays", async (t) => {
  const { jump } = movableClock(t);
  const [fired, startMs] = [[], clock.monotonicTime()];
  const note = (name) => () => fired.push(name);
  const interval = clock.setInterval(note("interval"), 2 * HOUR_MS);
  t.after(() => clearInterval(interval));
  clock.setTimeout(note("timeout"), HOUR_MS);
  clearTimeout(clock.setTimeout(note("cancelled"), HOUR_MS));
  const [signal, delayed] = [clock.timeoutSignal(3 * HOUR_MS), clock.delay(3 * HOUR_MS, "done")];

  jump(2 * HOUR_MS);
  assert.deepEqual([fired, signal.aborted], [["timeout", "interval"], false]);
  jump(2 * HOUR_MS);
  assert.deepEqual([fired.slice(2), signal.reason.name, await delayed], [["interval"], "TimeoutError", "done"]);
  assert.equal(Math.round((clock.currentTime() - Date.now()) / HOUR_MS), 4);
  assert.ok(clock.monotonicTime() - startMs >= 4 * HOUR_MS);
});
