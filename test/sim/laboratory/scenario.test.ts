import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  KEYS,
  keysText,
  MEASURES,
  newScenario,
  pointCount,
  pointOf,
  readStudy,
  runOf,
  type Study,
} from "../../../sim/laboratory/index.ts";

function study(text: string): Study {
  const reading = readStudy(text);
  if ("problems" in reading) throw new Error(JSON.stringify(reading.problems));
  return reading.study;
}

/** `line:column: message` of each mistake. */
function mistakes(text: string): readonly string[] {
  const reading = readStudy(text);
  return "problems" in reading ? reading.problems.map((each) => `${each.line}:${each.column}: ${each.message}`) : [];
}

describe("laboratory: scenario", () => {
  it("the template: is valid, and fits on one screen", () => {
    const lines = newScenario().split("\n");
    assert.ok(lines.length <= 24 && lines.every(({ length }) => length <= 80));
    assert.equal(study(newScenario()).plots[0].x, "colluding");
  });

  it("the list of keys: is a valid scenario with every default and every measure", () => {
    const read = study(keysText());
    assert.deepEqual([Object.keys(read.fixed).length, read.measures.length], [KEYS.length, MEASURES.length]);
    assert.equal(read.fixed["latency"], 25);
    assert.equal(read.fixed["messageCost"], "none");
  });

  it("lists: every combination, the last one fastest; seeds outside, so that more of them move no run", () => {
    const read = study("seeds: 2\ncontest: { clusterSize: [3, 5] }\nroles: { colluding: [0 %, 10 %, 20 %] }");
    const points = Array.from({ length: pointCount(read) }, (_, point) => pointOf(read, point));
    const values = points.map((point) => `${point["clusterSize"]} ${point["colluding"]}`);
    assert.deepEqual(values, ["3 0", "3 0.1", "3 0.2", "5 0", "5 0.1", "5 0.2"]);
    assert.deepEqual(runOf(read, 7), { number: 7, seed: 2, point: 0 });
    assert.deepEqual(runOf({ ...read, axes: read.axes }, 6), { number: 6, seed: 1, point: 5 });
  });

  it("arms: sets of settings with names", () => {
    const read = study("arms:\n  lot: { electionOrder: lot }\n  raft: { electionOrder: random, suspect: 150 ms }");
    assert.deepEqual(
      [0, 1].map((point) => pointOf(read, point)["suspect"]),
      [700, 150],
    );
    assert.deepEqual(read.axes[0]?.values, ["lot", "raft"]);
  });

  const cases: readonly (readonly [string, string, RegExp])[] = [
    ["a mistyped key", "contest:\n  clusterSise: 5", /^2:3: .*"clusterSise".*"clusterSize"/],
    ["a key in the wrong place", "clusterSize: 5", /^1:1: "clusterSize" belongs under "contest:"/],
    ["a mistyped section", "contst:\n  nodes: 5", /^1:1: .*"contst".*"contest"/],
    ["a duration without a unit", "network:\n  latency: 50", /^2:12: "latency" is a duration, such as 50 ms/],
    ["too large a value", "contest:\n  nodes: [10, 20000]", /^2:15: "nodes" is from 3 to 14000/],
    ["a mistyped measure", "measures: [wrongVerdict]", /^1:12: .*"wrongVerdicts"/],
    ["a plot over what does not vary", "plot: { x: nodes }", /^1:12: "nodes" does not vary/],
    ["roles of more than all nodes", "roles: { wrong: 70 %, lazy: 40 % }", /^1:1: the roles add up to 110 %/],
    ["no YAML", "a: [", /^1:\d+: not valid YAML/],
    ["no map", "- a", /^1:1: a scenario consists of/],
  ];
  for (const [what, text, wanted] of cases) {
    it(`${what}: reported with line and column`, () => {
      const found = mistakes(text);
      assert.equal(found.length, 1, found.join("\n"));
      assert.match(found[0] ?? "", wanted);
    });
  }
});
