import assert from "node:assert/strict";
import { test } from "node:test";
import { oneRun } from "./one-run.ts";

const BRIEF = "nodes: 6, warmUp: 8 s, duration: 1 s, patience: 1 s, submissions: 2/s, arrivals: even";

test("warm-up: colluders are not caught in it, and falsify the first measured verdicts", () => {
  assert.equal(oneRun(`${BRIEF}, colluding: 100 %`).values.wrongVerdicts, 1);
});

test("warm-up: it is the same run with and without dishonest judges", () => {
  const traces = [];
  const prepared = (world) => world.at(7_999_000, () => traces.push(world.trace.digest));
  for (const roles of ["", "conspiring: 50 %, lazy: 17 %, cheating: 33 %"]) oneRun(`${BRIEF}, ${roles}`, { prepared });
  assert.deepEqual(traces, [traces[0], traces[0]]);
});

test("warm-up: judges that err only at first do so after it", () => {
  const { notices } = oneRun(`${BRIEF}, accepted: 100 %, reforming: 100 %`);
  assert.ok(notices.some(({ type, verdict }) => type === "evaluation-finished" && verdict === "WA"));
});

test("warm-up: the honest results of lazy judges are not free rides", () => {
  assert.equal(oneRun(`${BRIEF}, accepted: 0 %, lazy: 17 %, clusterSize: 5, redundancy: 5`).values.freeRides, 0);
});

test("warm-up: its submissions do not dilute the share of wrong times", () => {
  const { values } = oneRun("nodes: 3, warmUp: 6 s, duration: 1 s, submissions: 0.4/s, arrivals: even");
  assert.deepEqual([values.submissions, values.wrongTimes], [0, Number.NaN]);
});
