import assert from "node:assert/strict";
import { test } from "node:test";
import {
  formatBytes,
  formatBytesBound,
  formatDuration,
  formatExactPoints,
  formatMs,
  formatMsBound,
  formatPoints,
} from "../../../protocol/model/format.ts";

test("format: points: rounded for screens, exact for exports, in the reader's language on request", () => {
  assert.deepEqual([formatPoints(33_333_333), formatExactPoints(33_333_333)], ["33.33", "33.333333"]);
  assert.deepEqual([formatPoints(1_200_000_000), formatPoints(99_500_000, "es")], ["1200", "99,5"]);
});

test("format: an upper bound is never below its value, and a round one stays as it is", () => {
  assert.deepEqual(
    [45.159, 1.1, 100].map((ms) => formatMsBound(ms)),
    ["≤ 46 ms", "≤ 1.1 ms", "≤ 100 ms"],
  );
  const units = { ms: 1, s: 1000, B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30 };
  for (let value = 1; value < 2 ** 33; value = Math.ceil(value * 1.07))
    for (const [given, text] of [
      [value, formatBytesBound(value)],
      [value / 1000, formatMsBound(value / 1000)],
    ]) {
      const [, number, unit] = text.split(" ");
      assert.ok(number * units[unit] >= given && number * units[unit] <= given * 1.1 + 0.1, `${given}: ${text}`);
    }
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
