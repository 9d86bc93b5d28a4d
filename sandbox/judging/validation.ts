/** Custom validators and interactors: how they are called, and what their exit code and files mean. */
import { describeCause } from "../../src/model/explanation.ts";
import type {
  Communication,
  FileIo,
  OutputValidator,
  PackageProgram,
  Problem,
  TestCase,
} from "../../src/model/problem.ts";
import { markedToUtf8 } from "../../src/model/text.ts";
import { VALUE_MICROS_MAX, type Verdict } from "../../src/model/verdict.ts";
import type {
  InteractionOutcome,
  Program,
  RunInput,
  RunLimits,
  RunOutcome,
  RunStatus,
  ValidatorOutcome,
} from "../engine.ts";
import { managerInput, managerLimits, runCommunication } from "./communication.ts";
import { compareOutput, parseComparisonRules } from "./default-validator.ts";
import { type JudgeEngine, JudgeError } from "./engine.ts";
import { causeOfStatus } from "./explanation.ts";
import { readPackageFile } from "./files.ts";
import type { TestScore } from "./grading.ts";
import type { TestOutcome, TestRecorder } from "./report.ts";
import { compilePackageProgram, validatorLimits } from "./package-program.ts";
import { type Ending, endingOf } from "./quiet-input.ts";
import { blamePrompt } from "./prompts.ts";
import type { SourceFile } from "../sandbox.ts";
import { type CallReport, describeCall } from "../../src/model/functions/call-report.ts";
import { type Callee, callFunction, checkerFiles, compareResult } from "./functions/call.ts";

/** Where the validator finds its files; the programs of packages take them from their arguments. */
const INPUT_PATH = "/judge/test.in";
const ANSWER_PATH = "/judge/test.ans";
const FEEDBACK_DIRECTORY = "/feedback/";
/** What a multi-pass validator writes to have the submission run once more. */
const NEXT_PASS = `${FEEDBACK_DIRECTORY}nextpass.in`;
/** If an interactor leaves this beside `nextpass.in`, the next pass runs on that input without a conversation. */
const PLAIN_PASS = `${FEEDBACK_DIRECTORY}nextpass.plain`;
/** This file exists while the model solution makes an answer. An interactor may then write `ANSWER_MADE`. */
const ANSWER_WANTED = "/judge/make-answer";
const ANSWER_MADE = `${FEEDBACK_DIRECTORY}answer.txt`;
/**
 * Where a submission runs, by how it was built. A container keeps its files from one test to the next, so it gets none.
 */
export const WORKING_DIRECTORIES: Readonly<Record<Program["type"], string | undefined>> = {
  wasi: "/",
  python: "/program/",
  javascript: "/program/",
  pack: "/",
  native: undefined,
};
const ACCEPTED = 42;
const REJECTED = 43;
const MESSAGE_BYTES_MAX = 4_096;
/** Above every score that a package may give (`src/packages/bounds.ts`). */
const SCORE_POINTS_MAX = 1_000_000;

export interface PreparedValidator {
  readonly type: OutputValidator["type"];
  /** Undefined for the default validator. */
  readonly program: Program | undefined;
  /** How arguments are passed on to it. */
  readonly call?: PackageProgram["call"];
  readonly limits: RunLimits | undefined;
  /** Present in a communication task, whose manager is `program`. */
  readonly communication?: {
    readonly rules: Communication;
    readonly problem: Problem;
    readonly checker?: PreparedValidator;
  };
  /** The largest number that `score.txt` may hold, if that is not the usual one. */
  readonly scoreMax?: number;
}

