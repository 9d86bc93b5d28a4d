/** The short form of `bench/crowd.ts`. Its clocks wait for the nodes, so a busy machine changes no count. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { crowdMissing, runCrowd } from "../../../../bench/crowd/index.ts";
import { assertAffordable } from "./costs.ts";

test("crowd: 26 nodes, a new session, a killed leader and departures: one final log, at a small cost", {
  skip: crowdMissing(),
}, async ({ signal }) => {
  const report = await runCrowd({ nodes: 26, problems: 2, seconds: 3, settleSeconds: 3, rate: 1 }, { signal });
  assert.match(report.audit, / 12 submissions/);
  assertAffordable(report);
});
