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

test("warm-up: false verdicts change as many ranks after a long one", () => {
  const keys = "nodes: 4, duration: 1 s, patience: 2 s, submissions: 2/s, arrivals: even, accepted: 100 %";
  const [short, long] = [3, 9].map(
    (seconds) => oneRun(`${keys}, colluding: 100 %, reruns: none, warmUp: ${seconds} s`).values.wrongRanks,
  );
  assert.ok(short > 0);
  assert.equal(long, short);
});

for (const work of ["submissions: 3/s", "problems: twelve"])
  test(`warm-up: ${work}: its length changes neither the measured submissions, the clusters nor the churn`, () => {
    const [short, long] = [3000, 5000].map((fromMs) => {
      const keys = `nodes: 6, duration: 1 s, patience: 1 s, churnUp: 2 s, churnDown: 1 s, warmUp: ${fromMs} ms`;
      const { workload, notices, crashes } = oneRun(`${keys}, ${work}`);
      const measured = (events) =>
        events
          .map((each) => ({ ...each, atMs: Math.round(each.atMs - fromMs) }))
          .filter(({ atMs }) => atMs > 0 && atMs < 1000);
      return [measured(workload), measured(crashes), notices.find(({ type }) => type === "session-started").clusters];
    });
    assert.ok(short.every((list) => list.length > 0));
    assert.deepEqual(long, short);
  });
