/** Problems as a judge sees them, written down directly instead of being read from a package. */
import { PASS_FAIL_SCORING } from "../../protocol/model/problem.ts";

export const testCase = (id, more = {}) => ({
  type: "test",
  test: { id, inputFile: `data/${id}.in`, answerFile: `data/${id}.ans`, validatorArgs: [], ...more },
});

/** A child that is a string is the id of a test. */
export const group = (id, scoring, ...children) => ({
  type: "group",
  group: { id, scoring, children: children.map((child) => (typeof child === "string" ? testCase(child) : child)) },
});

export const byGrader = (more = {}) => ({ ...PASS_FAIL_SCORING, ...more });
export const byPoints = (aggregation, maxScoreMicros, more = {}) => ({
  type: "points",
  aggregation,
  maxScoreMicros,
  requirePass: [],
  ignored: false,
  ...more,
});

export const LIMITS = {
  timeMs: 1_000,
  memoryMiB: 3,
  outputMiB: 2,
  codeKiB: 1,
  compilationTimeMs: 7_000,
  compilationMemoryMiB: 9,
  validationTimeMs: 1_000,
  validationMemoryMiB: 1,
  validationOutputMiB: 1,
};

export function problemWith(children, more = {}) {
  const { group: root } = group("", byGrader(), ...children);
  return {
    id: "p",
    name: "P",
    type: "pass-fail",
    limits: LIMITS,
    validator: { type: "default" },
    validatorScore: "never",
    root,
    ...more,
  };
}
