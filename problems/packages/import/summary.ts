/** What an imported problem contains, read back from the package that will be judged. */
import { groupOf, type Problem, testsOf } from "../../../protocol/model/problem.ts";
import type { ProblemSummary } from "../../../protocol/model/problem-summary.ts";
import type { ProblemPackage } from "../model.ts";

/** `checker` describes the source's checker, if the importer knows more about it than the package does. */
export function summaryOf(read: ProblemPackage, checker: string | undefined): ProblemSummary {
  const { problem, samples, submissions, statements } = read;
  const secret = groupOf(problem.root, "secret");
  const runnable = testsOf(problem.root).filter(({ id }) => id.startsWith("sample/")).length;
  const groups = (problem.type === "scoring" ? (secret?.children ?? []) : []).flatMap((child) => {
    if (child.type !== "group") return [];
    const { id, scoring } = child.group;
    const own = scoring.type === "points" ? scoring : undefined;
    return {
      name: withoutSecret(id),
      tests: testsOf(child.group).length,
      points: typeof own?.maxScoreMicros === "number" ? own.maxScoreMicros / 1e6 : null,
      scoring: own?.aggregation ?? null,
      requires: own?.requirePass.map(withoutSecret) ?? [],
    };
  });
  const { max } = read.scoreRangeMicros;
  const folders = Map.groupBy(submissions, ({ path }) => path.split("/")[0] ?? "");
  return {
    name: problem.name,
    tests: testsOf(problem.root).length - runnable,
    samples: runnable,
    shownSamples: Math.max(0, samples.length - runnable),
    isScored: problem.type === "scoring",
    points: problem.type === "scoring" && max !== undefined ? max / 1e6 : null,
    groups,
    timeMs: read.timeLimitSource === "package" ? problem.limits.timeMs : null,
    memoryMiB: problem.limits.memoryMiB,
    inputFile: problem.fileIo?.input ?? null,
    outputFile: problem.fileIo?.output ?? null,
    checker: checkerOf(problem, checker),
    graders: [...new Set((problem.includes ?? []).map(({ language }) => language))],
    solutions: [...folders].map(([folder, own]) => ({ folder, count: own.length })),
    statements: [...new Set(statements.map(({ language }) => language))],
  };
}

function withoutSecret(id: string): string {
  return id.replace(/^secret\//, "");
}

function checkerOf(problem: Problem, source: string | undefined): ProblemSummary["checker"] {
  const { type } = problem.validator;
  if (problem.communication !== undefined) return { type: "manager", source: source ?? null };
  if (type !== "default") return { type: type === "interactive" ? "interactor" : "checker", source: source ?? null };
  const args = testsOf(problem.root).at(-1)?.validatorArgs ?? [];
  const at = args.findIndex((word) => /^float_\w*tolerance$/.test(word));
  return {
    type: "words",
    isCaseSensitive: args.includes("case_sensitive"),
    isSpaceSensitive: args.includes("space_change_sensitive") || args.includes("line_by_line"),
    tolerance: at < 0 ? null : (args[at + 1] ?? null),
  };
}
