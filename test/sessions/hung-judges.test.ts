/** How long a trusted judge waits for its own sandbox. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { TRUSTED } from "../../protocol/model/index.ts";
import { timeLeftMs } from "../../sessions/evaluation/hung-judges.ts";

const timing = { evaluationSilentMs: 15_000, assignmentMs: 60_000, evaluationMaxMs: 900_000 };

function timeoutMs(language, limitMs, protocol = 7) {
  const manifest = { protocol, problems: [{ id: "sum", expectedCostMs: limitMs }] };
  const live = {
    ledger: { basis: { manifest }, scheduler: { expected: new Map() } },
    evaluator: { tookMs: new Map() },
  };
  return timeLeftMs({ now: 0, timing }, live, { task: { cluster: TRUSTED }, submission: { problem: "sum", language } });
}

test("a trusted judge does not start an endless JavaScript loop over before it can have reached its limit", () => {
  // The loop has four times the limit, and takes twelve times its virtual time.
  for (const language of ["javascript", "typescript"])
    for (const limitMs of [1_000, 2_000, 10_000]) assert.ok(timeoutMs(language, limitMs) > 48 * limitMs + 60_000);
  assert.equal(timeoutMs("cpp", 10_000), 85_000);
  assert.equal(timeoutMs("javascript", 10_000, 6), 85_000);
});
