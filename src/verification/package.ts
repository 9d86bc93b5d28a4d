/** What `dikast contest check --verify` and the problem editor run: example submissions and input validators. */
import type { TestReport } from "../../sandbox/index.ts";
import {
  type Finding,
  type InputValidator,
  inputValidatorArgs,
  readExtraFiles,
  readInput,
  readInputValidators,
  readValidationTests,
  type ValidationTest,
} from "../../problems/packages/check/index.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import { PASS_FAIL_SCORING, type TestCase, testsOf } from "../../protocol/model/problem.ts";
import { judgeOutputFile } from "./output-file.ts";
import { firstError } from "./compile-log.ts";
import { proposeTimeFactors } from "./time-factors.ts";
import { settleTimeLimit, type SubmissionLine, timeLimitComplaints, verifySubmission } from "./submissions.ts";
import { type Judge, mapInParallel } from "./judge.ts";

export interface VerificationOptions {
  /** The prefix of findings' file names: the package's folder in the contest, or empty. */
  readonly prefix: string;
  readonly sandbox: Judge;
  readonly signal: AbortSignal;
  readonly onFinding: (finding: Finding) => void;
  readonly onProgress: (what: string) => void;
  /** With it, each submission runs on every test, and its reports are passed on with its result. */
  readonly onSubmission?: (line: SubmissionLine, reports: readonly TestReport[]) => void;
}

/** Exit code of an input validator that accepts (format 2025-09, "Input validators"). */
const ACCEPTED = 42;
const MESSAGE_CHARACTERS_MAX = 200;

/**
 * Checks that every submission gets its expected verdict, and that the validators accept every input. Returns the time
 * of the slowest accepted submission, if there is one.
 */
export async function verifyPackage(read: ProblemPackage, options: VerificationOptions): Promise<number | undefined> {
  await verifyInputs(read, options);
  await verifyChecker(read, options);
  const { prefix, sandbox, signal, onFinding, onProgress } = options;
  const { id } = read.problem;
  onProgress(`${id}: measuring accepted submissions …`);
  const settled = await settleTimeLimit(read, sandbox, signal);
  const outcomes = await mapInParallel(read.submissions, sandbox.jobs, async (submission) => {
    onProgress(`${id}: ${submission.path}`);
    const reports: TestReport[] = [];
    const onEveryTest = options.onSubmission && ((report: TestReport): void => void reports.push(report));
    const outcome = await verifySubmission(settled, submission, sandbox, { signal, onEveryTest });
    options.onSubmission?.(outcome.line, reports);
    return outcome;
  });
  for (const { line } of outcomes) {
    const file = `${prefix}submissions/${line.path}`;
    if (line.asExpected === null) {
      const message = `was not judged: ${line.skipped ?? "no reason"}`;
      onFinding({ severity: "warning", rule: "verify-skipped", file, message });
    } else if (!line.asExpected) {
      const message = `got ${line.verdict ?? "nothing"}: ${line.detail ?? `expected ${line.expected.join(" or ")}`}`;
      onFinding({ severity: "error", rule: "verify-unexpected", file, message });
    }
  }
  for (const message of await timeLimitComplaints(settled, outcomes, sandbox, signal))
    onFinding({ severity: "warning", rule: "time-limit-multiplier", file: `${prefix}problem.yaml`, message });
  for (const message of await proposeTimeFactors(settled.package, outcomes, sandbox, signal))
    onFinding({ severity: "warning", rule: "time-factor", file: `${prefix}problem.yaml`, message });
  const times = outcomes.flatMap(({ line }) => (line.verdict === "AC" ? (line.virtualMsMax ?? []) : []));
  return times.length === 0 ? undefined : Math.max(...times);
}

const WRONG_PROGRAMS = [
  { rule: "empty-passes", does: "prints nothing", source: "\n" },
  { rule: "echo-passes", does: "copies its input", source: 'process.stdout.write(require("fs").readFileSync(0));\n' },
];

/** For the default checker, the static check knows this without running anything. */
async function verifyChecker(
  read: ProblemPackage,
  { prefix, sandbox, signal, onFinding }: VerificationOptions,
): Promise<void> {
  const { languages: _languages, fileIo: _fileIo, ...problem } = read.problem;
  const { validator, includes, outputOnly, validatorScore } = problem;
  // A checker that gives points may accept anything, for no points.
  const isPlain = (includes ?? outputOnly) === undefined && validatorScore !== "required";
  if (validator.type !== "custom" || !isPlain || sandbox.profile.sandbox === "fake") return;
  const children = testsOf(problem.root).map((test) => ({ type: "test", test }) as const);
  const root = { id: "", scoring: PASS_FAIL_SCORING, children };
  for (const { rule, does, source } of WRONG_PROGRAMS) {
    const sources = [{ name: "wrong.js", bytes: new TextEncoder().encode(source) }];
    const { verdict, tests } = await sandbox.judge(
      {
        language: "javascript",
        sources,
        problem: { ...problem, root },
        packageDirectory: read.directory,
        tests: "all",
      },
      { signal },
    );
    if (verdict !== "AC" || tests.some(({ scoreMicros }) => scoreMicros !== undefined)) continue;
    const message = `the checker accepts a program that ${does}, on every test`;
    return onFinding({ severity: "warning", rule, file: `${prefix}${validator.program.files[0]}`, message });
  }
}

