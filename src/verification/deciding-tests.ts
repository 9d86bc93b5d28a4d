/** Which test results make it certain whether a package's submission gets its expected result. */
import type { JudgeProfile, JudgeTask } from "../../sandbox/index.ts";
import { groupOf, type Problem, type TestCase, testsOf } from "../../protocol/model/problem.ts";
import type { JudgeResult, Verdict } from "../../protocol/model/verdict.ts";
import { brokenTestRule, globMatches, type PackageSubmission, TEST_FAILURES } from "../../problems/packages/index.ts";

/** A submission that has used less virtual time than this runs on, because its score is worth more than the wait. */
const QUICK_MS = 500;

type EarlyStop = NonNullable<JudgeTask["earlyStop"]>;
type Rules = NonNullable<NonNullable<PackageSubmission["expectation"]>["tests"]>;

/** Stops at the first test that gets one of these verdicts. */
export function stopAt(problem: Problem, verdicts: readonly Verdict[]): EarlyStop {
  return { verdicts: byTest(testsOf(problem.root), () => verdicts), costMin: 0 };
}

/** Returns undefined if the outcome depends on every test that the groups' own rules run. */
export function earlyStopFor(
  problem: Problem,
  { expectation }: PackageSubmission,
  { costPerVirtualMs }: JudgeProfile,
): EarlyStop | undefined {
  if (expectation === undefined || (problem.type === "scoring" && expectation.scoreMicros !== undefined))
    return undefined;
  const costMin = QUICK_MS * costPerVirtualMs;
  const tests = testsOf(problem.root);
  const rules = expectation.tests;
  if (rules !== undefined) {
    // A required verdict decides only if nothing else is asked, because any later test could break another rule.
    const [only, second] = rules;
    const isAlone =
      second === undefined && [only?.permitted, only?.message, only?.scoreMicros].every((each) => each === undefined);
    const deciding = ({ id }: TestCase): readonly Verdict[] =>
      rules
        .filter(({ pattern }) => pattern === undefined || globMatches(pattern, id))
        .flatMap(({ permitted, required = [] }) =>
          isAlone ? required : TEST_FAILURES.filter((verdict) => permitted?.includes(verdict) === false),
        );
    return { verdicts: byTest(tests, deciding), costMin };
  }
  // In the legacy format, a grader may turn any results into any verdict.
  const secret = groupOf(problem.root, "secret");
  if (secret?.scoring.type !== "points") return undefined;
  if (expectation.partial !== true) return { ...stopAt(problem, TEST_FAILURES), costMin };
  if (secret.scoring.aggregation !== "sum") return undefined;
  const worthPoints = secret.children.flatMap((child) =>
    child.type === "group" && child.group.scoring.type === "points" && child.group.scoring.maxScoreMicros !== 0
      ? testsOf(child.group)
      : [],
  );
  return { verdicts: byTest(worthPoints, () => TEST_FAILURES), needsPoints: true, costMin };
}

/** Whether the rules only say which subtasks pass, so that no test after a failure in its subtask can break one. */
export function areAboutSubtasks(problem: Problem, rules: Rules): boolean {
  const secret = groupOf(problem.root, "secret");
  if (secret?.scoring.type !== "points" || secret.scoring.aggregation !== "sum") return false;
  const subtasks = new Set(secret.children.flatMap((child) => (child.type === "group" ? [child.group.id] : [])));
  return rules.every(
    ({ pattern = "", permitted = ["AC"], message }) =>
      subtasks.has(pattern) && permitted.join() === "AC" && message === undefined,
  );
}

export function lacksRequiredVerdict(rules: Rules, { tests }: JudgeResult): boolean {
  const required = rules.map((rule) => ({ pattern: rule.pattern, required: rule.required, permitted: undefined }));
  return brokenTestRule(required, tests) !== undefined;
}

function byTest(tests: readonly TestCase[], verdicts: (test: TestCase) => readonly Verdict[]): EarlyStop["verdicts"] {
  return Object.fromEntries(tests.map((test) => [test.id, verdicts(test)]));
}
