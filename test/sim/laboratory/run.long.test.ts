import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  type Extension,
  NO_EXTENSION,
  type Outcome,
  perform,
  type Point,
  pointOf,
  readStudy,
  type RunListeners,
  type Surroundings,
} from "../../../sim/laboratory/index.ts";
import { readAvailability, readMatrix } from "../../../sim/laboratory/worlds/index.ts";

const SMALL = "contest: { nodes: 9 }\ntime: { warmUp: 4 s, duration: 6 s }\n";

function point(text: string, extension: Extension): Point {
  const own = { roles: Object.keys(extension.roles), measures: Object.keys(extension.measures) };
  const reading = readStudy(SMALL + text, own);
  if ("problems" in reading) throw new Error(JSON.stringify(reading.problems));
  return pointOf(reading.study, 0);
}

/** The sages would confirm the first verdicts, and exclude the liars before the next ones. */
const UNCONFIRMED = "arms: { only: { reruns: members } }\n";

function run(text: string, around: Partial<Surroundings> = {}, listeners: RunListeners = {}): Outcome {
  const surroundings = { extension: NO_EXTENSION, matrix: undefined, availability: undefined, ...around };
  return perform(point(text, surroundings.extension), 3, surroundings, listeners);
}

/** All places are equally far from each other. */
const square = (micros: number): string =>
  Array.from({ length: 10 }, (_, row) =>
    Array.from({ length: 10 }, (__, at) => (at === row ? 0 : micros)).join(" "),
  ).join("\n");

describe("laboratory: a run", () => {
  it("the same point and seed: the same numbers and trace; another setting: another trace", () => {
    const [first, again, other] = [run(""), run(""), run("network: { latency: 30 ms }")];
    assert.deepEqual(first, again);
    assert.notEqual(first.traceHash, other.traceHash);
  });

  it("evaluations of an odd length: judged", () => {
    assert.equal(run("work: { evaluation: 12.3456789 ms }").values["unjudged"], 0);
  });

  it("every verdict is wrong if all nodes collude, and none if no node does", () => {
    assert.equal(run(`${UNCONFIRMED}roles: { colluding: 100 % }`).values["wrongVerdicts"], 1);
    assert.equal(run("").values["wrongVerdicts"], 0);
  });

  it("a matrix: slow places give slow verdicts", () => {
    const [slow, quick] = [200_000, 10_000].map(
      (micros) => run("", { matrix: readMatrix(square(micros)) }).values["verdictLatency.p50"] ?? 0,
    ) as [number, number];
    assert.ok(slow > quick + 300);
  });

  it("availability: nodes that are off submit when they are on again", () => {
    const trace = Array.from({ length: 9 }, (_, node) => (node < 3 ? `n${node} 2 0 2 4 6` : `n${node} 1 0 6`)).join(
      "\n",
    );
    let downs = 0;
    const { values } = run(
      "work: { submissions: 3/s }",
      { availability: readAvailability(trace) },
      {
        prepared: ({ world }) => void world.observers.push({ crashed: () => void (downs += 1) }),
      },
    );
    assert.ok(downs >= 3, `${downs}`);
    assert.equal(values["unjudged"], 0);
  });

  it("messages that cost processor time: slower verdicts, a busy leader", () => {
    const fast = run("machines: { messageCost: measured }").values;
    const slow = run("machines: { messageCost: measured, slowdown: 60 }").values;
    assert.ok((fast["leaderProcessor"] ?? 0) > 0 && (fast["leaderProcessor"] ?? 1) < 0.2);
    assert.ok((slow["verdictLatency.p50"] ?? 0) > 1.2 * (fast["verdictLatency.p50"] ?? 0));
  });

  it("traffic: by node and kind, and its sum is the measure", () => {
    let bytes = 0;
    const { values } = run(
      "",
      {},
      {
        traffic: (byNode) => {
          assert.ok(byNode.some((own) => own.has("submission")));
          for (const own of byNode) for (const each of own.values()) bytes += each.bytes;
        },
      },
    );
    assert.equal(Math.round((8 * bytes) / 6 / 10), Math.round(values["traffic"] ?? 0));
  });

  it("a custom role and measure: the role lies, the measure sees it", () => {
    const extension: Extension = {
      roles: { contrary: () => ({ judge: (task) => task.opposite, costMs: () => 5 }) },
      measures: {
        wrongOnes: {
          unit: "count",
          about: "wrong verdicts",
          watch:
            ({ submissions }) =>
            () =>
              submissions.filter((each) => each.verdict !== each.truth).length,
        },
      },
    };
    const { values } = run(`${UNCONFIRMED}roles: { contrary: 100 % }\nmeasures: [wrongOnes]`, { extension });
    assert.ok((values["wrongOnes"] ?? 0) > 0);
    assert.equal(values["wrongOnes"], values["submissions"]);
  });
});
