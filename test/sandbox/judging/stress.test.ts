import assert from "node:assert/strict";
import { test } from "node:test";
import { runStress } from "../../../sandbox/judging/stress.ts";

test("stress: a contest of 0.10.0: the generator and the brute force have its prices, like the solution", async () => {
  const prices = {};
  const nothing = new Uint8Array(0);
  const outcome = { status: { type: "exited", code: 0 }, cost: 1, memoryBytes: 1, stdout: nothing, stderr: nothing };
  const engine = {
    compile: async (_language, [{ name }]) => ({ type: "compiled", program: { type: "wasi", name }, log: "" }),
    costMaxFor: (_language, timeMs) => timeMs,
    runner: {
      async run({ name }, _input, { plainBranches }) {
        prices[name] = plainBranches;
        return { ...outcome, writtenFiles: {} };
      },
    },
  };
  const program = (name) => ({ language: "c", sources: [{ name, bytes: nothing }] });
  const limits = { timeLimitMs: 1000, memoryLimitMiB: 64, outputLimitMiB: 1 };
  const stress = { generator: program("generator.c"), brute: program("brute.c"), firstSeed: 1, casesMax: 1 };
  await runStress({ ...program("solution.c"), stdin: nothing, ...limits, plainBranches: true }, stress, engine);
  assert.deepEqual(prices, { "generator.c": true, "brute.c": true, "solution.c": true });
});