/** @throws JudgeError if the package's validator is missing or does not compile. */
export async function prepareValidator(
  problem: Problem,
  packageDirectory: string,
  engine: JudgeEngine,
  signal: AbortSignal | undefined,
): Promise<PreparedValidator> {
  const { validator } = problem;
  if (validator.type === "default") return { type: "default", program: undefined, limits: undefined };
  if (validator.type === "missing") throw new JudgeError(validator.reason);
  if (problem.communication !== undefined) {
    const { communication: rules, ...rest } = problem;
    const checked = rules.checker && { ...rest, validator: { type: "custom", program: rules.checker } as const };
    const checker = checked && (await prepareValidator(checked, packageDirectory, engine, signal));
    return {
      type: validator.type,
      program: await compilePackageProgram("manager", validator.program, problem, packageDirectory, engine, signal),
      limits: managerLimits(problem, validator.program, engine),
      communication: { rules, problem, ...(checker && { checker }) },
    };
  }
  return {
    type: validator.type,
    program: await compilePackageProgram("validator", validator.program, problem, packageDirectory, engine, signal),
    call: validator.program.call,
    limits: validatorLimits(problem, validator.program, engine),
    ...(problem.optimization && { scoreMax: VALUE_MICROS_MAX / 1_000_000 }),
  };
}

export interface TestRun {
  readonly submission: Program;
  /** With them, a sample that fails only because of a prompt says so. */
  readonly sources?: readonly SourceFile[];
  readonly limits: RunLimits;
  readonly test: TestCase;
  readonly packageDirectory: string;
  /** More than 1 for multi-pass problems. */
  readonly passesMax: number;
  /** Whether the submission may write files beside it; the embedded sandbox alone can let it. */
  readonly fileWriting: boolean;
  readonly fileIo?: FileIo | undefined;
  /** Present in a function problem. */
  readonly callee?: Callee | undefined;
  readonly endsWithInput?: boolean | undefined;
  readonly recorder?: TestRecorder | undefined;
  /** A custom input that replaces the test's files. Without `ownAnswer`, any output is accepted. */
  readonly ownInput?: Uint8Array | undefined;
  readonly ownAnswer?: Uint8Array;
  /** With `ownInput`: the outcome has the answer that this submission gives. */
  readonly makesAnswer?: boolean;
}

/** What the validator left behind: its feedback directory, by path. */
interface PassOutcome extends TestOutcome {
  readonly feedback: Readonly<Record<string, Uint8Array>>;
}

/**
 * Runs the submission on one test and judges what it did. The first limit that was hit decides; a program that ended
 * well is judged by its output. In a multi-pass problem (format 2025-09, "Multi-pass Validation") an accepted pass
 * whose validator wrote `nextpass.in` is followed by one with that input; everything else in the feedback directory
 * stays. Cost and memory are those of the most expensive pass: limits hold for each.
 * @throws JudgeError if the judge, the validator or this machine failed.
 */
export async function runTest(run: TestRun, validator: PreparedValidator, engine: JudgeEngine): Promise<TestOutcome> {
  let input =
    run.ownInput ?? markedToUtf8(await readPackageFile(run.packageDirectory, run.test.inputFile, engine.checksums));
  let feedbackBefore: PassOutcome["feedback"] = {};
  let [cost, memoryBytes] = [0, 0];
  for (let pass = 1; ; pass++) {
    const { feedback: left, ...outcome } = await runPass(run, input, feedbackBefore, validator, engine);
    cost = Math.max(cost, outcome.cost);
    memoryBytes = Math.max(memoryBytes, outcome.memoryBytes);
    const { [NEXT_PASS]: next, ...rest } = left;
    if (run.passesMax > 1 && next !== undefined && outcome.verdict !== "AC")
      throw new JudgeError("the validator rejected and asked for another pass (nextpass.in)");
    if (run.passesMax === 1 || outcome.verdict !== "AC" || next === undefined) return { ...outcome, cost, memoryBytes };
    if (pass === run.passesMax) throw new JudgeError(`the validator asked for more than ${run.passesMax} passes`);
    input = next;
    feedbackBefore = rest;
  }
}

