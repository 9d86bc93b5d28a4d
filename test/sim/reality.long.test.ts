/** Keeps the simulator's network and the real one from drifting apart. `bench/reality.ts` compares larger crowds. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { crowdMissing, runCrowd } from "../../bench/crowd/index.ts";
import { agrees, rowOf } from "../../bench/reality/pairs.ts";
import { COMPARED_PHASES, compareUploads } from "../../bench/reality/uploads.ts";

/** The mesh and the races within it differ from one real run to the next. Drift shows in all of them. */
const RUNS_MAX = 3;

test("reality: each role uploads as much in the simulator as on real nodes", { skip: crowdMissing() }, async (t) => {
  const agreed = new Set();
  for (let run = 0; run < RUNS_MAX && agreed.size < 8; run += 1) {
    const real = await runCrowd({ nodes: 5, phases: COMPARED_PHASES, seconds: 15, rate: 1 });
    for (const pair of compareUploads(real, 3)) {
      t.diagnostic(rowOf(pair, "bandwidth"));
      if (agrees(pair)) agreed.add(`${pair.situation}, ${pair.subject}`);
    }
  }
  assert.equal(agreed.size, 8, "three roles in three phases, without a leader before the start");
});
