/**
 * Finds out more about a run by repeating it with other builds. Runs are deterministic, so the same mistake happens
 * again. The first run's verdict stands, whatever these find.
 */
import type { Cause, Explanation } from "../../protocol/model/explanation.ts";
import type { Language } from "../../protocol/model/language.ts";
import { PASS_FAIL_SCORING, type Problem, type TestCase } from "../../protocol/model/problem.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import type { Build, JudgeOptions, JudgeTask, RunTask, Sandbox, TestReport } from "../sandbox.ts";

export const CHECKED_LANGUAGES: readonly Language[] = ["c", "cpp"];
export const PROFILED_LANGUAGES: readonly Language[] = ["c", "cpp", "java", "kotlin", "python3"];

export interface Question {
  /** That of the ordinary run. */
  readonly verdict: Verdict;
  readonly checks: boolean;
  readonly profiles: boolean;
}

/** Adds the checked run or the profile that can explain the verdict, unless the organizer has turned them off. */
export function questionOf(
  language: Language,
  asked: { readonly verdict: Verdict; readonly check?: boolean | undefined; readonly profile?: boolean | undefined },
  areOff = false,
): Question & { readonly isWithheld: boolean } {
  const { verdict } = asked;
  const checks = CHECKED_LANGUAGES.includes(language) && (asked.check === true || verdict !== "AC");
  const profiles = PROFILED_LANGUAGES.includes(language) && (asked.profile === true || verdict === "TLE");
  return {
    verdict,
    checks: checks && !areOff,
    profiles: profiles && !areOff,
    isWithheld: areOff && (checks || profiles),
  };
}

/** A checked build is slower and has larger frames. */
const CHECKED_ROOM = { timeFactor: 4, moreMiB: 128 } as const;
const LIMITS: ReadonlySet<Cause["code"]> = new Set(["time-limit", "memory-limit", "output-limit", "no-flush"]);
const OVERFLOWS: ReadonlySet<Cause["code"]> = new Set(["recursion", "stack-overflow"]);

/** A task that runs only this test, and reports on it. */
export function taskOfTest(task: Omit<JudgeTask, "tests">, test: TestCase): JudgeTask {
  const root: Problem["root"] = {
    id: task.problem.root.id,
    scoring: PASS_FAIL_SCORING,
    children: [{ type: "test", test }],
  };
  return { ...task, problem: { ...task.problem, root }, tests: "all", verifies: true };
}

/**
 * @param task a free run, or a task with one test or with custom input.
 * @returns undefined if the reruns add nothing to the ordinary run's own explanation.
 * @throws as `Sandbox.judge`
 */
export async function explainRun(
  sandbox: Sandbox,
  task: RunTask | JudgeTask,
  { verdict, checks, profiles }: Question,
  options: JudgeOptions = {},
): Promise<Explanation | undefined> {
  if (sandbox.profile.sandbox !== "wasm" || verdict === "CE" || verdict === "JE") return undefined;
  const rerun: Rerun = (build, changed = task) => explanationOf(sandbox, changed, build, options);
  const checked = checks ? await rerun("checked", verdict === "TLE" ? task : withRoom(task)) : undefined;
  const profiled = profiles ? await profileOf(verdict, rerun) : undefined;
  const finding = isFinding(checked, verdict) ? checked : undefined;
  // A program survives an overflow, so something else has ended it.
  const isSurvived = finding?.cause?.code === "overflow" || finding?.cause?.code === "shift";
  const wasStopped = verdict !== "AC" && verdict !== "WA";
  const needsEnd = wasStopped && (isSurvived || finding === undefined || finding.stack.length === 0);
  const end = needsEnd ? await explainEnd(task, verdict, profiled, rerun) : undefined;
  const { cause, stack } = isSurvived || end?.cause == null ? (finding ?? ENDED_WELL) : end;
  if (cause === null && (wasStopped || (checked ?? profiled) === undefined)) return undefined;
  const { profile, profiledMs } = end?.cause?.code === "no-flush" ? ENDED_WELL : (profiled ?? ENDED_WELL);
  return {
    cause,
    stack,
    ...(isSurvived && end?.cause && { later: { cause: end.cause, stack: end.stack } }),
    // A checked run that hit a limit has not seen the whole program.
    ...((finding !== undefined || checked?.cause === null) && { checked: true }),
    ...(profile && { profile }),
    ...(profiledMs !== undefined && { profiledMs }),
  };
}