async function runPass(
  run: TestRun,
  input: Uint8Array,
  feedbackBefore: PassOutcome["feedback"],
  validator: PreparedValidator,
  engine: JudgeEngine,
): Promise<PassOutcome> {
  const { test, packageDirectory } = run;
  const submissionInput = { args: test.args ?? [], stdin: input, ...(await submissionFiles(run, engine)) };
  if (run.callee !== undefined)
    return { ...(await runCall(run, run.callee, submissionInput, validator, engine)), feedback: {} };
  if (validator.communication !== undefined)
    return { ...(await runManaged(run, submissionInput, validator, validator.communication, engine)), feedback: {} };
  if (validator.type === "interactive" && !(PLAIN_PASS in feedbackBefore)) {
    const answer =
      run.ownInput === undefined
        ? markedToUtf8(await readPackageFile(packageDirectory, test.answerFile, engine.checksums))
        : NOTHING;
    const { program, limits } = required(validator);
    const callInput = {
      ...validatorInput(run, validator, input, answer, new Uint8Array()),
      writtenFiles: feedbackBefore,
    };
    const { recorder } = run;
    const outcome = await engine.runner.interact(
      run.submission,
      run.limits,
      program,
      callInput,
      limits,
      recorder?.said,
      { ...submissionInput, stdin: NOTHING },
    );
    recorder?.ran(outcome.submission);
    const { writtenFiles } = outcome.interactor;
    const made = run.makesAnswer === true ? { answer: writtenFiles[ANSWER_MADE] ?? NOTHING } : {};
    return { ...judgeInteraction(outcome, validator.scoreMax), ...made, feedback: writtenFiles };
  }
  const files = run.fileIo === undefined ? {} : { fileIo: run.fileIo };
  const ran = await engine.runner.run(run.submission, { ...submissionInput, ...files }, run.limits);
  const { outcome, ifRight }: Ending = run.endsWithInput === true ? endingOf(ran) : { outcome: ran };
  const hasAnswer = run.ownInput === undefined || run.ownAnswer !== undefined;
  if (ifRight !== undefined && hasAnswer) {
    const judged = await judgeOutput(run, ifRight, input, feedbackBefore, validator, engine);
    if (judged.verdict === "AC") {
      run.recorder?.ran(ifRight);
      return judged;
    }
  }
  run.recorder?.ran(outcome);
  return await judgeOutput(run, outcome, input, feedbackBefore, validator, engine);
}

async function judgeOutput(
  run: TestRun,
  outcome: RunOutcome,
  input: Uint8Array,
  feedbackBefore: PassOutcome["feedback"],
  validator: PreparedValidator,
  engine: JudgeEngine,
): Promise<PassOutcome> {
  const { test, packageDirectory } = run;
  const failed = statusVerdict(outcome.status);
  if (failed !== undefined) return { ...stopped(outcome, failed), feedback: {} };
  const made = run.makesAnswer === true ? { answer: outcome.stdout } : {};
  // The answer to a multi-pass test is the output of its last pass, to which only the validator leads.
  const given = run.makesAnswer === true && run.passesMax > 1 ? outcome.stdout : run.ownAnswer;
  if (run.ownInput !== undefined && given === undefined)
    return { ...measured(outcome, ENDED_WELL), ...made, feedback: {} };
  const answer = given ?? markedToUtf8(await readPackageFile(packageDirectory, test.answerFile, engine.checksums));
  const validate = async (stdout: Uint8Array): Promise<PassOutcome> => {
    if (validator.type === "default")
      return { ...judgeByComparison({ ...outcome, stdout }, answer, test), feedback: {} };
    const { program, limits } = required(validator);
    const callInput = { ...validatorInput(run, validator, input, answer, stdout), writtenFiles: feedbackBefore };
    const validated = await engine.runner.run(program, callInput, limits);
    const judged = judgeValidator(validated, validator.scoreMax);
    return { ...measured(outcome, judged), ...made, feedback: validated.writtenFiles };
  };
  const judged = await validate(outcome.stdout);
  if (judged.verdict !== "WA" || !test.id.startsWith("sample/")) return judged;
  return { ...judged, ...(await blamePrompt(run.sources ?? [], outcome.stdout, answer, validate)) };
}

