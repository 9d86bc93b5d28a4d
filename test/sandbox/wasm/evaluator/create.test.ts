/** When an evaluator starts its processes. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createEvaluator } from "../../../../sandbox/wasm/evaluator/create.ts";
import { Evaluator } from "../../../../sandbox/wasm/evaluator/evaluator.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { fakeMachine } from "./fake-processes.ts";

test("evaluator: its processes cannot start: creating it fails and closes it", async (t) => {
  const cacheDirectory = await temporaryDirectory(t);
  t.mock.method(Evaluator.prototype, "start", () => Promise.reject(new Error("no more processes")));
  const { mock: closing } = t.mock.method(Evaluator.prototype, "close");
  await assert.rejects(createEvaluator({ cacheDirectory }), /no more processes/);
  assert.equal(closing.callCount(), 1);
});

test("evaluator: creating it starts its workers and the compiler that is to be preloaded", async (t) => {
  const { cacheDirectory, all } = await fakeMachine(t);
  const { evaluator, profile } = await createEvaluator({ cacheDirectory, workers: 2, preload: "c" });
  await evaluator.close();
  assert.deepEqual(
    all.map(({ kind, connected }) => [kind, connected]),
    [
      ["compile", false],
      ["run", false],
      ["run", false],
    ],
  );
  assert.deepEqual(
    [...new Set(Object.keys(profile.parts).map((name) => name.split(".")[0]))],
    [
      "clang",
      "javascript",
      "javascript-rate",
      "judging",
      "meter",
      "python",
      "python-compiler",
      "python-rate",
      "typescript",
      "wasi",
    ],
  );
});
