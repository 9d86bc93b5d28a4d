/** Crowds that have the DHT, clusters in reserve and batched blocks, or relays and a secret level. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { crowdMissing, runCrowd } from "../../../../bench/crowd/index.ts";
import { assertAffordable } from "./costs.ts";

const skip = crowdMissing();

test("crowd: 140 nodes: one final log, and the sage and the leader fit a home line", { skip }, async ({ signal }) => {
  const report = await runCrowd({ nodes: 140 }, { signal });
  assert.match(report.audit, / 38 submissions/);
  assertAffordable(report);
});

test("crowd: a secret level, and a third of 30 nodes relayed: one final log", { skip }, async ({ signal }) => {
  const report = await runCrowd({ nodes: 30, relayed: 10, evaluators: "solvers", problems: 2, seconds: 4 }, { signal });
  assert.match(report.audit, / 26 submissions/);
  assert.ok(Object.keys(report.phases.busy.roles.relayed.protocols).some((name) => name.includes("/relay")));
});
