import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { withSignal } from "../../../../src/node/runtime/waiting.ts";

test("work that fails after its caller was cancelled is not an unhandled rejection", async () => {
  const failing = Promise.reject(new Error("the node stops"));
  await assert.rejects(withSignal(failing, AbortSignal.abort()), { name: "AbortError" });
  await setImmediate();
});
