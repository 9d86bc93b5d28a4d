/** A node that has lost data signs nothing more in the terms that it may have forgotten. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { isBehindFence, raiseFence, restoreFence } from "../../sessions/repair/fence.ts";
import { STORED, termOf } from "../../protocol/model/index.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";
import { lastClusterVote } from "../../sessions/election/promise.ts";

const bounds = ({ m, live }) => [m.fence, live.promised, lastClusterVote(m)];

test("fence: it counts as a promise and a vote, never falls, and survives a restart", () => {
  const node = loneNode(MEMBERS[0]);
  const term = termOf(2, 3);
  for (const each of [term, 1]) raiseFence(node.m, node.live, each);
  const [{ key, value }] = node.take("store").at(-1).writes;
  assert.deepEqual([key, bounds(node)], [STORED.fence, [term, term, term]]);
  const restarted = loneNode(MEMBERS[0]);
  restoreFence(restarted.m, restarted.live, undefined);
  assert.deepEqual(bounds(restarted), [-1, -1, -1]);
  restoreFence(restarted.m, restarted.live, value);
  assert.deepEqual(bounds(restarted), bounds(node));
});

test("fence: a later promise and a real vote stay", () => {
  const { m, live } = loneNode(MEMBERS[0]);
  m.castVote = { session: 0, round: 5, candidate: "other" };
  live.promised = 9;
  raiseFence(m, live, 5);
  assert.deepEqual([live.promised, m.castVote.candidate], [9, "other"]);
});

test("fence: a member is behind it until its log has a later term, and a sage never is", () => {
  for (const [signer, fence, term, expected] of [
    [MEMBERS[0], -1, 0, false],
    [MEMBERS[0], 0, 0, true],
    [MEMBERS[0], 0, 1, false],
    [SAGES[0], 0, 0, false],
  ]) {
    const { m, live } = loneNode(signer);
    m.fence = fence;
    live.chain.committed.head.term = term;
    assert.equal(isBehindFence(m, live), expected);
  }
});
