/** Judges one package's submissions, and compares the results with the expected ones. */
import { monotonicTime } from "../../system/clock/index.ts";
import { firstError } from "./compile-log.ts";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { measuringTask, slowestAcceptedMs, virtualMsMax } from "../../sandbox/judging/index.ts";
import type { JudgeOptions, JudgeTask, SourceFile, TestReport } from "../../sandbox/index.ts";
import { constantsInFile } from "../../protocol/model/constants.ts";
import type { Language } from "../../protocol/model/language.ts";
import { toUtf8 } from "../../protocol/model/text.ts";
import { groupOf, type TestGroup, timeLimitMsFor } from "../../protocol/model/problem.ts";
import type { JudgeResult, Verdict } from "../../protocol/model/verdict.ts";
import {
  brokenTestRule,
  globMatches,
  type PackageSubmission,
  type ProblemPackage,
  timeLimitFrom,
} from "../../problems/packages/index.ts";
import { areAboutSubtasks, earlyStopFor, lacksRequiredVerdict, stopAt } from "./deciding-tests.ts";
import { type Judge, mapInParallel } from "./judge.ts";
import { canJudgeIn } from "../../protocol/model/language-table.ts";

export interface SettledPackage {
  readonly package: ProblemPackage;
  /** The limit that submissions are judged by. */
  readonly timeMs: number;
  readonly timeLimitSource: "package" | "measured" | "default";
  /** The time of the slowest submission that must pass, or undefined if it was not measured. */
  readonly slowestAcceptedMs: number | undefined;
}

/** One line of `--json` output. A field is null if it does not apply. */
export interface SubmissionLine {
  readonly type: "submission";
  readonly package: string;
  readonly path: string;
  readonly language: Language | null;
  readonly expected: readonly Verdict[];
  readonly verdict: Verdict | null;
  readonly score: number | null;
  readonly costMax: number | null;
  readonly virtualMsMax: number | null;
  readonly memoryBytesMax: number | null;
  readonly wallMs: number;
  /** `null` where it was skipped. */
  readonly asExpected: boolean | null;
  /** The number of tests after which its outcome was certain. It then has no score. */
  readonly stoppedAfter?: number;
  /** Why it was not judged. */
  readonly skipped?: string;
  /** The failed test, or the judge's error. */
  readonly detail?: string;
}

export interface Outcome {
  readonly line: SubmissionLine;
  /** A remark that is printed after the row. */
  readonly note: string;
}

/**
 * Returns the package with a time limit: its own, one measured as the format prescribes (slowest accepted × multiplier,
 * rounded up), or the default if nothing can be measured.
 * @param onJudgeError is told of each solution that could not be judged, and so does not bound the limit.
 */
export async function settleTimeLimit(
  found: ProblemPackage,
  sandbox: Judge,
  signal?: AbortSignal,
  onJudgeError?: (submission: PackageSubmission, reason: string) => void,
): Promise<SettledPackage> {
  const stated = found.problem.limits.timeMs;
  if (found.timeLimitSource === "package") {
    return { package: found, timeMs: stated, timeLimitSource: "package", slowestAcceptedMs: undefined };
  }
  const bounding = found.submissions.filter((each) => each.boundsTimeLimit && canRun(each.language, sandbox));
  const measured = await mapInParallel(bounding, sandbox.jobs, async (each) => {
    const judge: Judge["judge"] = async (task, options) => {
      const result = await sandbox.judge(task, options);
      if (result.verdict === "JE") onJudgeError?.(each, firstError(result.compileLog));
      return result;
    };
    const reporting = { profile: sandbox.profile, judge };
    return found.format === "legacy"
      ? await slowestAcceptedMs(reporting, [await taskOf(found, each, each.language as Language)], signal)
      : await lowerBoundMs(found, each, reporting, signal);
  });
  const times = measured.filter((ms) => ms !== undefined);
  const slowestMs = times.length === 0 ? undefined : Math.max(...times);
  if (slowestMs === undefined) {
    return { package: found, timeMs: stated, timeLimitSource: "default", slowestAcceptedMs: undefined };
  }
  const timeMs = timeLimitFrom(slowestMs, found.timeMultipliers);
  const problem = { ...found.problem, limits: { ...found.problem.limits, timeMs } };
  return { package: { ...found, problem }, timeMs, timeLimitSource: "measured", slowestAcceptedMs: slowestMs };
}

