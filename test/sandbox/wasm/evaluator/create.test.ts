/** When an evaluator starts its processes. */
import assert from "node:assert/strict";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import { createEvaluator, createWasmSandbox } from "../../../../sandbox/wasm/evaluator/create.ts";
import { Evaluator } from "../../../../sandbox/wasm/evaluator/evaluator.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { fakeMachine, settle, watch } from "./fake-processes.ts";

test("evaluator: its processes cannot start: creating it fails and closes it", async (t) => {
  const cacheDirectory = await temporaryDirectory(t);
  t.mock.method(Evaluator.prototype, "start", () => Promise.reject(new Error("no more processes")));
  const { mock: closing } = t.mock.method(Evaluator.prototype, "close");
  await assert.rejects(createEvaluator({ cacheDirectory }), /no more processes/);
  assert.equal(closing.callCount(), 1);
});

test("evaluator: creating it starts its workers and a preloaded compiler, and waits only as long as it is told to", async (t) => {
  const machine = await fakeMachine(t);
  const { cacheDirectory, all } = machine;
  syncBuiltinESMExports();
  machine.onStart = () => {};
  const creating = watch(createEvaluator({ cacheDirectory, workers: 2, preload: "c", startWaitMs: 500 }));
  await machine.pass(499);
  assert.deepEqual(creating, {});
  await machine.pass(1);
  const { evaluator, profile } = creating.value;
  for (const child of all) await child.say({ type: "ready" });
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

test("embedded sandbox: a lazy one starts a process for its first job, and ends it when it is closed", async (t) => {
  const { cacheDirectory, all } = await fakeMachine(t);
  const sandbox = await createWasmSandbox({ cacheDirectory, lazy: true });
  assert.deepEqual([all, sandbox.profile.sandbox, sandbox.profile.packs], [[], "wasm", undefined]);
  const run = watch(sandbox.run({ language: "python3" }));
  await settle();
  await all[0].say({ type: "finished", result: { type: "run", result: "its result" }, residentBytes: 0 });
  await sandbox.close();
  assert.deepEqual([run, all.map(({ connected }) => connected)], [{ value: "its result" }, [false]]);
});
