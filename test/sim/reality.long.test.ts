/** Keeps the simulator's network and the real one from drifting apart. `bench/reality.ts` compares larger crowds. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { crowdMissing, runCrowd } from "../../bench/crowd/index.ts";
import { agrees, rowOf } from "../../bench/reality/pairs.ts";
import { COMPARED_CROWD, compareUploads } from "../../bench/reality/uploads.ts";

/** With so few, every mesh has everyone. In a larger network, the sage's upload depends on the neighbours it draws. */
const NODES = 4;

test("reality: each role uploads as much in the simulator as on real nodes", { skip: crowdMissing() }, async (t) => {
  const pairs = compareUploads(await runCrowd({ ...COMPARED_CROWD, nodes: NODES, seconds: 20, rate: 1 }), 4);
  for (const pair of pairs) t.diagnostic(rowOf(pair, "bandwidth"));
  assert.equal(pairs.length, 8, "three roles in three phases, without a leader before the start");
  for (const pair of pairs) assert.ok(agrees(pair), rowOf(pair, "bandwidth"));
});
