/** Overload only delays: retries stay few, and submissions keep their times. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { submissionOf } from "../../../sessions/index.ts";
import { partsOf } from "../../../sim/contest/batches.ts";
import { begin } from "../forks/script.ts";
import { thinned } from "../../support/forms.ts";

const PER_SECOND = 60;
const PROBLEMS = 12;

/** Ten nodes submit from second 20 on. Each received message, or part of a batch, costs a millisecond. */
function rush(seconds, atSecond, options = {}) {
  const machines = Object.fromEntries(Array.from({ length: 11 }, (_, node) => [node, { slots: 16, speed: 1 }]));
  const timing = { submissionRefillMs: 10 };
  const s = begin({ participants: 10, clusterSize: 5, problems: PROBLEMS, timing, machines, ...options });
  const made = new Map();
  let copies = 0;
  for (const host of s.world.hosts) {
    host.costOf = (event) => {
      if (event.type !== "message-received") return 0;
      const parts = event.message.kind === "batch" ? partsOf(event.message) : [event.message];
      copies += parts.filter(({ kind }) => ["submission", "attestation"].includes(kind)).length;
      return 1000 * parts.length;
    };
  }
  const total = seconds * PER_SECOND;
  for (let serial = 0; serial < total; serial += 1) {
    s.until(20 + serial / PER_SECOND);
    atSecond[serial / PER_SECOND]?.(s);
    const node = 1 + (serial % 10);
    const source = new TextEncoder().encode(`// AC 50 ${serial}`);
    const problem = `p${Math.floor(serial / 10) % PROBLEMS}`;
    s.world.command(node, { type: "submit", problem, language: "cpp", filename: "a.cpp", source }, ({ submission }) => {
      made.set(submission, s.state(node).now);
    });
  }
  s.until(20 + seconds + 1.5);
  // A node that has its own verdicts follows the others' in bulk.
  const { judged, submissions } = s.ledger(leaderOf(s).index);
  assert.equal(judged, total);
  return { copies: copies / total, lostMs: Math.max(...[...made].map(([id, at]) => submissions.get(id).at - at)) };
}

const leaderOf = (s) => s.world.hosts[s.contest.nodeOf.get(s.state(1).live.leader.leader)];
const deafTo = (dropped) => ({
  name: "deaf",
  inbound: (event) =>
    event.message && [event.message, ...partsOf(event.message)].some(({ kind }) => kind === dropped)
      ? undefined
      : event,
});
const slowDisks = (micros) => (s) => {
  for (const node of s.far) s.world.hosts[node].disk.slowdownMicros = micros;
};
const STALL = { 2: slowDisks(500_000), 5: slowDisks(0) };
const STALLS = [["a stall of three seconds", STALL, {}, 3]] as const;

for (const [what, events, options, copiesMax] of thinned(STALLS, 2)) {
  test(`overload: ${what}: normal again within ten seconds`, (t) => {
    const { copies } = rush(14, events, options);
    t.diagnostic(`${copies.toFixed(2)} copies, attestations and reminders for each submission`);
    assert.ok(copies < copiesMax, `${copies}`);
  });
}

for (const [who, hasSage, lostMsMax] of [
  ["the sage", true, 1600],
  ["without a sage, the council", false, 4000],
] as const) {
  test(`overload: the leader drops submissions for five seconds: ${who} keeps their times`, () => {
    const { lostMs } = rush(20, {
      0: (s) => hasSage || s.world.crash(0),
      2: (s) => (leaderOf(s).interceptors = [deafTo("submission")]),
      7: (s) => (leaderOf(s).interceptors = []),
    });
    assert.ok(lostMs < lostMsMax, `${lostMs} ms`);
  });
}

test("overload: a dropped assignment is sent again long before it times out", () => {
  const s = begin({ timing: {} });
  for (const host of s.world.hosts) host.interceptors = [deafTo("assign")];
  for (const node of [1, 2, 3]) s.submit(node, "AC", 500);
  s.until(23);
  assert.ok(s.ledger().judged < 3);
  for (const host of s.world.hosts) host.interceptors = [];
  s.until(45);
  assert.equal(s.ledger().judged, 3);
});

test("overload: a submitter sees its place in the queue move up", () => {
  const s = begin({ participants: 3 });
  const last = [1, 1, 1, 1, 1].map((node) => s.submit(node, "AC", 2000)).at(-1);
  const places = [21, 23.5, 40].map((second) => {
    s.until(second);
    return submissionOf(s.state(1), last).place;
  });
  assert.deepEqual(places, [5, 4, undefined]);
});