/** Undefined if the program could not be run. */
type Rerun = (build?: Build, changed?: RunTask | JudgeTask) => Promise<Explanation | undefined>;

const ENDED_WELL: Explanation = { cause: null, stack: [] };

/** A profile of Python is only interpreted, so it can reach the time limit although the ordinary run did not. */
async function profileOf(verdict: Verdict, rerun: Rerun): Promise<Explanation | undefined> {
  const profiled = await rerun("profile");
  if (verdict === "TLE" || profiled?.cause?.code !== "time-limit") return profiled;
  const [line] = profiled.profile ?? [];
  return { profiledMs: line === undefined ? 0 : line.virtualMs / line.share, ...profiled };
}

/** What ended the ordinary run, and where. */
async function explainEnd(
  task: RunTask | JudgeTask,
  verdict: Verdict,
  profiled: Explanation | undefined,
  rerun: Rerun,
): Promise<Explanation | undefined> {
  // Where a slow program happens to be stopped says less than its profile.
  if (verdict === "TLE") return profiled?.cause?.code === "time-limit" ? { ...profiled, stack: [] } : profiled;
  if (profiled !== undefined) return profiled.profiledMs === undefined ? profiled : await rerun();
  if (CHECKED_LANGUAGES.includes(task.language)) return await locate(rerun);
  if (verdict !== "MLE") return undefined;
  if (task.language === "python3") return await locatePython(rerun);
  return task.language === "go" ? await findGoRecursion(task, rerun) : undefined;
}

/** Only the checked build may exceed a limit, or run out of stack where the ordinary one did not. */
function isFinding(checked: Explanation | undefined, verdict: Verdict): boolean {
  const code = checked?.cause?.code;
  if (code === undefined || LIMITS.has(code)) return false;
  return !OVERFLOWS.has(code) || (verdict !== "AC" && verdict !== "WA");
}

/** A build with lines ends at the first exception, which the program may catch. */
async function locate(rerun: Rerun): Promise<Explanation | undefined> {
  const located = await rerun("lines");
  if (located?.cause?.code !== "exception") return located;
  const ordinary = await rerun();
  return JSON.stringify(ordinary?.cause) === JSON.stringify(located.cause) ? located : ordinary;
}

/** A Python program that is stopped from outside prints no traceback, but its profile knows the calls. */
async function locatePython(rerun: Rerun): Promise<Explanation | undefined> {
  const located = await profileOf("MLE", rerun);
  return located?.profiledMs === undefined ? located : undefined;
}

/** Go's stack grows until the memory is full. With a lower limit on it, the runtime prints the calls. */
async function findGoRecursion(task: RunTask | JudgeTask, rerun: Rerun): Promise<Explanation | undefined> {
  const memoryMiB = "stdin" in task ? task.memoryLimitMiB : task.problem.limits.memoryMiB;
  const text = `package main\nimport "runtime/debug"\nfunc init() { debug.SetMaxStack(${Math.ceil(memoryMiB / 8)} << 20) }\n`;
  const sources = [...task.sources, { name: "dikast-stack.go", bytes: new TextEncoder().encode(text) }];
  const found = await rerun(undefined, { ...task, sources });
  return found?.cause?.code === "recursion" ? found : undefined;
}

function withRoom(task: RunTask | JudgeTask): RunTask | JudgeTask {
  const { timeFactor, moreMiB } = CHECKED_ROOM;
  if ("stdin" in task)
    return { ...task, timeLimitMs: task.timeLimitMs * timeFactor, memoryLimitMiB: task.memoryLimitMiB + moreMiB };
  const { limits } = task.problem;
  const wider = { ...limits, timeMs: limits.timeMs * timeFactor, memoryMiB: limits.memoryMiB + moreMiB };
  return { ...task, problem: { ...task.problem, limits: wider } };
}

async function explanationOf(
  sandbox: Sandbox,
  task: RunTask | JudgeTask,
  build: Build | undefined,
  options: JudgeOptions,
): Promise<Explanation | undefined> {
  const built = build === undefined ? {} : { build };
  if ("stdin" in task) {
    const { verdict, explanation } = await sandbox.run({ ...task, ...built }, options);
    return verdict === "AC" ? (explanation ?? ENDED_WELL) : explanation;
  }
  let report: TestReport | undefined;
  await sandbox.judge({ ...task, ...built }, { ...options, onTest: (each) => (report = each) });
  return report && (report.explanation ?? ENDED_WELL);
}