/** A test of a function problem. A checker sees only results of the right type. */
async function runCall(
  run: TestRun,
  callee: Callee,
  input: RunInput,
  validator: PreparedValidator,
  engine: JudgeEngine,
): Promise<TestOutcome> {
  const comparison = validator.type === "default" && run.makesAnswer !== true ? run.test.validatorArgs : undefined;
  const call = await callFunction(
    callee,
    { program: run.submission, input, limits: run.limits },
    engine.runner,
    comparison,
  );
  const { outcome, report } = call;
  run.recorder?.ran(outcome);
  const failed = statusVerdict(outcome.status);
  if (failed !== undefined) return { ...stopped(outcome, failed), call: report };
  const right = { ...measured(outcome, ENDED_WELL), call: report };
  const wrong = (said: CallReport): TestOutcome => ({
    ...right,
    verdict: "WA",
    message: describeCall(said),
    remark: describeCall(said),
    call: said,
  });
  const answer =
    run.ownInput === undefined
      ? markedToUtf8(await readPackageFile(run.packageDirectory, run.test.answerFile, engine.checksums))
      : run.ownAnswer;
  if (answer !== undefined && validator.type === "default") {
    const mismatch = compareResult(call, answer, run.test.validatorArgs);
    return mismatch === undefined ? right : wrong(mismatch);
  }
  if (call.result === undefined) return wrong(report);
  if (answer === undefined) return run.makesAnswer === true ? { ...right, answer: outcome.stdout } : right;
  const { program, limits } = required(validator);
  const given = validatorInput(run, validator, ...checkerFiles(call, answer), outcome.stdout);
  const judged = judgeValidator(await engine.runner.run(program, given, limits), validator.scoreMax);
  if (judged.verdict === "AC") return { ...right, ...judged };
  const rejected = wrong({ ...report, advice: { code: "rejected", remark: judged.remark } });
  return { ...rejected, score: judged.score, message: judged.message || rejected.message };
}

/** A test of a communication task. `input.stdin` is the test's input, which only the manager sees. */
async function runManaged(
  run: TestRun,
  input: RunInput,
  validator: PreparedValidator,
  { checker, ...task }: NonNullable<PreparedValidator["communication"]>,
  engine: JudgeEngine,
): Promise<TestOutcome> {
  const { test, recorder } = run;
  const managing = required(validator);
  const manager = { ...managing, input: managerInput(input.stdin, WORKING_DIRECTORIES[managing.program.type]) };
  const submission = { program: run.submission, input: { ...input, stdin: NOTHING }, limits: run.limits };
  const { outcome, judged, output } = await runCommunication({ ...task, manager, submission, test, recorder }, engine);
  const failed = statusVerdict(outcome.status);
  if (failed !== undefined) return stopped(outcome, failed);
  if (checker === undefined || run.ownInput !== undefined)
    return { ...measured(outcome, judged ?? ENDED_WELL), ...(run.makesAnswer === true ? { answer: output } : {}) };
  const answer = markedToUtf8(await readPackageFile(run.packageDirectory, test.answerFile, engine.checksums));
  const { program, limits } = required(checker);
  const checked = await engine.runner.run(program, validatorInput(run, checker, input.stdin, answer, output), limits);
  return measured(outcome, judgeValidator(checked));
}

/** Judges an output that no program has produced. @throws as {@link runTest} */
export async function checkOutput(
  stdout: Uint8Array,
  test: TestCase,
  packageDirectory: string,
  validator: PreparedValidator,
  engine: JudgeEngine,
): Promise<TestOutcome> {
  const read = async (file: string): Promise<Uint8Array> =>
    markedToUtf8(await readPackageFile(packageDirectory, file, engine.checksums));
  const outcome: RunOutcome = { status: { type: "exited", code: 0 }, stdout, stderr: NOTHING, cost: 0, memoryBytes: 0 };
  const answer = await read(test.answerFile);
  if (validator.type === "default") return judgeByComparison(outcome, answer, test);
  const { program, limits } = required(validator);
  const input = validatorInput({ test }, validator, await read(test.inputFile), answer, stdout);
  return measured(outcome, judgeValidator(await engine.runner.run(program, input, limits), validator.scoreMax));
}

