/** Finalizing while late submissions keep coming. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { claimOf } from "../../../sim/index.ts";
import { isConfirmed } from "../../../protocol/ledger/confirmation/status.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, wait } from "./liars.ts";

const SMALL = { participants: 4, clusterSize: 4, durationMs: 40_000 };
const SLOW = { slots: 1, speed: 0.005 };
const JUDGE = 5;
const WITH_A_JUDGE = { ...SMALL, jurors: 1, invitesJudges: true, lateJoiners: { [JUDGE]: 1 } };

/** Repeats the command for ten minutes, as the API does, while two teams submit accepted programs. */
function finalizeDuringLateWork(s, perRound) {
  let outcome = finalize(s);
  for (let round = 0; round < 60 && outcome === "confirming"; round += 1) {
    for (let count = 0; count < perRound; count += 1) s.submit(1 + (count % 2));
    wait(s, 9);
    outcome = finalize(s);
  }
  return outcome;
}

const isConfirmedIn = (s, id) => isConfirmed(s.ledger().submissions.get(id));

function submitLateRejections(s, count) {
  s.until(110);
  const ids = Array.from({ length: count }, () => s.submit(3, "WA"));
  wait(s, 2);
  return ids;
}

for (const [who, options] of [
  ["the sage", { ...SMALL, machines: { 0: SLOW } }],
  ["the only judge", { ...WITH_A_JUDGE, machines: { 0: { slots: 0, speed: 1 }, [JUDGE]: SLOW } }],
] as const)
  test(`finalizing: late work comes faster than ${who} confirms it: the earlier work is confirmed, and it ends`, () => {
    const s = begin(options);
    const ids = submitLateRejections(s, 5);
    assert.equal(finalizeDuringLateWork(s, 3), "ordered");
    assert.ok(ids.every((id) => isConfirmedIn(s, id)));
  });

/** The node's sandbox gives a judge error for this submission. */
function failOn(s, node, id) {
  const { evaluator } = s.world.hosts[node];
  const isAffected = ({ task }) => task.startsWith(id);
  lie(s, [node], (request) => (isAffected(request) ? claimOf(request, "JE", "") : evaluator.outcome(request).result));
}

for (const [which, second, outcome] of [
  ["a punctual submission", 25, "unconfirmed"],
  ["a late submission", 110, "ordered"],
] as const)
  test(`finalizing: ${which} fails on the sage and the judge, and late work trickles in: ${outcome}`, () => {
    const s = begin(WITH_A_JUDGE);
    s.until(second);
    const id = s.submit(3);
    for (const node of [0, JUDGE]) failOn(s, node, id);
    s.until(112);
    assert.equal(finalizeDuringLateWork(s, 1), outcome);
  });