/** In newer formats, every submission that must not time out bounds the limit, on the tests that its rule covers. */
async function lowerBoundMs(
  found: ProblemPackage,
  submission: PackageSubmission,
  sandbox: Pick<Judge, "judge" | "profile">,
  signal: AbortSignal | undefined,
): Promise<number | undefined> {
  const task = measuringTask(await taskOf(runningAllTests(found), submission, submission.language as Language));
  const { verdict, tests } = await sandbox.judge({ ...task, verifies: true }, signal === undefined ? {} : { signal });
  if (verdict === "JE" || verdict === "CE") return undefined;
  const patterns = submission.timeBounds.flatMap(({ type, pattern }) => (type === "lower" ? [pattern] : []));
  const bound = tests.filter(({ id }) => patterns.some((pattern) => pattern === undefined || globMatches(pattern, id)));
  const factor = found.problem.timeFactors?.[task.language] ?? 1;
  return virtualMsMax({ tests: bound }, sandbox.profile.costPerVirtualMs) / factor;
}

/**
 * Describes how the limit violates the package's multipliers (format 2025-09, "Problem timing"). `outcomes` has the
 * results of all submissions under this limit.
 */
export async function timeLimitComplaints(
  { package: found, timeMs, timeLimitSource }: SettledPackage,
  outcomes: readonly Outcome[],
  sandbox: Judge,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  if (found.format === "legacy" || timeLimitSource === "default") return [];
  const { acToTimeLimit, timeLimitToTle } = found.timeMultipliers;
  const all = await mapInParallel(found.submissions, sandbox.jobs, async (submission) => {
    const complaints: string[] = [];
    const { path, timeBounds, language } = submission;
    const line = outcomes.find((outcome) => outcome.line.path === path)?.line;
    if (language === undefined || line?.verdict === undefined || line.verdict === null) return complaints;
    const slowestMs = line.virtualMsMax ?? 0;
    const isLower = timeBounds.some(({ type, pattern }) => type === "lower" && pattern === undefined);
    if (isLower && line.verdict !== "TLE" && slowestMs * acToTimeLimit > timeLimitMsFor(found.problem, language))
      complaints.push(
        `the limit of ${timeMs / 1000} s is too tight: ${path} takes ${Math.round(slowestMs)} ms, and ac_to_time_limit is ${acToTimeLimit}`,
      );
    const upper = timeBounds.filter(({ type }) => type === "upper");
    if (upper.length === 0 || line.verdict !== "TLE") return complaints;
    const task = await taskOf(found, submission, language);
    const limits = { ...task.problem.limits, timeMs: Math.ceil(timeMs * timeLimitToTle) };
    const later = await sandbox.judge(
      { ...task, problem: { ...task.problem, limits }, earlyStop: stopAt(task.problem, ["TLE"]) },
      signal === undefined ? {} : { signal },
    );
    if (later.tests.some(({ verdict }) => verdict === "TLE")) return complaints;
    const why = `${path} ends within ${limits.timeMs / 1000} s, and time_limit_to_tle is ${timeLimitToTle}`;
    complaints.push(
      timeLimitSource === "package"
        ? `the limit of ${timeMs / 1000} s is too loose: ${why}`
        : `no time limit satisfies the multipliers: accepted submissions need ${timeMs / 1000} s, but ${why}`,
    );
    return complaints;
  });
  return all.flat();
}

interface SubmissionOptions extends JudgeOptions {
  /** Continues after the outcome is certain, as far as a contestant's submission would. */
  readonly runsAllTests?: boolean;
  /** With it, even the tests that judging would skip are run and reported. */
  readonly onEveryTest?: ((report: TestReport) => void) | undefined;
}

