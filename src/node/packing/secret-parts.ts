/** Splits a problem into what contestants get at the start, what judges get, and what runs only after the end. */
import type { ContestProblem } from "../../../problems/packages/index.ts";
import {
  type Communication,
  PASS_FAIL_SCORING,
  type Problem,
  type TestGroup,
  type TestNode,
  testsOf,
} from "../../../protocol/model/problem.ts";

/** The problem as one bundle describes it, and who opens that bundle. Its files follow from these two. */
export interface ProblemPart {
  readonly problem: Problem;
  readonly audience: "contestants" | "judges";
}

export interface ProblemParts {
  /** Every member opens it at the start. */
  readonly shared: ProblemPart;
  /** At a secret level, only judges open it. */
  readonly secret?: ProblemPart;
  /** No one opens it before the end. */
  readonly final?: ProblemPart;
}

export function partsOf(
  { package: { problem }, finalTests = [], interactiveSamples }: ContestProblem,
  isSecret: boolean,
): ProblemParts {
  const { optimization, outputOnly } = problem;
  // A program can spell out a secret test in its value, so each test's own value waits for a final run after the end.
  const hidesValues = isSecret && optimization !== undefined && outputOnly === undefined;
  const during = hidesValues ? { ...problem, optimization: { ...optimization, averageOnly: true as const } } : problem;
  const judged = pretestsOf(interactiveSamples === false ? withoutInteractiveSamples(during) : during, finalTests);
  return {
    ...(isSecret ? { shared: statementPartOf(problem, interactiveSamples), secret: judged } : { shared: judged }),
    ...((finalTests.length > 0 || hidesValues) && { final: wholeProblem(problem) }),
  };
}

export function wholeProblem(problem: Problem): ProblemPart {
  return { problem, audience: "judges" };
}

/** Whether a test or group is one of the named ones, or inside one. */
function isAmong(names: readonly string[], id: string): boolean {
  return names.some((name) => id === name || id.startsWith(`${name}/`));
}

/** Everything except the final tests. */
export function pretestsOf(problem: Problem, finalTests: readonly string[]): ProblemPart {
  if (finalTests.length === 0) return wholeProblem(problem);
  const root = withoutRequirements(pruned(problem.root, finalTests));
  const pretests = finalTests.includes("secret") ? samplesOf(problem) : { ...problem, root };
  return { problem: pretests, audience: "judges" };
}

/** What contestants read and run themselves, if another bundle has the public tests. */
export function withoutHiddenTests({ problem, audience }: ProblemPart): ProblemPart {
  return { problem: { ...problem, root: withoutRequirements(pruned(problem.root, ["secret"])) }, audience };
}

/** A problem with points usually ignores its samples. Here they decide the verdict, and give no points. */
function samplesOf(problem: Problem): Problem {
  const scoring = { ...PASS_FAIL_SCORING, acceptScoreMicros: 0 };
  const children = testsOf(problem.root).flatMap((test): TestNode[] =>
    test.id.startsWith("sample/") ? [{ type: "test", test }] : [],
  );
  const group = { id: "sample", scoring, children };
  return { ...problem, validatorScore: "never", root: { id: "", scoring, children: [{ type: "group", group }] } };
}

function pruned(group: TestGroup, finalTests: readonly string[]): TestGroup {
  const children = group.children.flatMap((child): TestNode[] => {
    if (child.type === "test") return isAmong(finalTests, child.test.id) ? [] : [child];
    const left = pruned(child.group, finalTests);
    return left.children.length === 0 ? [] : [{ type: "group", group: left }];
  });
  return { ...group, children };
}

/** A group that is not run cannot be passed, so the groups that require it would never run either. */
function withoutRequirements(root: TestGroup): TestGroup {
  const idsIn = (group: TestGroup): string[] => [
    group.id,
    ...group.children.flatMap((child) => (child.type === "group" ? idsIn(child.group) : [])),
  ];
  const present = new Set(idsIn(root));
  const fixed = ({ id, scoring, children }: TestGroup): TestGroup => ({
    id,
    scoring:
      scoring.type === "points"
        ? { ...scoring, requirePass: scoring.requirePass.filter((required) => present.has(required)) }
        : scoring,
    children: children.map((child) => (child.type === "group" ? { type: "group", group: fixed(child.group) } : child)),
  });
  return fixed(root);
}

/** Whether a program cannot run at all without the problem's validator. */
function isInteractive({ validator, passesMax }: Problem): boolean {
  return validator.type === "interactive" || passesMax !== undefined;
}

/** Test runs then refuse the samples of an interactive problem. */
export function withoutInteractiveSamples(problem: Problem): Problem {
  return isInteractive(problem) ? { ...problem, hasSecretValidator: true } : problem;
}

/**
 * The statement, the limits and the samples. Checkers and interactors often contain a solution, so they stay secret
 * unless the organizer allows `interactiveSamples`.
 */
export function statementPartOf({ grader: _grader, ...problem }: Problem, interactiveSamples = false): ProblemPart {
  const { type } = problem.validator;
  const isPublic = type === "default" || (interactiveSamples && isInteractive(problem));
  const canRun = isPublic || !isInteractive(problem);
  const samples = testsOf(problem.root)
    .filter(({ id }) => canRun && id.startsWith("sample/"))
    .map(({ inputValidatorArgs: _args, ...test }): TestNode => {
      return { type: "test", test: isPublic ? test : { ...test, validatorArgs: [] } };
    });
  const publicValidator: Problem["validator"] = type === "default" ? { type } : problem.validator;
  const group = { id: "sample", scoring: PASS_FAIL_SCORING, children: samples };
  return {
    problem: {
      ...problem,
      validator: isPublic
        ? publicValidator
        : type === "interactive"
          ? { type, program: { language: "cpp", files: [] } }
          : { type: "default" },
      ...(problem.communication && !isPublic ? { communication: withoutChecker(problem.communication) } : {}),
      validatorScore: "never",
      ...(isPublic ? {} : { hasSecretValidator: true }),
      root: { id: "", scoring: PASS_FAIL_SCORING, children: [{ type: "group", group }] },
    },
    audience: "contestants",
  };
}

function withoutChecker({ checker: _checker, ...rules }: Communication): Communication {
  return rules;
}
