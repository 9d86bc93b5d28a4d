/** Custom validators and interactors: how they are called, and what their exit code and files mean. */
import type { Communication, OutputValidator, PackageProgram, Problem } from "../../protocol/model/problem.ts";
import type { InteractionOutcome, Program, RunInput, RunLimits, RunStatus, ValidatorOutcome } from "../engine.ts";
import { JudgeError } from "./engine.ts";
import type { TestScore } from "./grading.ts";
import type { TestOutcome } from "./report.ts";
import {
  NO_SCORE,
  NOTHING,
  measured,
  stopped,
  type Judged,
  statusMessage,
  statusVerdict,
  type TestRun,
} from "./test-run.ts";

/** Where the validator finds its files; the programs of packages take them from their arguments. */
const INPUT_PATH = "/judge/test.in";
const ANSWER_PATH = "/judge/test.ans";
const FEEDBACK_DIRECTORY = "/feedback/";
/** What a multi-pass validator writes to have the submission run once more. */
export const NEXT_PASS = `${FEEDBACK_DIRECTORY}nextpass.in`;
/** If an interactor leaves this beside `nextpass.in`, the next pass runs on that input without a conversation. */
export const PLAIN_PASS = `${FEEDBACK_DIRECTORY}nextpass.plain`;
/** This file exists while the model solution makes an answer. An interactor may then write `ANSWER_MADE`. */
const ANSWER_WANTED = "/judge/make-answer";
export const ANSWER_MADE = `${FEEDBACK_DIRECTORY}answer.txt`;
const ACCEPTED = 42;
const REJECTED = 43;
const MESSAGE_BYTES_MAX = 4_096;
/** Above every score that a package may give (`problems/packages/bounds.ts`). */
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

export function required(validator: PreparedValidator): { program: Program; limits: RunLimits } {
  if (validator.program === undefined || validator.limits === undefined)
    throw new JudgeError("the validator was not prepared");
  return { program: validator.program, limits: validator.limits };
}

export function validatorInput(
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

export function judgeValidator(outcome: ValidatorOutcome, scoreMax?: number): Judged {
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
export function judgeInteraction(outcome: InteractionOutcome, scoreMax?: number): TestOutcome {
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
