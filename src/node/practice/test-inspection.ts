/** Runs a program again on one test, to show its input, the expected answer and the program's output. */
import type { JudgeTask, Sandbox, TestReport } from "../../../sandbox/index.ts";
import { explainRun, questionOf, readPackageFile, taskOfTest } from "../../../sandbox/judging/index.ts";
import type { CheckerMessage } from "../../../protocol/model/checker-messages.ts";
import type { Explanation } from "../../../protocol/model/explanation.ts";
import type { Problem, Verdict } from "../../../protocol/model/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import type { CallReport } from "../../../protocol/model/functions/call-report.ts";

/** A problem with all its tests, unpacked in `directory`. */
export interface OpenProblem {
  readonly problem: Problem;
  readonly directory: string;
  /** Reads a file of the package, where `directory` is not on a disk. */
  readonly read?: (file: string) => Promise<Uint8Array>;
}

export interface TestDetail {
  readonly test: string;
  readonly verdict: Verdict;
  readonly virtualMs: number;
  readonly memoryBytes: number;
  readonly exitCode: number | null;
  readonly input: string;
  /** The package's answer file. With a checker, other answers may be right too. */
  readonly expected: string;
  readonly output: string;
  readonly errors: string;
  /** The dialogue of an interactive problem. Null for other problems. */
  readonly turns:
    | readonly { readonly from: "judge" | "submission"; readonly text: string; readonly instance?: number }[]
    | null;
  /** What the checker said about the output. */
  readonly checkerMessage: string;
  /** The same as a code with parameters, if the default checker said it. */
  readonly mismatch?: CheckerMessage;
  /** In a function problem, where the output is the result as text. */
  readonly call?: CallReport;
  /** Why the program failed. It has the reruns' findings only if they were asked for. */
  readonly explanation?: Explanation;
  /** True if any of the texts is only the beginning. */
  readonly truncated: boolean;
}

/** More than a person reads, and as much as the sandbox records of an output. */
const SHOWN_BYTES_MAX = 64 * 1024;

/** Returns undefined if the problem has no such test or the program does not compile. @throws as `Sandbox.judge` */
export async function inspectTest(
  sandbox: Sandbox,
  opened: OpenProblem,
  program: Pick<JudgeTask, "language" | "sources">,
  testId: string,
  signal: AbortSignal,
  explains = false,
  checksAreOff = false,
): Promise<TestDetail | undefined> {
  const { problem, directory } = opened;
  const test = testsOf(problem.root).find(({ id }) => id === testId);
  if (test === undefined) return undefined;
  const task = taskOfTest({ ...program, problem, packageDirectory: directory }, test);
  let report: TestReport | undefined;
  await sandbox.judge(task, { signal, isTestRun: true, onTest: (each) => (report = each) });
  if (report === undefined) return undefined;
  const question = questionOf(program.language, report, checksAreOff);
  const found = explains ? await explainRun(sandbox, task, question, { signal, isTestRun: true }) : undefined;
  const explanation = found ?? report.explanation;
  const input = await beginningOf(opened, test.inputFile);
  const expected = await beginningOf(opened, test.answerFile);
  return {
    test: testId,
    verdict: report.verdict,
    virtualMs: report.cost / sandbox.profile.costPerVirtualMs,
    memoryBytes: report.memoryBytes,
    exitCode: report.exitCode,
    input: input.text,
    expected: expected.text,
    output: decodeTestFile(report.stdout),
    errors: decodeTestFile(report.stderr),
    turns: report.turns?.map(({ bytes, ...turn }) => ({ ...turn, text: decodeTestFile(bytes) })) ?? null,
    checkerMessage: report.judgeMessage || report.remark,
    ...(report.mismatch && { mismatch: report.mismatch }),
    ...(report.call && { call: report.call }),
    ...(explanation && { explanation }),
    truncated: report.isCut || input.truncated || expected.truncated,
  };
}

async function beginningOf(
  { directory, read }: OpenProblem,
  file: string,
): Promise<{ text: string; truncated: boolean }> {
  const bytes = await (read?.(file) ?? readPackageFile(directory, file));
  return { text: decodeTestFile(bytes.subarray(0, SHOWN_BYTES_MAX)), truncated: bytes.length > SHOWN_BYTES_MAX };
}

function decodeTestFile(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}
