/** Calls a contestant's function on one test, and judges the result. The expected result stays in the judge. */
import type { CallAdvice, CallReport } from "../../../protocol/model/functions/call-report.ts";
import {
  firstDifference,
  freeLevelsOf,
  isSameResult,
  parseResultRules,
} from "../../../protocol/model/functions/comparison.ts";
import { type FunctionTask, GRADER_NAME } from "../../../protocol/model/functions/grader-contract.ts";
import { formatType, NotationError, orMistake, type Signature } from "../../../protocol/model/functions/signature.ts";
import {
  formatArguments,
  formatBriefly,
  formatCall,
  formatValue,
  shortened,
} from "../../../protocol/model/functions/formatting.ts";
import type { Value } from "../../../protocol/model/functions/encoding.ts";
import { parseArguments, parseValue } from "../../../protocol/model/functions/values.ts";
import type { Language } from "../../../protocol/model/language.ts";
import type { ProgramRun, Runner, RunOutcome } from "../../engine.ts";
import { JudgeError } from "../engine.ts";
import { SHOWN_BYTES_MAX } from "../report.ts";
import { encodeArguments, type Reply, splitOutput } from "./wire.ts";

/** Printing does not count against the output limit. Hardly any program can print this much within its time limit. */
const PRINTED_BYTES_MAX = 64 * 1024 * 1024;
/** A long takes 8 bytes in a reply, and at least 3 as text. */
const REPLY_BYTES_PER_CHARACTER = 3;

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

/** The function of one submission. */
export interface Callee {
  readonly signature: Signature;
  readonly declaration: string;
}

export function calleeOf(task: FunctionTask | undefined, language: Language): Callee | undefined {
  return task && { signature: task.signature, declaration: task.code[language]?.declaration ?? "" };
}

export interface Call {
  readonly signature: Signature;
  readonly values: Value;
  /** Undefined unless the function returned a value of the right type. */
  readonly result: Value | undefined;
  /** As if the program had printed the result and nothing else. */
  readonly outcome: RunOutcome;
  readonly report: CallReport;
}

/**
 * `input.stdin` has the arguments as text. `comparison` says where a set may stand for a list; without it, anywhere.
 * @throws JudgeError if the arguments do not fit the signature.
 */
export async function callFunction(
  callee: Callee,
  { program, input, limits }: ProgramRun,
  runner: Runner,
  comparison?: readonly string[],
): Promise<Call> {
  const { signature } = callee;
  const values = readTest(() => parseArguments(decode(input.stdin), signature));
  const stdoutBytesMax = REPLY_BYTES_PER_CHARACTER * limits.stdoutBytesMax + PRINTED_BYTES_MAX;
  const { missedFile: _missedFile, ...ran } = await runner.run(
    program,
    { ...input, stdin: encodeArguments(values) },
    { ...limits, stdoutBytesMax },
  );
  const freeLevels = comparison === undefined ? Infinity : freeLevelsOf(readTest(() => parseResultRules(comparison)));
  const [first] = values.children();
  const hasCycle = first?.link !== undefined;
  const { reply, printed } = splitOutput(ran.stdout, signature.result, limits.stdoutBytesMax, freeLevels, hasCycle);
  const text = reply.type === "value" ? formatValue(reply.value) : reply.type === "other-type" ? reply.text : "";
  const stdout = encode(text === "" ? "" : `${text}\n`);
  const endedWell = ran.status.type === "exited" && ran.status.code === 0;
  const isTooLarge = endedWell && (reply.type === "too-large" || stdout.length > limits.stdoutBytesMax);
  const isUsable = endedWell && !isTooLarge;
  return {
    signature,
    values,
    result: isUsable && reply.type === "value" && !reply.hasNull ? reply.value : undefined,
    outcome: {
      ...ran,
      status: isTooLarge ? { type: "output-exceeded" } : ran.status,
      stdout,
      stderr: withoutGraderFrames(ran.stderr),
    },
    report: {
      call: formatCall(signature, values),
      printed: shortened(decode(printed.subarray(0, 4 * SHOWN_BYTES_MAX)), SHOWN_BYTES_MAX),
      ...(endedWell ? endingOf(reply, callee, printed.length > 0) : { ending: "stopped", returned: "" }),
    },
  };
}

