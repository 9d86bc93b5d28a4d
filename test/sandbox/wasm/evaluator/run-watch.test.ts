import assert from "node:assert/strict";
import { test } from "node:test";
import { POLL_INTERVAL_MS_MAX, RunWatch } from "../../../../sandbox/wasm/evaluator/run-watch.ts";

test("run watch: a run that lasts: seen from the first look on, until another begins", () => {
  const watcher = new RunWatch();
  const runner = new RunWatch(watcher.shared);
  assert.equal(watcher.poll(0, 0), undefined);
  runner.begin(500);
  assert.deepEqual(watcher.poll(1_000, 1_000), { stalledMs: 0, usedMs: 0, costMax: 500 });
  assert.deepEqual(watcher.poll(1_250, 1_250), { stalledMs: 0, usedMs: 250, costMax: 500 });
  assert.deepEqual(watcher.poll(1_500, 1_500), { stalledMs: 0, usedMs: 500, costMax: 500 });
  runner.begin(700);
  assert.deepEqual(watcher.poll(1_750, 1_750), { stalledMs: 0, usedMs: 0, costMax: 700 });
});

test("run watch: nothing runs: nothing is seen, however long", () => {
  const watcher = new RunWatch();
  const runner = new RunWatch(watcher.shared);
  runner.begin(500);
  watcher.poll(0, 0);
  runner.idle();
  assert.equal(watcher.poll(100, 100), undefined);
  assert.equal(watcher.poll(1e9, 1e9), undefined);
});

test("run watch: the machine slept for an hour: that time is not the run's", () => {
  const watcher = new RunWatch();
  const runner = new RunWatch(watcher.shared);
  runner.begin(500);
  watcher.poll(0, 0);
  watcher.poll(250, 250);
  assert.deepEqual(watcher.poll(3_600_000, 3_600_000), {
    stalledMs: 0,
    usedMs: 250 + POLL_INTERVAL_MS_MAX,
    costMax: 500,
  });
  assert.deepEqual(watcher.poll(3_600_250, 3_600_250), {
    stalledMs: 0,
    usedMs: 500 + POLL_INTERVAL_MS_MAX,
    costMax: 500,
  });
});
