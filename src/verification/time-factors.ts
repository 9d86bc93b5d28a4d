/** Proposes a time factor for a language whose accepted solutions are too slow for the problem's time limit. */
import { virtualMsMax } from "../../sandbox/judging/index.ts";
import { type Language, LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";
import { TIME_FACTOR_MAX } from "../../protocol/model/problem.ts";
import type { JudgeResult } from "../../protocol/model/verdict.ts";
import { type PackageSubmission, type ProblemPackage, TEST_FAILURES } from "../../problems/packages/index.ts";
import { stopAt } from "./deciding-tests.ts";
import { type Outcome, taskOf } from "./submissions.ts";
import { type Judge, mapInParallel } from "./judge.ts";

/** Limits are usually set for these, so a slow solution in them calls for another limit, not for a factor. */
const REFERENCE_LANGUAGES: ReadonlySet<Language> = new Set(["c", "cpp"]);
/** Solutions written for PyPy or Node can take this many times as long here. */
const MEASURING_FACTOR = 30;
/** The proposed limit leaves this much room above the slowest accepted solution. */
const ROOM = 1.5;

/** @param outcomes of all the package's submissions under its present limits. */
export async function proposeTimeFactors(
  found: ProblemPackage,
  outcomes: readonly Outcome[],
  sandbox: Judge,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { problem } = found;
  const judge = async (submission: PackageSubmission, language: Language, factor: number): Promise<JudgeResult> => {
    const task = await taskOf(found, submission, language);
    // A legacy grader can accept a submission that fails a test.
    const earlyStop = found.format === "legacy" ? undefined : stopAt(problem, TEST_FAILURES);
    const relaxed = { ...problem, timeFactors: { [language]: factor } };
    return await sandbox.judge({ ...task, problem: relaxed, earlyStop }, { signal });
  };
  const select = (language: Language, isWanted: (line: Outcome["line"]) => boolean): readonly PackageSubmission[] =>
    found.submissions.filter(({ path }) =>
      outcomes.some(({ line }) => line.path === path && line.language === language && isWanted(line)),
    );
  const proposals: string[] = [];
  for (const language of new Set(outcomes.flatMap(({ line }) => line.language ?? []))) {
    if (REFERENCE_LANGUAGES.has(language)) continue;
    const ceiling = Math.min(TIME_FACTOR_MAX, MEASURING_FACTOR * (problem.timeFactors?.[language] ?? 1));
    const tooSlow = select(language, (line) => isTooSlow(line, problem.type === "scoring"));
    const results = await mapInParallel(tooSlow, sandbox.jobs, async (each) => await judge(each, language, ceiling));
    const accepted = results.filter(({ verdict }) => verdict === "AC");
    const slowestMs = Math.max(0, ...accepted.map((result) => virtualMsMax(result, sandbox.profile.costPerVirtualMs)));
    const factor = Math.min(TIME_FACTOR_MAX, Math.ceil((ROOM * slowestMs) / problem.limits.timeMs));
    if (slowestMs <= problem.limits.timeMs * (problem.timeFactors?.[language] ?? 1)) continue;
    const passing: string[] = [];
    for (const submission of select(language, (line) => line.verdict === "TLE" && !line.expected.includes("AC")))
      if ((await judge(submission, language, factor)).verdict === "AC") passing.push(submission.path);
    const warning = passing.length === 0 ? "" : `; ${passing.join(", ")} would then pass too`;
    proposals.push(
      `accepted ${LANGUAGE_TABLE[language].name} solutions take up to ${(slowestMs / 1000).toFixed(1)} s: set "time_factors: {${language}: ${factor}}" in problem.yaml or contest.yaml${warning}`,
    );
  }
  return proposals;
}

/** In a scoring problem, a test that is too slow may only cost points. */
function isTooSlow(line: Outcome["line"], isScoring: boolean): boolean {
  return line.asExpected === false && line.expected.includes("AC") && (isScoring || line.verdict === "TLE");
}
