import assert from "node:assert/strict";
import { test } from "node:test";
import { InvariantError, STORED, termOf } from "../../protocol/model/index.ts";
import {
  castCentralVote,
  castClusterVote,
  followTerm,
  lastClusterVote,
  promiseAtLeast,
  restoreCentralVote,
  restoreClusterVote,
} from "../../sessions/election/promise.ts";
import { loneNode, MEMBERS } from "./support/lone-node.ts";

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
