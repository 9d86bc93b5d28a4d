/** A contest in which only a majority of the sages may replace the council (protocol.md §5, "Recovery"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin } from "./script.ts";

const TIMING = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, recoveryMs: 30_000 };

test("a majority of sages: one alone replaces no dead council, and its vote counts once another is back", () => {
  const s = begin({ sages: 3, participants: 4, councilSize: 3, timing: TIMING, manifest: { sageMajority: true } });
  const recoveries = () => s.ledger().history.recoveries.length;
  for (const node of [1, 2, ...s.far]) s.world.crash(node);
  const id = s.submit(s.near.at(-1));
  s.until(90);
  assert.equal(recoveries(), 0);
  s.world.start(1);
  s.until(200);
  // The submitter asks for an attestation after a second without a receipt.
  assert.deepEqual([recoveries(), s.describe(id)], [1, "AC at 21 s"]);
});
