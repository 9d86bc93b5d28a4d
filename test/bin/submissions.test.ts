import assert from "node:assert/strict";
import { test } from "node:test";
import { listText } from "../../bin/commands/submissions.ts";

test("submissions: the reason for waiting stands once, below the table", () => {
  const waits = "too few machines are online; the submission is received as soon as enough of them are back";
  const view = { submission: "3fa2".repeat(16), problem: "sum", language: "c", verdict: null, sentAt: 0, waits };
  const [rows, reason, ...rest] = listText([view, view], new Map([["sum", "A (Sum)"]]), {}, {}).split("\n\n");
  assert.match(rows, /A \(Sum\) +c +waiting$/);
  assert.deepEqual([reason, rest], [`waiting: ${waits}`, []]);
});
