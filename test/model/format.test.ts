import assert from "node:assert/strict";
import { test } from "node:test";
import { formatBytes, formatDuration, formatExactPoints, formatMs, formatPoints } from "../../src/model/format.ts";

test("format: points: rounded for screens, exact for exports, in the reader's language on request", () => {
  assert.deepEqual([formatPoints(33_333_333), formatExactPoints(33_333_333)], ["33.33", "33.333333"]);
  assert.deepEqual([formatPoints(1_200_000_000), formatPoints(99_500_000, "es")], ["1200", "99,5"]);
});

test("format: sizes: binary units under their own names", () => {
  const sizes = [512, 1024, 340 * 1024, 3.4 * 2 ** 20, 256 * 2 ** 20, 1.5 * 2 ** 30].map((each) => formatBytes(each));
  assert.deepEqual(sizes, ["512 B", "1 KiB", "340 KiB", "3.4 MiB", "256 MiB", "1.5 GiB"]);
});

test("format: times and spans", () => {
  const times = [0.44, 15.2, 1_254, 2_000].map((each) => formatMs(each));
  assert.deepEqual(times, ["0.4 ms", "15 ms", "1.25 s", "2 s"]);
  const spans = [-5, 60, 90, 720, 3_600, 3_900, 7_200].map((seconds) => formatDuration(seconds * 1000));
  assert.deepEqual(spans, ["0 s", "1 min", "90 s", "12 min", "60 min", "1 h 5 min", "2 h"]);
});