export async function verifySubmission(
  settled: SettledPackage,
  submission: PackageSubmission,
  sandbox: Judge,
  { runsAllTests = false, onEveryTest, ...options }: SubmissionOptions,
): Promise<Outcome> {
  const found = settled.package;
  const { language, expectation } = submission;
  const base = {
    type: "submission",
    package: found.problem.id,
    path: submission.path,
    language: language ?? null,
    expected: expectation?.verdicts ?? [],
  } as const;
  const skipped = skipReason(submission, sandbox);
  if (skipped !== undefined || language === undefined) {
    const nothing = {
      verdict: null,
      score: null,
      costMax: null,
      virtualMsMax: null,
      memoryBytesMax: null,
      wallMs: 0,
      asExpected: null,
    };
    return { line: { ...base, ...nothing, skipped: skipped ?? "no language" }, note: skipped ?? "" };
  }
  const startMs = monotonicTime();
  const isByTest = expectation?.tests !== undefined;
  const stopsEarly = !runsAllTests && onEveryTest === undefined;
  const earlyStop = stopsEarly ? earlyStopFor(found.problem, submission, sandbox.profile) : undefined;
  const judged = isByTest || onEveryTest !== undefined ? runningAllTests(found) : found;
  const task = { ...(await taskOf(judged, submission, language)), earlyStop };
  const messages = new Map<string, string>();
  const onTest = (report: TestReport): void => {
    messages.set(report.id, report.judgeMessage ?? "");
    onEveryTest?.(report);
  };
  const triesUsual = onEveryTest === undefined && (!isByTest || areAboutSubtasks(found.problem, expectation.tests));
  let result = triesUsual ? await sandbox.judge(task, options) : undefined;
  // A required verdict may be on a test that the usual judging skips.
  if (result === undefined || (isByTest && lacksRequiredVerdict(expectation.tests, result)))
    result = await sandbox.judge({ ...task, verifies: true }, { ...options, onTest });
  const wallMs = Math.round(monotonicTime() - startMs);
  const complaint = complaintAbout(result, submission, found, messages);
  const note = complaint === undefined ? shortfallOf(result, submission, found) : undefined;
  const detail = detailOf(result, complaint);
  const line: SubmissionLine = {
    ...base,
    verdict: result.verdict,
    score: found.problem.type === "scoring" && result.isStopped !== true ? result.scoreMicros / 1_000_000 : null,
    costMax: result.tests.reduce((most, test) => Math.max(most, test.cost), 0),
    virtualMsMax: virtualMsMax(result, sandbox.profile.costPerVirtualMs),
    memoryBytesMax: result.tests.reduce((most, test) => Math.max(most, test.memoryBytes), 0),
    wallMs,
    asExpected: complaint === undefined,
    ...(result.isStopped === true ? { stoppedAfter: result.tests.length } : {}),
    ...(detail === "" ? {} : { detail }),
  };
  return { line, note: complaint === undefined ? (note ?? "") : detail };
}

function canRun(language: Language | undefined, sandbox: Judge): boolean {
  return language !== undefined && canJudgeIn(sandbox.profile.languages, language);
}

function skipReason(submission: PackageSubmission, sandbox: Judge): string | undefined {
  const { language, expectation, files, skipped } = submission;
  if (skipped !== undefined) return skipped;
  if (language === undefined) return `its language is unknown${endingsOf(files)}`;
  if (!canRun(language, sandbox)) return `the ${sandbox.profile.sandbox} sandbox has no ${language}`;
  return expectation === undefined ? "it has no expected verdict" : undefined;
}

/** For a language that dikast does not know, messages can only name the files' extensions. */
function endingsOf(files: readonly string[]): string {
  const endings = [...new Set(files.map((file) => /\.[^./]+$/.exec(file)?.[0] ?? ""))].filter((each) => each !== "");
  return endings.length === 0 ? "" : `, or no sandbox has it (${endings.join(", ")})`;
}

export async function taskOf(
  found: ProblemPackage,
  submission: PackageSubmission,
  language: Language,
): Promise<JudgeTask> {
  const sources: SourceFile[] = await Promise.all(
    submission.files.map(async (file) => ({
      name: basename(file),
      bytes: constantsInFile(
        toUtf8(new Uint8Array(await readFile(join(found.directory, file)))),
        found.problem.constants,
      ),
    })),
  );
  // A package's answer files keep their own names, unlike submitted ones.
  const answers = language === "text" && { verifies: true as const };
  return { language, sources, problem: found.problem, packageDirectory: found.directory, tests: "all", ...answers };
}

