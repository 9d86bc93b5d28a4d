import assert from "node:assert/strict";
import { test } from "node:test";
import { Randomness } from "../../../sim/index.ts";
import { readStudy } from "../../../sim/laboratory/index.ts";
import { distribution, readAvailability } from "../../../sim/laboratory/worlds/index.ts";
import { oneRun } from "./one-run.ts";

const isDown = (world) => world.hosts.some(({ status }) => status === "down");
const TRACE = readAvailability("a 1 0 8\nb 1 0 8\nc 1 0 8\nd 1 0 6");

for (const [name, keys, isBroken, availability] of [
  ["a trace", "", isDown, TRACE],
  ["churn", "churnUp: 10 s, churnDown: 500 ms", isDown],
  ["a sage's churn", "sageUp: 2 s, sageDown: 1 s", isDown],
  ["the leader's crashes", "crashLeader: 4 s, downtime: 1 s", isDown],
  ["a cluster leader's crashes", "crashClusterLeader: 4 s, downtime: 1 s", isDown],
  ["partitions", "partitionEvery: 4 s, partitionFor: 1 s", (world) => world.network.cutCount > 0],
  ["stalls", "stallEvery: 4 s, stallFor: 1 s", (world) => world.hosts.some(({ status }) => status === "paused")],
] as const) {
  test(`laboratory: ${name}: failures still begin and end while the run drains`, () => {
    let states = "";
    const prepared = (world) => {
      for (let ms = 13_000; ms < 24_000; ms += 100) world.at(ms * 1000, () => (states += Number(isBroken(world))));
    };
    oneRun(`evaluation: 1 min, patience: 12 s, ${keys}`, { availability, prepared });
    assert.match(states, /01+0/);
  });
}

test("laboratory: machines that are down at the end of the measured time lose no submissions", () => {
  const { values, lowerBounds } = oneRun("submissions: 6/s", { availability: TRACE });
  assert.deepEqual([values.unjudged, values.unsent, lowerBounds], [0, 0, []]);
});

test("laboratory: churn does not bring back a node that has left, whose plans are not lost submissions", () => {
  const { values } = oneRun("departure: 100 %, departureAfter: 0 s, churnUp: 1 s, churnDown: 1 s, patience: 1 s");
  assert.deepEqual([values.online, values.unsent, values.submissions], [0, 1, 0]);
});

test("laboratory: churn keeps the expected share of the machines up", () => {
  const { values } = oneRun("nodes: 20, churnUp: 3 s, churnDown: 1 s, upTimes: weibull, submissions: 0");
  assert.ok(Math.abs(values.online - 0.75) < 0.1, `${values.online}`);
});

test("laboratory: a fail-over or an election that never ends is a lower bound", () => {
  const { values, lowerBounds } = oneRun(
    "nodes: 3, crashLeader: 4 s, downtime: 1 h, sessionLength: 10 s, patience: 5 s",
  );
  assert.ok(lowerBounds.includes("failOver.p99") && values["failOver.p99"] > 8000);
  const left = oneRun("departure: 70 %, departureAfter: 7 s, sessionLength: 10 s, patience: 5 s");
  assert.ok(left.lowerBounds.includes("electionTime.p99") && left.values.elections === 3);
});

test("laboratory: a lost sage stops a secret contest and a central judge, but not a standby or the contestants", () => {
  const arms = ["evaluators: organizers", "design: central", "evaluators: organizers, standbys: 1", "evaluators: all"];
  const unjudged = arms.map((keys) => oneRun(`lostSages: 1, lostSagesAfter: 0 s, ${keys}`).values.unjudged);
  assert.deepEqual(unjudged, [1, 1, 0, 0]);
});

test("laboratory: standbys do not delay the contest's start, and the last one left judges", () => {
  const { values } = oneRun("evaluators: organizers, standbys: 2, lostSages: 2, lostSagesAfter: 0 s, duration: 20 s");
  assert.equal(values.unjudged, 0);
  assert.ok(oneRun("standbys: 1").values["verdictLatency.p99"] < 2000);
});

test("laboratory: the sage fails at the same moments in every design", () => {
  const [first, ...others] = ["design: central", "standbys: 1", ""].map((keys) =>
    oneRun(`sageUp: 2 s, sageDown: 1 s, patience: 0, ${keys}`).crashes.filter(({ node }) => node === 0),
  );
  assert.ok(first.length > 1);
  assert.deepEqual(others, [first, first]);
});

test("laboratory: the central judge is an M/M/1 queue, and keeps its queue through crashes", () => {
  const keys = "design: central, evaluation: 500 ms, evaluationTimes: exponential, speedSpread: 0, latency: 1 us";
  const meanMs = oneRun(`${keys}, duration: 2 h`).values["verdictLatency.mean"];
  assert.ok(Math.abs(meanMs - 1000) < 100, `${meanMs}`);
  const { values } = oneRun(`${keys}, duration: 1 min, crashLeader: 5 s, downtime: 1 s`);
  assert.deepEqual([values.unjudged, Math.round(values["failOver.p50"])], [0, 1000]);
});

test("laboratory: wrong clocks jump, and their nodes notice", () => {
  const { notices } = oneRun("wrongClocks: 22 %, clockError: -1 h, duration: 20 s");
  assert.equal(new Set(notices.filter(({ type }) => type === "clock-changed").map(({ heardBy }) => heardBy)).size, 2);
});

test("laboratory: a node whose clock jumped ahead corrects it, and follows the log again", () => {
  const { values, lowerBounds } = oneRun("wrongClocks: 22 %, duration: 20 s");
  assert.deepEqual([values.unjudged, lowerBounds], [0, []]);
});

test("laboratory: the processor's load is a message's cost times the rate of messages", () => {
  const { processor, messages } = oneRun("messageCost: 2 ms, submissions: 0").values;
  assert.ok(Math.abs(processor / (messages * 0.002) - 1) < 0.1, `${processor} ${messages}`);
});

test("laboratory: every distribution of up and down times has the given mean", () => {
  const random = new Randomness(1).stream(-1, "test");
  for (const [name, shape] of [["fixed"], ["exponential"], ["weibull"], ["weibull", 2], ["lognormal"], ["pareto", 3]]) {
    const draw = distribution(name, 40, shape);
    const mean = Array.from({ length: 20_000 }, () => draw(random)).reduce((sum, each) => sum + each) / 20_000;
    assert.ok(Math.abs(mean - 40) < 1.5, `${name}: ${mean}`);
  }
});

test("laboratory: impossible failures are refused", () => {
  assert.match(readStudy("failures: { lostSages: [1, 2] }").problems[0].message, /more than the sages/);
  assert.match(readStudy("failures: { upTimes: pareto, upShape: 1 }").problems[0].message, /has no mean/);
});