async function verifyInputs(read: ProblemPackage, options: VerificationOptions): Promise<void> {
  const { prefix, sandbox, onFinding, onProgress } = options;
  const { id, root, constants } = read.problem;
  const notRun = (path: string, reason: string): void =>
    onFinding({
      severity: "warning",
      rule: "verify-skipped",
      file: `${prefix}${path}`,
      message: `was not run: ${reason}`,
    });
  const validators = (await readInputValidators(read.directory, constants, notRun)).filter(({ path, language }) => {
    const isKnown = sandbox.profile.languages.includes(language);
    if (!isKnown) notRun(path, `the sandbox does not support ${language}`);
    return isKnown;
  });
  const extra = await readValidationTests(read.directory);
  const valid = [...testsOf(root), ...extra.flatMap(({ kind, test }) => (kind === "invalid_input" ? [] : [test]))];
  const refused = new Set<string>();
  const invalid = extra.flatMap(({ kind, test }) => (kind === "invalid_input" ? [test] : []));
  for (const validator of validators) {
    const refusal = async (test: TestCase): ReturnType<typeof refusalOf> => {
      onProgress(`${id}: ${validator.path} on ${test.id}`);
      return await refusalOf(read, validator, test, options);
    };
    // The first run compiles the validator, or shows that it is broken.
    const tests = [...valid, ...invalid];
    const first = await mapInParallel(tests.slice(0, 1), 1, refusal);
    const refusals = [
      ...first,
      ...(first[0] === BROKEN ? [] : await mapInParallel(tests.slice(1), sandbox.jobs, refusal)),
    ];
    for (const [index, test] of tests.entries()) {
      const said = refusals[index];
      if (said === BROKEN) break;
      if (said === undefined) continue;
      refused.add(test.id);
      if (invalid.includes(test)) continue;
      const message = `is refused by ${validator.path}${said === "" ? "" : `: ${said}`}`;
      onFinding({ severity: "error", rule: "input-refused", file: `${prefix}${test.inputFile}`, message });
    }
  }
  for (const test of validators.length === 0 ? [] : invalid) {
    if (refused.has(test.id)) continue;
    const message = "must be invalid, but every input validator accepts it";
    onFinding({ severity: "error", rule: "invalid-input-accepted", file: `${prefix}${test.inputFile}`, message });
  }
  for (const test of extra) if (test.kind !== "invalid_input") await verifyOutput(read, test, options);
}

const BROKEN = Symbol("the validator cannot be run");

/** Returns the validator's message if it rejects the input, and otherwise undefined. */
async function refusalOf(
  { problem: { limits }, directory }: ProblemPackage,
  validator: InputValidator,
  test: TestCase,
  { prefix, sandbox, signal, onFinding }: VerificationOptions,
): Promise<string | undefined | typeof BROKEN> {
  const task = {
    language: validator.language,
    sources: validator.sources,
    args: inputValidatorArgs(test, validator),
    files: await readExtraFiles(directory, test),
    stdin: await readInput(directory, test.inputFile),
    timeLimitMs: limits.validationTimeMs,
    memoryLimitMiB: limits.validationMemoryMiB,
    outputLimitMiB: limits.validationOutputMiB,
  };
  const result = await sandbox.run(task, { signal });
  if (result.exitCode === ACCEPTED) return undefined;
  if (result.verdict === "CE" || result.verdict === "JE") {
    const message = `cannot be run: ${firstError(result.compileLog) || result.verdict}`;
    onFinding({ severity: "error", rule: "input-validator-broken", file: `${prefix}${validator.path}`, message });
    return BROKEN;
  }
  return lastLine(new TextDecoder().decode(result.stderr)) || lastLine(new TextDecoder().decode(result.stdout));
}

/** Validates a file from `valid_output` or `invalid_output` as if a submission had printed it. */
async function verifyOutput(
  { problem, directory }: ProblemPackage,
  { kind, test, outputFile }: ValidationTest,
  { prefix, sandbox, signal, onFinding }: VerificationOptions,
): Promise<void> {
  const file = `${prefix}${outputFile ?? test.inputFile}`;
  const warn = (message: string): void => onFinding({ severity: "error", rule: kind.replace("_", "-"), file, message });
  if (outputFile === undefined) return warn("has no .out file beside it");
  if (problem.validator.type === "interactive" || problem.passesMax !== undefined)
    return warn("is not allowed in interactive and multi-pass problems");
  const { result } = await judgeOutputFile({ problem, directory }, test, outputFile, sandbox, signal);
  const wanted = kind === "valid_output" ? "AC" : "WA";
  if (result.verdict === wanted) return;
  if (result.verdict !== "AC" && result.verdict !== "WA")
    return warn(`cannot be validated: ${firstError(result.compileLog) || result.verdict}`);
  warn(
    wanted === "AC"
      ? "must be valid, but the output validator rejects it"
      : "must be invalid, but the output validator accepts it",
  );
}

/** The last line of a Python traceback names the error. Other programs usually print only one line. */
function lastLine(text: string): string {
  const lines = text
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "");
  return (lines.at(-1) ?? "").slice(0, MESSAGE_CHARACTERS_MAX);
}
