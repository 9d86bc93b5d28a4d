import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText, InvariantError, STORED, termOf } from "../../protocol/model/index.ts";
import {
  castCentralVote,
  castClusterVote,
  followTerm,
  lastClusterVote,
  noteAcknowledged,
  promiseAtLeast,
  restoreAcknowledged,
  restoreCentralVote,
  restoreClusterVote,
  revokePromise,
  storeAcknowledged,
} from "../../sessions/election/promise.ts";
import { loneNode, MEMBERS, SAGES } from "./support/lone-node.ts";

const ballot = (round) => ({ cluster: null, session: 1, round, candidate: MEMBERS[1].id, head: null });

test("promise: a central vote: it is stored, and binds the node after a restart", () => {
  const before = loneNode(MEMBERS[0]);
  castCentralVote(before.m, before.live, ballot(5));
  const [{ key, value }] = before.take("store").flatMap(({ writes }) => writes);
  const { m, live } = loneNode(MEMBERS[0]);
  restoreCentralVote(live, key, value);
  assert.deepEqual([key, live.promised, live.castVote], [STORED.promise, termOf(1, 5), ballot(5)]);

  assert.throws(() => castCentralVote(m, live, ballot(5)), InvariantError);
  assert.throws(() => followTerm(live, termOf(1, 4)), InvariantError);
  promiseAtLeast(live, termOf(1, 4));
  assert.equal(live.promised, termOf(1, 5));
  followTerm(live, termOf(1, 5));
  castCentralVote(m, live, ballot(6));
});

test("promise: a cluster vote: it is stored, and binds the node after a restart", () => {
  const before = loneNode(MEMBERS[0]);
  castClusterVote(before.m, ballot(5));
  const [{ key, value }] = before.take("store").flatMap(({ writes }) => writes);
  const { m } = loneNode(MEMBERS[0]);
  restoreClusterVote(m, key, value);
  assert.equal(lastClusterVote(m), termOf(1, 5));
  assert.throws(() => castClusterVote(m, ballot(5)), InvariantError);
  castClusterVote(m, ballot(6));
});

test("promise: an acknowledged block that is no longer in the log still binds the node after a restart", () => {
  const { m, live, take } = loneNode(MEMBERS[0]);
  const head = { index: 5, term: 3, hash: hashOfText("acknowledged") };
  storeAcknowledged(m, live);
  for (const each of [head, { ...head, index: 4 }]) noteAcknowledged(live, each);
  storeAcknowledged(m, live);
  const [{ writes }] = take("store");

  const restarted = loneNode(MEMBERS[0]).live;
  restoreAcknowledged(restarted, undefined);
  assert.deepEqual([restarted.acknowledged, restarted.promised], [restarted.chain.committed.head, -1]);
  restoreAcknowledged(restarted, writes[0].value);
  assert.deepEqual([restarted.acknowledged, restarted.promised], [head, 3]);
});

test("promise: only a sage can revoke one, and that deletes its records", () => {
  const member = loneNode(MEMBERS[0]);
  assert.throws(() => revokePromise(member.m, member.live), /other nodes may have relied on a member's promise/);
  const { m, live, take } = loneNode(SAGES[0]);
  Object.assign(live, { promised: 9, castVote: {}, acknowledged: {} });
  revokePromise(m, live);
  assert.deepEqual([live.promised, live.castVote, live.acknowledged], [-1, null, null]);
  assert.deepEqual(
    take("store")[0].writes,
    [STORED.promise, STORED.acknowledged].map((key) => ({ key, value: undefined })),
  );
});
