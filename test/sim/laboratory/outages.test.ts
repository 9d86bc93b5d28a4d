/** The laboratory's keys and measures for jurors and departures, and the unit of a latency matrix. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { NO_EXTENSION, perform, pointOf, readStudy } from "../../../sim/laboratory/index.ts";
import { run } from "../../support/in-process.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { writeTree } from "../../support/trees.ts";

function measure(text) {
  const reading = readStudy(`time: { warmUp: 4 s, duration: 10 s }\n${text}`, { roles: [], measures: [] });
  assert.equal(reading.problems, undefined);
  return perform(pointOf(reading.study, 0), 3, { extension: NO_EXTENSION }, {}).values;
}

function assertNear(actual, expected) {
  assert.ok(Math.abs(actual - expected) < 0.03, `${actual} instead of ${expected}`);
}

test("laboratory: without a departure everybody is online and there is always a leader", () => {
  const { online, leaderless } = measure("contest: { nodes: 10 }");
  assert.deepEqual([online, leaderless], [1, 0]);
});

test("laboratory: 80 % leave halfway through, which the measures show", () => {
  const { online, leaderless } = measure("contest: { nodes: 10 }\nfailures: { departure: 80 %, departureAfter: 5 s }");
  assertNear(online, 0.6);
  assertNear(leaderless, 0.5);
});

test("laboratory: jurors stay when all contestants leave", () => {
  const text = "contest: { nodes: 5, jurors: 15 }\nfailures: { departure: 100 %, departureAfter: 0 s }";
  assertNear(measure(text).online, 0.75);
});

for (const [trip, unit, expected] of [
  [80, "", /median round trip is 0\.08 ms with unit us; warning: that is implausible/],
  [80, ", unit: ms", /median round trip is 80 ms with unit ms\n/],
  [0.08, ", unit: s", /median round trip is 80 ms with unit s\n/],
  [80, ", unit: s", /median round trip is 80000 ms with unit s; warning/],
]) {
  test(`sim check: a matrix of ${trip}${unit}`, async (t) => {
    const directory = await writeTree(await temporaryDirectory(t), {
      "trips.txt": `0 ${trip}\n${trip} 0\n`,
      "study.yaml": `network: { matrix: trips.txt${unit} }\n`,
    });
    const { code, stdout, stderr } = await run("sim", "check", path.join(directory, "study.yaml"));
    assert.equal(code, 0, stderr);
    assert.match(stdout, expected);
  });
}
