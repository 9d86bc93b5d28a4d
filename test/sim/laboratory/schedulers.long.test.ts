import assert from "node:assert/strict";
import { test } from "node:test";
import { oneRun } from "./one-run.ts";

const clustersIn = ({ notices }) =>
  notices.filter(({ type, heardBy }) => type === "assigned" && heardBy === 0).map(({ cluster }) => cluster);
const schedulers = { last: ({ clusters }) => clusters.at(-1) };

test("schedulers: round robin takes turns, also within a block", () => {
  const clusters = clustersIn(oneRun("scheduling: round-robin, submissions: 30/s, evaluation: 10 ms, duration: 1 s"));
  assert.ok(clusters.length > 40);
  assert.deepEqual(
    clusters,
    clusters.map((_, turn) => turn % 3),
  );
});

test("schedulers: all nodes agree on random choices, through restarts of the leader", () => {
  const { values, notices } = oneRun("scheduling: two-choices, submissions: 5/s, crashLeader: 3 s, downtime: 1 s");
  assert.deepEqual([values.unjudged, notices.filter(({ type }) => type === "excluded")], [0, []]);
});

test("schedulers: a custom one decides", () => {
  assert.deepEqual([...new Set(clustersIn(oneRun("scheduling: last", { schedulers })))], [2]);
});

test("schedulers: one that keeps state or returns something else fails the run, and says why", () => {
  let calls = 0;
  const wrong = { counting: ({ clusters }) => clusters[calls++ % 3], numbering: () => 1 };
  assert.throws(() => oneRun("scheduling: counting", { schedulers: wrong }), /"counting" gave two answers/);
  assert.throws(() => oneRun("scheduling: numbering", { schedulers: wrong }), /must return one of its `clusters`/);
});

test("schedulers: cheaters gain by waiting for their turn, and falsify nothing else", () => {
  const keys = "scheduling: round-robin, cheating: 45 %, submissions: 3/s, duration: 20 s, reruns: members";
  const [hasty, patient] = ["0 s", "10 s"].map(
    (wait) => oneRun(`${keys}, cheatersWait: ${wait}`).values.cheatsAccepted,
  );
  assert.ok(patient > hasty, `${hasty} ${patient}`);
  assert.equal(oneRun(`${keys}, accepted: 100 %`).values.wrongVerdicts, 0);
});
