import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { wrongMajority } from "../../../sim/index.ts";
import { Deviations, readStudy } from "../../../sim/laboratory/scenario/index.ts";
import { runStudy } from "../../../src/library/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { figureText } from "./figure-text.ts";
import { oneRun } from "./one-run.ts";

for (const [scenario, expected] of [
  ["contest: { nodes: 30, clusterSize: [3, 5] }\nroles: { wrong: 10 % }", /^$/],
  ["contest: { clusterSize: 7 }", /^clusterSize 7 runs as 10, because 20 nodes .* at least 7\.$/],
  [
    "contest: { nodes: [5, 14, 30], clusterSize: 7 }",
    /^.* as 5, because only 5 nodes.*\n.* as 7 to 8, because 30 nodes.*$/,
  ],
  ["contest: { clusterSize: 2 }", /^clusterSize 2 runs as 3 to 4,/],
  ["contest: { clusterSize: 7, jurors: 1 }", /^$/],
  ["contest: { evaluators: solvers, scheduling: random }", /^$/],
  ["contest: { nodes: 5, scheduling: random }", /^scheduling has no effect with only one cluster/],
  ["contest: { evaluators: organizers, reruns: none }", /^reruns has no effect/],
  ["contest: { evaluators: organizers }\nroles: { colluding: 50 % }", /^colluding has no effect/],
  ["contest: { councilSize: 1 }", /^councilSize 1 runs as 3,/],
  ["contest: { clusterSize: 5, redundancy: [1, 4, 9] }", /^redundancy 1 runs as 3,.*\nredundancy 9 runs as 5,.*$/],
  ["contest: { nodes: 9 }\nroles: { colluding: 25 % }", /^colluding 25 % runs as 22.2 %,/],
  ["failures: { stallFor: 2 s }", /^stallFor has no effect without stallEvery\.$/],
  ["failures: { stallFor: 2 s, stallEvery: [none, 5 s] }", /^$/],
  ["contest: { design: central }\nroles: { wrong: 10 % }", /^wrong has no effect with design: central\.$/],
]) {
  test(`laboratory: ${JSON.stringify(scenario)}: says what runs instead, if anything`, () => {
    assert.match(new Deviations(readStudy(scenario).study, []).warnings.join("\n"), expected);
  });
}

test("laboratory: a cluster size that cannot run: the axis, the measure and the formula have the real one", async (t) => {
  const folder = await temporaryDirectory(t);
  const lines = [
    "seeds: 1",
    "contest: { nodes: 5, clusterSize: [1, 3] }",
    "time: { warmUp: 3 s, duration: 1 s }",
    "roles: { colluding: 40 % }",
    "measures: [clusterMembers, badClusters.formula]",
  ];
  await writeFile(path.join(folder, "s.yaml"), lines.join("\n"));
  const { estimates } = await runStudy(path.join(folder, "s.yaml"), { jobs: 1 });
  assert.deepEqual(
    estimates.map(({ mean }) => mean),
    [1, 5, 0.4, wrongMajority(5, 2, 5)],
  );
  assert.match(
    await figureText(path.join(folder, "s-results", "figure-1.svg")),
    / 1 5 Cluster size .*cluster size 3 ran as 5\./,
  );
});

test("laboratory: a single judge: one run for each submission, and as many wrong verdicts as liars", () => {
  const { values } = oneRun("clusterSize: 1, nodes: 20, colluding: 30 %, submissions: 50/s, evaluation: 20 ms");
  assert.deepEqual([values.evaluations, values.unjudged], [1, 0]);
  assert.ok(Math.abs(values.wrongAtEnd - 0.3) < 0.07, String(values.wrongAtEnd));
  const retried = oneRun(
    "clusterSize: 1, silent: 20 %, abstaining: 20 %, evaluationSilent: 1 s, duration: 30 s",
  ).values;
  assert.ok(retried.evaluations > 1 && retried.unjudged === 0, JSON.stringify(retried));
});

test("laboratory: runs that start after the measured time: they count, or the cost is marked as a lower bound", () => {
  const keys = "nodes: 3, duration: 2 s, submissions: 2/s, arrivals: even, evaluation: 1 s";
  const finished = oneRun(keys);
  assert.ok(finished.values.evaluations >= 2, String(finished.values.evaluations));
  assert.equal(finished.lowerBounds.includes("evaluations"), false);
  // tidy-allow: the name of a key.
  assert.ok(oneRun(`${keys}, patience: 0 s`).lowerBounds.includes("evaluations"));
});

test("laboratory: election timers: the delay is a lower bound, and equal waits take more rounds", () => {
  const keys = "nodes: 6, submissions: 0, sessionLength: 3 s, latency: 2 ms, jitter: 0, electionOrder: random";
  const range = "electionDelay: 150 ms, electionSpreadMin: 150 ms, electionSpreadMax: 150 ms";
  const runs = ["fixed", "uniform", "triangular", "exponential"].map(
    (waits) => oneRun(`${keys}, ${range}, electionWaits: ${waits}`).values,
  );
  assert.equal(new Set(runs.map((values) => values["electionTime.mean"])).size, runs.length);
  for (const values of runs.slice(1)) {
    assert.ok(values["electionTime.p50"] > 150 && values["electionTime.p50"] < 300, String(values["electionTime.p50"]));
    assert.ok(values.electionRounds >= 1 && values.electionRounds < runs[0].electionRounds);
  }
});
