/** When an evaluator starts its processes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createEvaluator } from "../../../../sandbox/wasm/evaluator/create.ts";
import { Evaluator } from "../../../../sandbox/wasm/evaluator/evaluator.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

test("evaluator: its processes cannot start: creating it fails and closes it, unless it is lazy", async (t) => {
  const cacheDirectory = await temporaryDirectory(t);
  t.mock.method(Evaluator.prototype, "start", () => Promise.reject(new Error("no more processes")));
  const { mock: closing } = t.mock.method(Evaluator.prototype, "close");
  await assert.rejects(createEvaluator({ cacheDirectory }), /no more processes/);
  assert.equal(closing.callCount(), 1);
  const { evaluator } = await createEvaluator({ cacheDirectory, lazy: true });
  await evaluator.close();
});
