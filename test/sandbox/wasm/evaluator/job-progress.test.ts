/** What a job's client hears while one test takes long. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { JobProgress } from "../../../../sandbox/wasm/evaluator/job-progress.ts";
import { SharedTests } from "../../../../sandbox/wasm/evaluator/shared-tests.ts";

test("progress: a long test repeats the last count, also in a later turn, until the job ends", () => {
  const root = { children: Array.from({ length: 3 }, () => ({ type: "test", test: {} })) };
  const tests = new SharedTests(3, { ms: 2_000, checkpoint: [[0, { verdict: "AC" }]] });
  const heard = [];
  const progress = new JobProgress({ type: "judge", task: { problem: { root } } }, tests, ({ done, total }) =>
    heard.push(`${done}/${total}`),
  );
  progress.report({ done: 1, total: 3 });
  progress.repeat();
  progress.report({ done: 2, total: 3 });
  progress.repeat();
  tests.end();
  progress.repeat();
  assert.deepEqual(heard, ["1/3", "2/3", "2/3"]);
});
