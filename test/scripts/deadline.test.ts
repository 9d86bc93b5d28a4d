import assert from "node:assert/strict";
import { test } from "node:test";
import { deadline } from "../support/deadline.ts";

test("a test's deadline grows with the load, up to five times", (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const secondsUnder = (load) => {
    const hasPassed = deadline(10_000, () => load);
    let seconds = 0;
    for (; !hasPassed(); seconds++) t.mock.timers.tick(1_000);
    return seconds;
  };
  assert.deepEqual([0, 1, 2, 50].map(secondsUnder), [10, 10, 20, 50]);
});
