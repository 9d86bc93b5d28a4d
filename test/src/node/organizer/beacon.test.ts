import assert from "node:assert/strict";
import { test } from "node:test";
import { tipOf } from "../../../../sage/index.ts";
import { revealFits } from "../../../../protocol/ledger/clusters/beacon.ts";
import { committedChain, linksFor } from "../../../../src/node/organizer/bounds.ts";

const secret = new Uint8Array(32).fill(7);
const month = { durationMs: 31 * 24 * 3_600_000, sessionMs: 600_000 };

test("beacon: a contest of 31 days has a valid reveal for every session", () => {
  const tip = tipOf(secret, linksFor(month));
  const chain = committedChain(secret, { ...month, beacon: [{ tip }] });
  for (let session = 0; session <= 31 * 144; session += 1) assert.ok(revealFits(tip, session, chain[session + 1]));
  assert.ok(!revealFits(tip, 31 * 144, chain[1]));
  assert.ok(revealFits(tip, 3, chain[4]));
});

test("beacon: a contest of an earlier release keeps its chain of 4,096 links", () => {
  const tip = tipOf(secret, 4096);
  assert.equal(committedChain(secret, { ...month, beacon: [{ tip }] })[0], tip);
});
