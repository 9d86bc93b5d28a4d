/** The short form of `bench/slow-lines.ts`. It counts verdicts and bytes, and measures no time. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { SlowContest } from "../../../support/slow-contest.ts";
import { linesMissing } from "../../../support/test-hosts.ts";

const SIZES = [3000, 60_000, 60_000, 3000, 3000, 3000, 3000, 3000];

test("slow lines: 1 Mbit/s and 100 ms: every program is judged, and the audit passes", {
  skip: linesMissing(),
}, async (t) => {
  const contest = new SlowContest({ contestants: 4, sandbox: "fake", mbit: 1, roundTripMs: 100 });
  t.after(() => contest.close());
  await contest.begin();
  const before = contest.hosts.sentBytes();
  const sent = await Promise.all(SIZES.map((bytes, turn) => contest.submit(turn, bytes)));
  assert.equal(await contest.countUnjudged(sent), 0);
  // Five nodes have twenty directions between them. The rest is for blocks, and for heartbeats on a busy machine.
  const copies = (contest.hosts.sentBytes() - before) / SIZES.reduce((sum, bytes) => sum + bytes);
  t.diagnostic(`the nodes sent ${copies.toFixed(1)} times the size of the sources`);
  assert.ok(copies < 40, `${copies} copies`);
  const audit = await contest.audit();
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});
