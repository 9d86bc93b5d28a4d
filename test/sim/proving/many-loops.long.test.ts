/** A few contestants submit more endless loops than a judge can hold (load.md). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "../forks/script.ts";

const FLOODERS = [1, 2, 3, 4, 5];
const OTHER = 6;

for (const [name, options] of Object.entries({
  "a lone host": { evaluators: "organizers" },
  "a cluster": { clusterSize: 6, fallback: false },
})) {
  test(`turns: ${name}: hundreds of loops by a few contestants: another's correct programs do not wait`, () => {
    const s = begin({ participants: OTHER, takesTurns: true, ...options });
    for (let round = 0; round < 80; round += 1) for (const node of FLOODERS) s.submit(node, "TLE", 150_000);
    s.until(160);
    // The second one comes from a submitter that has been served, and so stands behind the others.
    for (const second of [170, 180]) {
      const id = s.submit(OTHER, "AC", 50);
      s.until(second);
      const { verdict, at } = s.ledger().submissions.get(id);
      assert.ok(verdict?.at - at < 2_500, `${verdict?.at - at} ms`);
    }
  });
}
