import assert from "node:assert/strict";
import { test } from "node:test";
import { interrupting } from "../../../sandbox/judging/interruption.ts";

test("quick lane: a run reaches the lowered limit: it gives no outcome, in any kind of problem", async () => {
  const outcome = { cost: 10, status: { type: "exited", code: 0 } };
  const inner = {
    run: async () => outcome,
    interact: async () => ({ submission: outcome }),
    communicate: async () => ({ instances: [outcome] }),
  };
  const { runner } = interrupting({ runner: inner }, "submission", 100);
  const runs = [
    () => runner.run("submission", {}, {}),
    () => runner.interact("submission", {}),
    () => runner.communicate({ submission: { limits: {} } }),
  ];
  for (const run of runs) await run();
  for (const change of [{ cost: 95 }, { cost: 10, status: { type: "cost-exceeded" } }]) {
    Object.assign(outcome, change);
    for (const run of runs) await assert.rejects(run, /too long for the quick lane/);
  }
  assert.equal(await runner.run("validator", {}, {}), outcome);
});
