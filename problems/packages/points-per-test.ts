/** `points_per_test:` in contest.yaml makes every hidden test of a pass-fail problem worth an equal share. */
import { isDeepStrictEqual } from "node:util";
import {
  PASS_FAIL_SCORING,
  type PointsScoring,
  type TestCase,
  type TestNode,
  testsOf,
} from "../../protocol/model/problem.ts";
import type { ProblemPackage } from "./model.ts";
import { readPoints } from "./scoring.ts";

/** A package that gives points already keeps its own scoring. */
export function withPointsPerTest(read: ProblemPackage): ProblemPackage {
  const { problem } = read;
  const tests = testsOf(problem.root);
  const samples = tests.filter(({ id }) => id.startsWith("sample/"));
  const hidden = tests.filter(({ id }) => !id.startsWith("sample/"));
  if (problem.type === "scoring" || hidden.length === 0) return read;
  // The format's defaults for a scoring problem: samples give nothing, and the other tests share 100 points.
  const scoring = readPoints(undefined, "secret");
  const children = [...group("sample", readPoints(undefined, "sample"), samples), ...group("secret", scoring, hidden)];
  return {
    ...read,
    scoreRangeMicros: { min: 0, max: Number(scoring.maxScoreMicros) },
    problem: { ...problem, type: "scoring", root: { id: "", scoring: PASS_FAIL_SCORING, children } },
  };
}

/** Whether the problem's points tell how many of its hidden tests a program passes. */
export function hasPointsPerTest({ type, root }: ProblemPackage["problem"]): boolean {
  const hidden = root.children.filter((child) => child.type !== "group" || child.group.id !== "sample");
  const [only] = hidden;
  if (type !== "scoring" || hidden.length !== 1 || only?.type !== "group") return false;
  const { scoring, children } = only.group;
  return (
    isDeepStrictEqual(scoring, readPoints(undefined, "secret")) && children.every((child) => child.type === "test")
  );
}

function group(id: string, scoring: PointsScoring, tests: readonly TestCase[]): readonly TestNode[] {
  const children = tests.map((test): TestNode => ({ type: "test", test }));
  return tests.length === 0 ? [] : [{ type: "group", group: { id, scoring, children } }];
}
