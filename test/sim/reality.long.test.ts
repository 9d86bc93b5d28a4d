/** Keeps the simulator's network and the real one from drifting apart. `bench/reality.ts` compares larger crowds. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { crowdMissing, runCrowd } from "../../bench/crowd/index.ts";
import { agrees, rowOf } from "../../bench/reality/pairs.ts";
import { COMPARED_PHASES, compareUploads } from "../../bench/reality/uploads.ts";

// Among six nodes nearly everyone is in every mesh, so one real run is representative.
test("reality: each role uploads as much in the simulator as on real nodes", { skip: crowdMissing() }, async (t) => {
  const pairs = compareUploads(await runCrowd({ nodes: 5, phases: COMPARED_PHASES, seconds: 15, rate: 1 }), 3);
  for (const pair of pairs) t.diagnostic(rowOf(pair, "bandwidth"));
  assert.equal(pairs.length, 8);
  assert.deepEqual(
    pairs.filter((pair) => !agrees(pair)),
    [],
  );
});