function endingOf(
  reply: Reply,
  { signature, declaration }: Callee,
  hasPrinted: boolean,
): Pick<CallReport, "ending" | "returned" | "advice"> {
  const advice: CallAdvice = { code: "type", type: formatType(signature.result) };
  switch (reply.type) {
    case "value":
      return {
        ending: "returned",
        returned: formatBriefly(reply.value),
        ...(reply.hasNull && { advice }),
      };
    case "other-type":
      return { ending: "returned", returned: shortened(reply.text), advice };
    case "too-large":
      return { ending: "returned", returned: "…" };
    case "nothing":
      return { ending: "nothing", returned: "", ...(hasPrinted && { advice: { code: "return-it" } }) };
    case "uncallable":
      return { ending: "uncallable", returned: "", advice: { code: "declare", declaration } };
    case "missing":
      return { ending: "uncallable", returned: "", advice: { code: "missing", declaration } };
    case "cycle":
      return { ending: "returned", returned: "[…]", advice: { code: "cycle" } };
    case "absent":
      return { ending: "stopped", returned: "", advice: { code: "exited" } };
  }
}

/** Returns the report of a wrong result, or undefined if the result is right. @throws JudgeError */
export function compareResult(
  { signature, result, report }: Call,
  answer: Uint8Array,
  args: readonly string[],
): CallReport | undefined {
  const type = signature.result;
  const expected = readTest(() => parseValue(decode(answer), type));
  const rules = readTest(() => parseResultRules(args));
  const isSame = (a: Value, b: Value): boolean => isSameResult(a, b, rules);
  if (result !== undefined && isSame(result, expected)) return undefined;
  const wrong = report.ending === "uncallable" ? report : { ...report, expected: formatBriefly(expected) };
  const printedWords = wordsOf(report.printed);
  if (
    report.ending === "returned" &&
    !signature.inPlace &&
    printedWords !== "" &&
    printedWords === wordsOf(formatBriefly(expected))
  )
    return { ...wrong, advice: { code: "return-it" } };
  if (result === undefined) return wrong;
  if (rules.order !== "exact" && type.depth > 0) return { ...wrong, advice: { code: "any-order" } };
  const hidden = report.returned.includes("…") ? firstDifference(result, expected, isSame) : undefined;
  if (hidden === undefined) return wrong;
  return {
    ...wrong,
    advice: {
      code: "element",
      index: hidden.index,
      got: formatBriefly(hidden.got),
      expected: formatBriefly(hidden.expected),
    },
  };
}

/** Each language prints lists, strings and booleans in its own way. */
function wordsOf(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/\.0+\b/g, "")
    .replaceAll(/[\s[\](),"']+/g, " ")
    .trim();
}

/** A checker reads JSON, however the test was written. @throws JudgeError */
export function checkerFiles({ signature, values }: Call, answer: Uint8Array): [input: Uint8Array, answer: Uint8Array] {
  const expected = readTest(() => parseValue(decode(answer), signature.result));
  return [encode(formatArguments(values)), encode(`${formatValue(expected)}\n`)];
}

/** The message quotes nothing, because contestants read it and the test may be secret. */
function readTest<T>(read: () => T): T {
  const value = orMistake(read);
  if (value instanceof NotationError)
    throw new JudgeError(`a test does not fit the function's signature; "dikast contest check" shows where`);
  return value;
}

/** Python's frame with its excerpt, Go's two lines, and the single line of the JVM and of JavaScript. */
const GRADER_FRAME = new RegExp(
  [
    String.raw`^ {2}File ".{0,200}${GRADER_NAME}.*\n(?: {4}.*\n){0,9}`,
    String.raw`^main\..{0,200}\n\t.{0,200}${GRADER_NAME}.*\n`,
    String.raw`^[ \t]{1,9}at .{0,200}(?:${GRADER_NAME}|\(node:internal|call \(native\)).*\n?`,
  ].join("|"),
  "gm",
);

function withoutGraderFrames(stderr: Uint8Array): Uint8Array {
  return encode(decode(stderr).replaceAll(GRADER_FRAME, ""));
}