/** Files of the test by their paths in the submission's working directory. */
async function submissionFiles(
  run: TestRun,
  engine: JudgeEngine,
): Promise<Pick<RunInput, "files" | "writableDirectory">> {
  const { submission, test, packageDirectory } = run;
  const directory = WORKING_DIRECTORIES[submission.type];
  const writing = run.fileWriting && directory !== undefined ? { writableDirectory: directory } : {};
  if (test.extraFiles === undefined) return writing;
  if (directory === undefined) throw new JudgeError("this sandbox gives submissions no files");
  const folder = `data/${test.id}.files/`;
  const files: Record<string, Uint8Array> = {};
  for (const file of test.extraFiles) {
    const name = file.startsWith(folder) ? file.slice(folder.length) : file.slice(file.lastIndexOf("/") + 1);
    files[directory + name] = await readPackageFile(packageDirectory, file, engine.checksums);
  }
  return { files, ...writing };
}

function required(validator: PreparedValidator): { program: Program; limits: RunLimits } {
  if (validator.program === undefined || validator.limits === undefined)
    throw new JudgeError("the validator was not prepared");
  return { program: validator.program, limits: validator.limits };
}

const NO_SCORE: TestScore = { type: "none" };
const NOTHING = new Uint8Array(0);

function measured({ cost, memoryBytes, missedFile }: RunOutcome, judged: Judged): TestOutcome {
  // A program may probe for a local input file and then use standard input.
  const needsHint = missedFile === true && (judged.verdict !== "AC" || judged === ENDED_WELL);
  return { ...judged, cost, memoryBytes, ...(needsHint ? { missedFile } : {}) };
}

/** The program hit a limit or failed. */
function stopped(outcome: RunOutcome, verdict: Verdict): TestOutcome {
  const { status } = outcome;
  const cause = status.type === "exited" ? null : causeOfStatus(status);
  const message = cause === null ? statusMessage(status) : describeCause(cause);
  return measured(outcome, { verdict, score: NO_SCORE, message, remark: message });
}

const ENDED_WELL: Judged = { verdict: "AC", score: NO_SCORE, message: "", remark: "" };

type Judged = Pick<TestOutcome, "verdict" | "score" | "message" | "remark" | "mismatch">;

function judgeByComparison(outcome: RunOutcome, answer: Uint8Array, test: TestCase): TestOutcome {
  const rules = parseComparisonRules(test.validatorArgs);
  if (rules === undefined)
    throw new JudgeError(`the default validator does not take "${test.validatorArgs.join(" ")}"`);
  const comparison = compareOutput(outcome.stdout, answer, rules);
  if (comparison.accepted) return measured(outcome, { verdict: "AC", score: NO_SCORE, message: "", remark: "" });
  const { message, mismatch } = comparison;
  return measured(outcome, { verdict: "WA", score: NO_SCORE, message, remark: message, mismatch });
}

function validatorInput(
  { test, makesAnswer }: Pick<TestRun, "test" | "makesAnswer">,
  { call }: PreparedValidator,
  input: Uint8Array,
  answer: Uint8Array,
  stdin: Uint8Array,
): RunInput {
  return {
    args: calledWith([INPUT_PATH, ANSWER_PATH, FEEDBACK_DIRECTORY, ...test.validatorArgs], call),
    stdin,
    files: {
      [INPUT_PATH]: input,
      [ANSWER_PATH]: answer,
      ...(makesAnswer === true ? { [ANSWER_WANTED]: NOTHING } : {}),
    },
    writableDirectory: FEEDBACK_DIRECTORY,
  };
}

/** Maps the judge's arguments as the package's `run` script does. A missing one is empty, as in a shell. */
export function calledWith(args: readonly string[], call: PackageProgram["call"]): readonly string[] {
  if (call === undefined) return args;
  return call.flatMap((argument) => {
    if (argument.type === "rest") return args.slice(argument.from - 1);
    return [argument.parts.map((part) => (typeof part === "string" ? part : (args[part - 1] ?? ""))).join("")];
  });
}

