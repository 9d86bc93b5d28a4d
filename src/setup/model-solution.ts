/** Generates tests in the sandbox: inputs by running a generator, and answers by running the model solution. */
import { isUtf8 } from "node:buffer";
import type { Sandbox, TestReport } from "../../sandbox/index.ts";
import type { ModelSolution } from "../api/operations/types.ts";
import { LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";
import { PASS_FAIL_SCORING, type Problem } from "../../protocol/model/problem.ts";
import type { Verdict } from "../../protocol/model/verdict.ts";
import { Generation, shellWords } from "../../problems/packages/generate/index.ts";
import { plainTestData } from "../../problems/packages/import/index.ts";
import { DEFAULT_LIMITS, PackageError } from "../../problems/packages/index.ts";
import { SetupError } from "./errors.ts";
import type { FunctionTask } from "../../protocol/model/functions/grader-contract.ts";
import { sourceFileName } from "./form-files.ts";
import { checkTest } from "./function-problem.ts";

/** Generous, because the time limit is usually derived from this solution later. */
export const LIMITS = { timeLimitMs: 20_000, memoryLimitMiB: 2048, outputLimitMiB: 64 };
/** A generated input travels to the page and back. */
const INPUT_MIB_MAX = 32;
const LOG_CHARACTERS_MAX = 2_000;
const FAILURES: Readonly<Record<Verdict, string | undefined>> = {
  TLE: `ran for more than ${LIMITS.timeLimitMs / 1000} seconds`,
  MLE: "used too much memory",
  OLE: `printed more than ${LIMITS.outputLimitMiB} MiB`,
  RE: "crashed",
  WA: "gave no valid result",
  AC: undefined,
  CE: undefined,
  JE: undefined,
};

/** `number` is the test's position in the form, for messages. @throws SetupError */
export type Answerer = (input: Uint8Array, number: number) => Promise<Uint8Array>;

export function solutionFileName({ language }: ModelSolution): string {
  return sourceFileName("solution", language);
}

export function answererOf(
  solution: ModelSolution,
  sandbox: () => Promise<Sandbox>,
  libraries: Problem["libraries"] = [],
  ignoresPrompts = false,
): Answerer {
  const { language, source } = solution;
  const sources = [{ name: solutionFileName(solution), bytes: Buffer.from(source) }];
  return async (input, number) => {
    const judge = await sandboxFor(solution, sandbox);
    const run = await judge.run({
      language,
      sources,
      libraries,
      ignoresPrompts,
      stdin: plainTestData(input),
      ...LIMITS,
    });
    if (run.verdict === "AC") return run.stdout;
    if (run.verdict === "CE") throw failed("does not compile", run.compileLog.slice(0, LOG_CHARACTERS_MAX));
    const log = new TextDecoder().decode(run.stderr.subarray(-LOG_CHARACTERS_MAX));
    throw failed(`${FAILURES[run.verdict] ?? "could not be run"} on test ${number}`, log || (run.trap ?? ""));
  };
}

/** Calls the model solution's function. `folder` is the contest's; nothing is read from it. */
export function callerOf(
  solution: ModelSolution,
  sandbox: () => Promise<Sandbox>,
  task: FunctionTask,
  folder: string,
  libraries: Problem["libraries"] = [],
): Answerer {
  const problem: Problem = {
    id: "new",
    name: "",
    type: "pass-fail",
    limits: { ...DEFAULT_LIMITS, timeMs: LIMITS.timeLimitMs, outputMiB: LIMITS.outputLimitMiB },
    validator: { type: "default" },
    validatorScore: "never",
    root: { id: "", scoring: PASS_FAIL_SCORING, children: [] },
    function: task,
    libraries,
  };
  const sources = [{ name: solutionFileName(solution), bytes: Buffer.from(solution.source) }];
  const program = { language: solution.language, sources, problem, packageDirectory: folder };
  return async (input, number) => {
    checkTest(task, number, input);
    const judge = await sandboxFor(solution, sandbox);
    let report: TestReport | undefined;
    const { verdict, compileLog } = await judge.judge(
      { ...program, tests: "samples", ownInput: plainTestData(input), makesAnswer: true },
      { onTest: (each) => (report = each) },
    );
    if (report?.answer !== undefined) return report.answer;
    if (verdict === "CE") throw failed("does not compile", compileLog.slice(0, LOG_CHARACTERS_MAX));
    const errors = new TextDecoder().decode(report?.stderr.subarray(-LOG_CHARACTERS_MAX));
    throw failed(
      `${FAILURES[verdict] ?? "could not be run"} on test ${number}`,
      `${report?.remark ?? compileLog}\n${errors}`,
    );
  };
}

async function sandboxFor({ language }: ModelSolution, sandbox: () => Promise<Sandbox>): Promise<Sandbox> {
  const judge = await sandbox();
  if (judge.profile.languages.includes(language)) return judge;
  throw failed(`is written in ${LANGUAGE_TABLE[language].name}, which this machine cannot run`, "");
}

export function generatorFileName({ language }: ModelSolution): string {
  return sourceFileName("generator", language);
}

const refuse = (reason: string): SetupError => new SetupError("DIKAST_GENERATOR", reason);

/** What the generator prints for the arguments in `line`. @throws SetupError */
export async function generatedInput(
  generator: ModelSolution,
  line: string,
  sandbox: () => Promise<Sandbox>,
): Promise<string> {
  const path = "the generator";
  const sources = [{ name: generatorFileName(generator), bytes: Buffer.from(generator.source) }];
  const program = { path, language: generator.language, sources };
  try {
    const { stdout } = await new Generation({ sandbox }).generate({ program, args: shellWords(line) });
    if (stdout.length === 0) throw refuse(`the generator printed nothing for "${line}"`);
    if (stdout.length > INPUT_MIB_MAX * 2 ** 20)
      throw refuse(`the generator printed more than ${INPUT_MIB_MAX} MiB for "${line}"`);
    if (!isUtf8(stdout)) throw refuse(`what the generator printed for "${line}" is not text`);
    return new TextDecoder().decode(stdout);
  } catch (error) {
    throw error instanceof PackageError ? refuse(error.message.replace(`${path}: `, `${path} `)) : error;
  }
}

function failed(what: string, log: string): SetupError {
  const details = log.trim() === "" ? "" : `:\n${log.trim().toWellFormed()}`;
  return new SetupError("DIKAST_MODEL_SOLUTION", `the model solution ${what}${details}`);
}
