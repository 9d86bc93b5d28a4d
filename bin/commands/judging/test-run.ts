/** Test runs without submitting: in the running node's warm sandbox, or in the command's own. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import type { Sandbox, SourceFile, TestReport } from "../../../sandbox/index.ts";
import { type ApiClient, ApiError, connectApi } from "../../../src/api/client/index.ts";
import type { ProgressOf, TestRun } from "../../../src/api/operations/index.ts";
import type { Language, Problem, Verdict } from "../../../src/model/index.ts";
import { testsOf } from "../../../src/model/problem.ts";
import { dataDirectory, type SharedOptions } from "../../support/options.ts";

export interface Program {
  readonly language: Language;
  readonly sources: readonly SourceFile[];
}

export interface TestRunResult {
  readonly verdict: Verdict;
  readonly compileLog: string;
  readonly runs: readonly TestRun[];
  readonly costPerVirtualMs: number;
}

export interface TestRunHooks {
  readonly signal: AbortSignal;
  readonly onProgress: (text: string) => void;
}

/** Undefined if no node is running. */
export async function runningNode(options: SharedOptions): Promise<ApiClient | undefined> {
  try {
    return await connectApi(dataDirectory(options));
  } catch (error) {
    if (error instanceof ApiError && error.code === "DIKAST_NOT_RUNNING") return undefined;
    throw error;
  }
}

/** Runs all samples of the problem if `input` is null. @throws ApiError with the node's message */
export async function tryInNode(
  api: ApiClient,
  { language, sources }: Program,
  { problem, input }: { readonly problem: string | null; readonly input: string | null },
  { signal, onProgress }: TestRunHooks,
): Promise<TestRunResult> {
  const files = sources.map(({ name, bytes }) => ({ filename: name, source: Buffer.from(bytes).toString("base64") }));
  const onNews = (news: ProgressOf<"try">): void => {
    if (news.type === "try-progress") onProgress(progressText(news));
  };
  const { verdict, compileLog, runs } = await api.call("try", { problem, language, files, input }, { signal, onNews });
  const { judge } = await api.request({ type: "node" });
  return { verdict, compileLog, runs, costPerVirtualMs: judge.costPerVirtualMs };
}

function progressText({ phase, done, total }: Extract<ProgressOf<"try">, { readonly type: "try-progress" }>): string {
  if (phase === "running") return `sample ${done} of ${total}`;
  return phase === "waiting" ? "waiting for the node's sandbox …" : "compiling …";
}

export async function tryInSandbox(
  sandbox: Sandbox,
  program: Program,
  { problem, directory }: { readonly problem: Problem; readonly directory: string },
  { signal, onProgress }: TestRunHooks,
): Promise<TestRunResult> {
  const { costPerVirtualMs } = sandbox.profile;
  const samples = testsOf(problem.root).filter(({ id }) => id.startsWith("sample/"));
  const reports: TestReport[] = [];
  onProgress("compiling …");
  const { verdict, compileLog } = await sandbox.judge(
    { ...program, problem, packageDirectory: directory, tests: "samples" },
    {
      signal,
      onProgress: ({ done, total }) => onProgress(`sample ${done} of ${total}`),
      onTest: (report) => reports.push(report),
    },
  );
  const runs = reports.map(async (report): Promise<TestRun> => {
    const sample = samples.find(({ id }) => id === report.id);
    const hasAnswer = sample !== undefined && problem.validator.type === "default";
    return {
      sample: report.id.replace(/^sample\//, ""),
      verdict: report.verdict,
      virtualMs: report.cost / costPerVirtualMs,
      memoryBytes: report.memoryBytes,
      exitCode: report.exitCode,
      output: textOf(report.stdout),
      errors: textOf(report.stderr),
      cut: report.isCut,
      expected: hasAnswer ? textOf(await readFile(path.join(directory, sample.answerFile))) : null,
      turns: report.turns?.map(({ from, bytes }) => ({ from, text: textOf(bytes) })) ?? null,
      remark: report.remark === "" ? null : report.remark,
    };
  });
  return { verdict, compileLog, runs: await Promise.all(runs), costPerVirtualMs };
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}
