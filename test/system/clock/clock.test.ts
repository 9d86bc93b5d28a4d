import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { setTimeout as nodeDelay } from "node:timers/promises";
import * as clock from "../../../system/clock/index.ts";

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

test("clock: a test replaces a part of it, and the test's own time stays", () => {
  const restore = clock.replaceClock({ currentTime: () => HOUR_MS });
  const [replaced, own] = [clock.currentTime(), Date.now()];
  restore();
  assert.deepEqual([replaced, own > HOUR_MS, clock.currentTime() >= own], [HOUR_MS, true, true]);
});
