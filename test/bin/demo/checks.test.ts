import assert from "node:assert/strict";
import { test } from "node:test";
import { auditOutcome } from "../../../bin/demo/audit.ts";
import { lostOf } from "../../../bin/demo/fail-over.ts";

const judged = { submission: "a", receivedAt: 10, settledAt: 20, verdict: "AC" };
const pending = { ...judged, settledAt: null, verdict: null };

for (const [situation, before, after, isLost] of [
  ["the same verdict", judged, judged, false],
  ["a pending submission is judged", pending, judged, false],
  ["an encrypted verdict", { ...judged, verdict: null }, judged, false],
  ["a pending submission ends in a judge error", pending, { ...pending, verdict: "JE" }, false],
  ["an earlier, attested time", judged, { ...judged, receivedAt: 9 }, false],
  ["the receipt is gone", pending, undefined, true],
  ["the submission was received again", pending, { ...judged, receivedAt: 11 }, true],
  ["the verdict is gone", judged, pending, true],
  ["the submission was judged again", judged, { ...judged, settledAt: 30 }, true],
  ["another verdict", judged, { ...judged, verdict: "WA" }, true],
  ["no verdict ever comes", pending, pending, true],
] as const) {
  test(`demo fail-over: ${situation}: ${isLost ? "lost" : "kept"}`, async () => {
    const reply = after === undefined ? { type: "failed" } : { type: "submission", submission: after };
    assert.deepEqual(await lostOf([before], { request: async () => reply }, 0), isLost ? ["a"] : []);
  });
}

const board = { frozen: false, rows: ["Solon"] };
const valid = { ok: true, blocks: 5, signatures: 20, sources: 2, remarks: [], board };

for (const [situation, report, shown, passed, text] of [
  ["a complete archive", valid, board, true, /5 blocks, 2 sources and 20 signatures, and computed the same scoreboard/],
  ["a frozen scoreboard", valid, { frozen: true, rows: [] }, true, /computed the scoreboard/],
  ["an invalid archive", { ok: false, fault: { reason: "a bad block" } }, board, false, /a bad block/],
  ["a missing source", { ...valid, sources: 1 }, board, false, /only 1 of 2 sources/],
  ["another scoreboard", valid, { ...board, rows: [] }, false, /scoreboard differs/],
] as const) {
  test(`demo audit: ${situation}: ${passed ? "passes" : "fails"}`, () => {
    const outcome = auditOutcome(report, 2, shown);
    assert.equal(outcome.passed, passed);
    assert.match(outcome.text, text);
  });
}
