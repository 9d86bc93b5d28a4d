/**
 * Runs an unsaved problem's programs as the command line verifies them, and makes the editor's table.
 *
 * An *invocation* is one solution's run on one test. The table has a row for each test and a column for each solution.
 * The *model* solution is the one that writes the answers. A *finding* is an error or a warning about the package, and
 * a test's *refusal* is the input validator's complaint about it.
 */
import { writeFile } from "node:fs/promises";
import path from "node:path";
import type { Sandbox, TestReport } from "../../sandbox/index.ts";
import type { Invocation, Invocations } from "../api/operations/types.ts";
import { testsOf } from "../../protocol/model/problem.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import type { Finding } from "../../problems/packages/check/index.ts";
import { plainTestData } from "../../problems/packages/import/index.ts";
import { type ProblemPackage, scanPackage } from "../../problems/packages/index.ts";
import {
  type Judge,
  judgeOutputFile,
  settleTimeLimit,
  type SubmissionLine,
  verifyPackage,
} from "../verification/index.ts";
import type { WrittenPackage } from "./write-problem.ts";

/** Enough to see what is wrong. A reply has one output and one message for each solution and test. */
const SHOWN_CHARACTERS_MAX = 400;
const LOG_CHARACTERS_MAX = 2_000;
const TYPED_OUTPUT = "typed.out";
const MALFORMED_OUTPUTS = [
  ["an empty output", ""],
  ["an output of arbitrary words", "hello world"],
] as const;

/**
 * `read` is the package, `numbers` has each test's position in the editor by its id, and `solution` is the model's
 * file.
 */
export async function invocationsOf(
  { read, numbers, solution }: WrittenPackage,
  sandbox: Sandbox,
  signal: AbortSignal,
  onProgress: (what: string) => void,
): Promise<Invocations> {
  // Measure a time limit even if the problem states one, to suggest it. A stated limit still applies to the runs.
  const judge = besideContest(sandbox);
  onProgress("measuring the solutions");
  const measured = await settleTimeLimit({ ...read, timeLimitSource: "default" }, judge, signal);
  const limited: ProblemPackage =
    read.timeLimitSource === "package" ? read : { ...measured.package, timeLimitSource: "package" };

  // Without hidden tests, a package has each sample twice. Only the first id of each number gets a row.
  const ids = new Map([...numbers].toReversed().map(([id, number]) => [number, id]));
  const tests = [...numbers].filter(([id, number]) => ids.get(number) === id);

  // Verify the package. Each solution becomes a column.
  const columns: Invocations["solutions"][number][] = [];
  const addColumn = (line: SubmissionLine, reports: readonly TestReport[]): void => {
    const runs = new Map(reports.map((report) => [report.id, invocationOf(report, sandbox)]));
    columns.push({
      path: line.path,
      isModel: read.submissions.some(({ path: name, files }) => name === line.path && files[0] === solution),
      expected: line.expected,
      verdict: line.verdict,
      score: line.score,
      asExpected: line.asExpected === true,
      detail: line.skipped ?? line.detail ?? "",
      runs: tests.map(([id]) => runs.get(id) ?? null),
    });
  };
  const findings: Finding[] = [];
  await verifyPackage(limited, {
    prefix: "",
    sandbox: judge,
    signal,
    onFinding: (finding) => findings.push(finding),
    onProgress: (what) => onProgress(what.replace(`${read.problem.id}: `, "")),
    onSubmission: addColumn,
  });
  findings.push(...(await checkerCrashes(limited, sandbox)));

  // The rows, with the beginning of each test's files.
  const refusalOf = (id: string): string | null =>
    findings.find(({ rule, file }) => rule === "input-refused" && file === `data/${id}.in`)?.message ?? null;
  const tree = await scanPackage(read.directory);
  const rows = [];
  for (const [id, number] of tests) {
    const input = await tree.readHead(`data/${id}.in`, SHOWN_CHARACTERS_MAX);
    const answer = await tree.readHead(`data/${id}.ans`, SHOWN_CHARACTERS_MAX);
    rows.push({ number, input, answer, refusal: refusalOf(id) });
  }

  const { timeMs, slowestAcceptedMs } = measured;
  return {
    tests: rows,
    solutions: columns.toSorted((a, b) => Number(b.isModel) - Number(a.isModel)),
    timeMs: limited.problem.limits.timeMs,
    suggestion: slowestAcceptedMs === undefined ? null : { timeMs, slowestMs: slowestAcceptedMs },
    remarks: findings
      .filter((finding) => !isInTable(finding))
      .map(({ severity, file, message }) => ({
        isError: severity === "error",
        text: file === "problem.yaml" ? message : `${file}: ${message}`,
      })),
  };
}

function isInTable({ rule, file }: Finding): boolean {
  return rule === "input-refused" || file.startsWith("submissions/");
}

/** A checker that crashes on a malformed output gives its contestant a judging error instead of Wrong answer. */
async function checkerCrashes(read: ProblemPackage, sandbox: Sandbox): Promise<readonly Finding[]> {
  const { validator, function: task } = read.problem;
  if (validator.type !== "custom" || task !== undefined) return [];
  for (const [description, output] of MALFORMED_OUTPUTS) {
    if ((await checkTypedOutput(read, output, sandbox)).verdict !== "JE") continue;
    const message = `fails on ${description}, which it should reject; try it on such an output`;
    return [{ severity: "error", rule: "checker-fails", file: validator.program.files[0] ?? "", message }];
  }
  return [];
}

/** Judges the output on the package's first test. The package must be a temporary one, because it gets the file. */
export async function checkTypedOutput(
  read: ProblemPackage,
  output: string,
  sandbox: Sandbox,
): Promise<{ readonly verdict: Verdict; readonly message: string }> {
  await writeFile(path.join(read.directory, TYPED_OUTPUT), plainTestData(Buffer.from(output)));
  const [test] = testsOf(read.problem.root);
  const { signal } = new AbortController();
  const { result, report } = await judgeOutputFile(read, test!, TYPED_OUTPUT, besideContest(sandbox), signal);
  const message = report === undefined ? result.compileLog : report.judgeMessage || report.remark;
  return { verdict: result.verdict, message: message.slice(0, LOG_CHARACTERS_MAX).toWellFormed().trim() };
}

/** Marks every run as a test run, so that a running contest's submissions do not wait for it. */
function besideContest(sandbox: Sandbox): Judge {
  return {
    profile: sandbox.profile,
    judge: async (task, options) => await sandbox.judge(task, { ...options, isTestRun: true }),
    run: async (task, options) => await sandbox.run(task, { ...options, isTestRun: true }),
  };
}

function invocationOf(report: TestReport, { profile }: Sandbox): Invocation {
  const { verdict, cost, memoryBytes, stdout, stderr } = report;
  const figures = { verdict, timeMs: cost / profile.costPerVirtualMs, memoryBytes };
  if (verdict === "AC") return { ...figures, output: "", message: "" };
  // A traceback ends with its cause.
  const errors = verdict === "RE" ? new TextDecoder().decode(stderr.subarray(-SHOWN_CHARACTERS_MAX)) : "";
  const message = errors || (report.judgeMessage || report.remark).slice(0, SHOWN_CHARACTERS_MAX);
  return {
    ...figures,
    output: new TextDecoder().decode(stdout.subarray(0, SHOWN_CHARACTERS_MAX)),
    message: message.toWellFormed().trim(),
  };
}
