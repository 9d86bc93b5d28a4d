/** The simulator checks these after every step, which proves nothing unless each of them can fail. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { TAIL_MAX } from "../../protocol/ledger/chain.ts";
import { checkInvariants } from "../../sessions/index.ts";
import { PENDING_MAX } from "../../sessions/submissions/admissible.ts";
import { begin } from "../sim/forks/script.ts";

const s = begin({ participants: 3 });
const leader = s.state(s.leader());
const { chain, leading, ledger } = leader.live;
const tailOf = (length) => Array.from({ length }, (_, index) => blockAt(chain.committed.head.index + 1 + index));
const blockAt = (index) => ({ hash: index, view: { head: { index } } });
const withLedger = (submissions, pending, more = {}) => ({
  ledger: { ...ledger, submissions: { size: submissions }, pending: { size: pending }, ...more },
});

const check = (change) => checkInvariants({ ...leader, live: { ...leader.live, ...change } });

for (const [invariant, sound, broken] of [
  [
    "the uncommitted tail is bounded",
    ...[0, 1].map((more) => ({ chain: { ...chain, tail: tailOf(TAIL_MAX + more) } })),
  ],
  ["the tail follows the committed head", {}, { chain: { ...chain, tail: tailOf(2).slice(1) } }],
  ["what is pending was received", withLedger(1, 1), withLedger(1, 2)],
  ["the pending queue is bounded", withLedger(1e9, 2 * PENDING_MAX), withLedger(1e9, 2 * PENDING_MAX + 1)],
  [
    "nothing is judged without a receipt",
    withLedger(1, 0, { judged: 1, receipts: 1 }),
    withLedger(0, 0, { judged: 1 }),
  ],
  ["a leader acknowledges nothing above its own term", { promised: leading.term }, { promised: leading.term + 1 }],
  ["a leader knows itself", { leader: null, leading: null }, { leader: null }],
  ["a leader knows itself", {}, { leading: { ...leading, term: leading.term + 1 } }],
  ["the block in flight ends the tail", {}, { leading: { ...leading, inFlight: { end: blockAt(0) } } }],
] as const)
  test(`a node's invariants: ${invariant}`, () => {
    assert.deepEqual([check(sound), check(broken)], [[], [invariant]]);
  });

test("a node's invariants: a step leaves nothing undone", () => {
  for (const queue of ["local", "pending"])
    assert.deepEqual(checkInvariants({ ...leader, [queue]: [{}] }), ["a step leaves nothing undone"]);
});
