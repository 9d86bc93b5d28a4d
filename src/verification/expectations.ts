/**
 * Compares the result of a reference solution with what its package expects: verdicts, a score, or rules for single
 * tests. Scores are in millionths of a point (micros), and `legacy` is the oldest version of the package format.
 *
 * The verdicts here are AC (accepted), MLE (memory limit exceeded), CE (compilation error) and JE (judge error). A
 * *partial* solution is expected to get only some of the points, and `secret` is the group of all hidden tests.
 */
import { groupOf } from "../../protocol/model/problem.ts";
import type { JudgeResult } from "../../protocol/model/verdict.ts";
import { brokenTestRule, type PackageSubmission, type ProblemPackage } from "../../problems/packages/index.ts";

/**
 * Why the result is not the expected one, or undefined. A judge error is never expected. `messages` has the checker's
 * message for each test, by its id.
 */
export function complaintAbout(
  result: JudgeResult,
  submission: PackageSubmission,
  problemPackage: ProblemPackage,
  messages: ReadonlyMap<string, string>,
): string | undefined {
  const { expectation } = submission;
  if (expectation === undefined) return "it has no expected verdict";

  // A stated range of points.
  const range = problemPackage.problem.type === "scoring" ? expectation.scoreMicros : undefined;
  if (range !== undefined && (result.scoreMicros < range.min || result.scoreMicros > range.max)) {
    const { min, max } = range;
    return `expected ${min === max ? "" : `${min / 1e6} to `}${max / 1e6} points`;
  }

  // Rules for single tests, and points for a partial solution, take the place of the overall verdict.
  const hasRun = result.verdict !== "JE" && result.verdict !== "CE";
  if (expectation.tests !== undefined && hasRun) {
    const tests = result.tests.map((test) => ({ ...test, message: messages.get(test.id) ?? "" }));
    // A stopped submission can only be checked against the verdicts that it did get.
    const rules =
      result.isStopped === true
        ? expectation.tests.map(({ pattern, permitted }) => ({ pattern, permitted, required: undefined }))
        : expectation.tests;
    return brokenTestRule(rules, tests, groupPoints(problemPackage, result));
  }
  if (expectation.partial === true && hasRun && givesPoints(problemPackage)) {
    // Format 2025-09 describes scoring problems by points: a partial solution gets some, but not all.
    const max = problemPackage.scoreRangeMicros.max ?? Number.POSITIVE_INFINITY;
    return result.scoreMicros > 0 && result.scoreMicros < max ? undefined : "expected some, but not all points";
  }

  // The overall verdict.
  if (!expectation.verdicts.includes(result.verdict))
    return `expected ${expectation.verdicts.join(" or ")} (${expectation.source})${hintAbout(result, submission)}`;
  if (problemPackage.problem.type !== "scoring" || result.verdict !== "AC") return undefined;

  // An accepted solution of a scoring problem must reach the best score, and a partial one must not.
  const best =
    problemPackage.objective === "max" ? problemPackage.scoreRangeMicros.max : problemPackage.scoreRangeMicros.min;
  const score = result.scoreMicros;
  if (expectation.partial === true)
    return best !== undefined && score === best ? "expected fewer than all points" : undefined;
  if (isHeuristic(problemPackage)) return undefined;
  return range === undefined && best !== undefined && score !== best ? `expected ${best / 1e6} points` : undefined;
}

/** If the validator gives the points, the end of their range may be out of any solution's reach. */
function isHeuristic({ problem, format }: ProblemPackage): boolean {
  return format === "legacy" && problem.type === "scoring" && problem.validatorScore === "required";
}

/** A warning if an accepted heuristic stays below the best score, which is no error. */
export function shortfallOf(
  { verdict, scoreMicros }: JudgeResult,
  { expectation }: PackageSubmission,
  problemPackage: ProblemPackage,
): string | undefined {
  const best = problemPackage.scoreRangeMicros[problemPackage.objective];
  if (!isHeuristic(problemPackage) || verdict !== "AC" || expectation?.partial === true) return undefined;
  return best === undefined || scoreMicros === best ? undefined : `warning: it does not reach ${best / 1e6} points`;
}

/** Explains why a program that should exceed the memory limit may have been accepted. */
function hintAbout({ verdict }: JudgeResult, { expectation, language }: PackageSubmission): string {
  const isCompiled = language === "c" || language === "cpp";
  return verdict === "AC" && isCompiled && expectation?.verdicts.includes("MLE") === true
    ? "; the compiler leaves out memory that is written and never read"
    : "";
}

/** The results of `secret` and its groups, as far as the result distinguishes them. */
function groupPoints({ problem }: ProblemPackage, result: JudgeResult): ReadonlyMap<string, number> {
  if (problem.type !== "scoring") return new Map();
  const secret = groupOf(problem.root, "secret")?.children ?? [];
  const groups = secret.flatMap((child) => (child.type === "group" ? [child.group.id] : []));
  const points = result.groupScoresMicros ?? (groups.length === 1 ? [result.scoreMicros] : []);
  const byGroup = points.length === groups.length ? groups.map((id, index) => [id, points[index] ?? 0] as const) : [];
  return new Map([["secret", result.scoreMicros], ...byGroup]);
}

function givesPoints(problemPackage: ProblemPackage): boolean {
  return problemPackage.problem.root.children.some(
    (child) => child.type === "group" && child.group.scoring.type === "points",
  );
}
