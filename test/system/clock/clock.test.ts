import assert from "node:assert/strict";
import { beforeEach, describe, test } from "node:test";
import * as clock from "../../../system/clock/index.ts";
import { clockCompliance } from "../../compliance/clock.ts";
import { openWorld } from "../../support/world/index.ts";

const HOUR_MS = 3_600_000;

describe("in a world", () => {
  beforeEach(openWorld);
  clockCompliance("of a world");
});

// This comes last, to show that a world leaves nothing behind.
clockCompliance("of the system");

test("clock: a test replaces a part of it, and the test's own time stays", () => {
  const restore = clock.replaceClock({ currentTime: () => HOUR_MS });
  const [replaced, own] = [clock.currentTime(), Date.now()];
  restore();
  assert.deepEqual([replaced, own > HOUR_MS, clock.currentTime() >= own], [HOUR_MS, true, true]);
});