/** @throws JudgeError for a status that is this machine's fault and no verdict. */
export function statusVerdict(status: RunStatus): Exclude<Verdict, "WA" | "AC" | "CE"> | undefined {
  switch (status.type) {
    case "exited":
      return status.code === 0 ? undefined : "RE";
    case "trapped":
      // Two programs that wait for each other would run into the wall clock on other judges.
      return status.reason === "deadlock" ? "TLE" : "RE";
    case "cost-exceeded":
      return "TLE";
    case "memory-exceeded":
      return "MLE";
    case "output-exceeded":
      return "OLE";
    case "abstained":
      throw new JudgeError(status.reason);
  }
}

function statusMessage(status: RunStatus): string {
  if (status.type === "exited") return `exit code ${status.code}`;
  return status.type === "trapped" ? status.reason : status.type.replace("cost", "time").replace("-", " limit ");
}

function judgeValidator(outcome: ValidatorOutcome, scoreMax?: number): Judged {
  const { status } = outcome;
  if (status.type === "abstained") throw new JudgeError(status.reason);
  if (status.type !== "exited" || (status.code !== ACCEPTED && status.code !== REJECTED)) {
    const said = text(outcome.stderr) || text(feedback(outcome, "judgemessage.txt"));
    throw new JudgeError(`the validator failed (${statusMessage(status)}): ${said}`);
  }
  return {
    verdict: status.code === ACCEPTED ? "AC" : "WA",
    score: readScore(outcome, scoreMax),
    message: text(feedback(outcome, "judgemessage.txt")),
    remark: text(feedback(outcome, "teammessage.txt")),
  };
}

/**
 * Follows problemtools. An interactor that rejected before the submission ended decides. Otherwise the submission's own
 * failure comes first, and then the interactor's verdict. If the interactor crashed because the submission had exited,
 * that is the submission's fault.
 */
function judgeInteraction(outcome: InteractionOutcome, scoreMax?: number): TestOutcome {
  const { submission, interactor, endedFirst } = outcome;
  const failed = statusVerdict(submission.status);
  const interactorFirst = endedFirst === "interactor";
  const rejected = interactor.status.type === "exited" && interactor.status.code === REJECTED;
  if (failed !== undefined && !(interactorFirst && (rejected || isBroken(interactor.status)))) {
    return stopped(submission, failed);
  }
  return measured(submission, judgeValidator(interactor, scoreMax));
}

function isBroken(status: RunStatus): boolean {
  return status.type !== "exited" || (status.code !== ACCEPTED && status.code !== REJECTED);
}

function feedback(outcome: ValidatorOutcome, name: string): Uint8Array {
  return outcome.writtenFiles[FEEDBACK_DIRECTORY + name] ?? new Uint8Array();
}

/** @throws JudgeError if the file does not contain a valid score. */
function readScore(outcome: ValidatorOutcome, scoreMax = SCORE_POINTS_MAX): TestScore {
  const score = outcome.writtenFiles[`${FEEDBACK_DIRECTORY}score.txt`];
  const multiplier = outcome.writtenFiles[`${FEEDBACK_DIRECTORY}score_multiplier.txt`];
  if (score !== undefined && multiplier !== undefined)
    throw new JudgeError("the validator wrote both score.txt and score_multiplier.txt");
  if (score !== undefined)
    return { type: "score", micros: Math.round(numberIn(score, "score.txt", scoreMax) * 1_000_000) };
  if (multiplier === undefined) return NO_SCORE;
  const value = numberIn(multiplier, "score_multiplier.txt", 1);
  if (value < 0) throw new JudgeError(`the validator's score_multiplier.txt is negative: ${value}`);
  return { type: "multiplier", value };
}

function numberIn(bytes: Uint8Array, file: string, max: number): number {
  const content = text(bytes).trim();
  const value = /^[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][+-]?[0-9]+)?$/.test(content) ? Number(content) : Number.NaN;
  if (!(Math.abs(value) <= max))
    throw new JudgeError(`the validator's ${file} does not contain a number up to ${max}: "${content.slice(0, 40)}"`);
  return value;
}

function text(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes.subarray(0, MESSAGE_BYTES_MAX));
}