/** Pass-fail problems stop at the first failed test, unless the package has rules about later tests. */
function runningAllTests(found: ProblemPackage): ProblemPackage {
  if (found.problem.type === "scoring") return found;
  const continuing = (group: TestGroup): TestGroup => ({
    ...group,
    scoring: group.scoring.type === "grader" ? { ...group.scoring, stopOnReject: false } : group.scoring,
    children: group.children.map((child) =>
      child.type === "test" ? child : { type: "group", group: continuing(child.group) },
    ),
  });
  return { ...found, problem: { ...found.problem, root: continuing(found.problem.root) } };
}

/** Why the result is not the expected one, or undefined. A judge error is never expected. */
function complaintAbout(
  result: JudgeResult,
  submission: PackageSubmission,
  found: ProblemPackage,
  messages: ReadonlyMap<string, string>,
): string | undefined {
  const { expectation } = submission;
  if (expectation === undefined) return "it has no expected verdict";
  const range = found.problem.type === "scoring" ? expectation.scoreMicros : undefined;
  if (range !== undefined && (result.scoreMicros < range.min || result.scoreMicros > range.max)) {
    const { min, max } = range;
    return `expected ${min === max ? "" : `${min / 1e6} to `}${max / 1e6} points`;
  }
  if (expectation.tests !== undefined && result.verdict !== "JE" && result.verdict !== "CE") {
    const tests = result.tests.map((test) => ({ ...test, message: messages.get(test.id) ?? "" }));
    // A stopped submission can only be checked against the verdicts that it did get.
    const rules =
      result.isStopped === true
        ? expectation.tests.map(({ pattern, permitted }) => ({ pattern, permitted, required: undefined }))
        : expectation.tests;
    return brokenTestRule(rules, tests, groupPoints(found, result));
  }
  if (expectation.partial === true && result.verdict !== "JE" && result.verdict !== "CE" && givesPoints(found)) {
    // Format 2025-09 describes scoring problems by points: a partial solution gets some, but not all.
    const max = found.scoreRangeMicros.max ?? Number.POSITIVE_INFINITY;
    return result.scoreMicros > 0 && result.scoreMicros < max ? undefined : "expected some, but not all points";
  }
  if (!expectation.verdicts.includes(result.verdict))
    return `expected ${expectation.verdicts.join(" or ")} (${expectation.source})${hintAbout(result, submission)}`;
  if (found.problem.type !== "scoring" || result.verdict !== "AC") return undefined;
  const best = found.objective === "max" ? found.scoreRangeMicros.max : found.scoreRangeMicros.min;
  const score = result.scoreMicros;
  if (expectation.partial === true)
    return best !== undefined && score === best ? "expected fewer than all points" : undefined;
  if (isHeuristic(found)) return undefined;
  return range === undefined && best !== undefined && score !== best ? `expected ${best / 1e6} points` : undefined;
}

/** If the validator gives the points, the end of their range may be out of any solution's reach. */
function isHeuristic({ problem, format }: ProblemPackage): boolean {
  return format === "legacy" && problem.type === "scoring" && problem.validatorScore === "required";
}

function shortfallOf(
  { verdict, scoreMicros }: JudgeResult,
  { expectation }: PackageSubmission,
  found: ProblemPackage,
): string | undefined {
  const best = found.scoreRangeMicros[found.objective];
  if (!isHeuristic(found) || verdict !== "AC" || expectation?.partial === true) return undefined;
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
  const known = points.length === groups.length ? groups.map((id, at) => [id, points[at] ?? 0] as const) : [];
  return new Map([["secret", result.scoreMicros], ...known]);
}

function givesPoints(found: ProblemPackage): boolean {
  return found.problem.root.children.some((child) => child.type === "group" && child.group.scoring.type === "points");
}

function detailOf(result: JudgeResult, complaint: string | undefined): string {
  const failed = result.tests.find((test) => test.verdict !== "AC");
  const where = failed === undefined ? "" : `${failed.verdict} on ${failed.id}`;
  const judgeError = result.verdict === "JE" || result.verdict === "CE" ? firstError(result.compileLog) : "";
  return [complaint, judgeError === "" ? where : judgeError]
    .filter((part) => part !== undefined && part !== "")
    .join("; ");
}
