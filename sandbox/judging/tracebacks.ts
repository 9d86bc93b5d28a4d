/** Reads the cause and the call stack of a failure from what each language's runtime prints to standard error. */
import type { Cause, StackFrame } from "../../protocol/model/explanation.ts";
import type { Language } from "../../protocol/model/language.ts";

export interface Traceback {
  readonly cause: Cause;
  /** With the library's frames, the innermost first. `file` may be a path. */
  readonly frames: readonly StackFrame[];
}

type Parser = (lines: readonly string[]) => Traceback | undefined;

/** The deepest tracebacks are far shorter, so this is enough of the end. */
const READ_BYTES_MAX = 256 * 1024;
/** It also bounds the work of the patterns. */
const LINE_CHARACTERS_MAX = 500;

export function readTraceback(language: Language, stderr: Uint8Array): Traceback | undefined {
  const lines = new TextDecoder().decode(stderr.subarray(-READ_BYTES_MAX)).split("\n");
  return PARSERS[language]?.(lines.map((line) => line.slice(0, LINE_CHARACTERS_MAX).trimEnd()));
}

function framesIn(lines: readonly string[], pattern: RegExp): StackFrame[] {
  return lines.flatMap((text) => {
    const { name, file, line } = pattern.exec(text)?.groups ?? {};
    return file === undefined ? [] : [{ function: name ?? "<anonymous>", file, line: Number(line) }];
  });
}

const OVERFLOW = /^(?:RecursionError|java\.lang\.StackOverflowError)\b|call stack size exceeded|Error: stack overflow/;

/** @param text as in `IndexError: list index out of range`. */
function exceptionOf(text: string): Cause {
  if (OVERFLOW.test(text)) return { code: "stack-overflow" };
  const [, name, message = ""] = /^([\w.$]+)(?: \[\w+\])?(?:: (.*))?$/.exec(text) ?? [];
  return name === undefined
    ? { code: "exception", name: "exception", message: text }
    : { code: "exception", name, message };
}

const native: Parser = (lines) => {
  const last = lines
    .filter((line) => line !== "")
    .slice(-2)
    .join("\n");
  const [, name, message = ""] =
    /terminate called after throwing an instance of '(.*)'(?:\n {2}what\(\): *(.*))?$/.exec(last) ?? [];
  if (name !== undefined) return { cause: { code: "exception", name, message }, frames: [] };
  const [, condition] = /Assertion failed: (.*) \([^:]*: .*: \d+\)$/.exec(last) ?? [];
  return condition === undefined ? undefined : { cause: { code: "assertion", condition }, frames: [] };
};

const python: Parser = (lines) => {
  const start = lines.findLastIndex((line) => line.endsWith("Traceback (most recent call last):"));
  const end = lines.findIndex((line, i) => i > start && /^\S/.test(line));
  if (start < 0 || end < 0) return undefined;
  const frames = framesIn(lines.slice(start, end), /^ {2}File "(?<file>.*)", line (?<line>\d+), in (?<name>.*)$/);
  return { cause: exceptionOf(lines[end]!), frames: frames.reverse() };
};

const JVM_UNCAUGHT = /^.*?Exception in thread "[^"]*" /;
const JVM_CAUSE = /^Caused by: /;

/** The last cause is the exception that started it all. */
const jvm: Parser = (lines) => {
  const uncaught = lines.findLastIndex((line) => JVM_UNCAUGHT.test(line));
  if (uncaught < 0) return undefined;
  const start = Math.max(
    uncaught,
    lines.findLastIndex((line) => JVM_CAUSE.test(line)),
  );
  return {
    cause: exceptionOf(lines[start]!.replace(JVM_UNCAUGHT, "").replace(JVM_CAUSE, "")),
    frames: framesIn(lines.slice(start), /^\tat (?<name>[^(]+)\((?<file>.*):(?<line>\d+)\)$/),
  };
};

/** Each frame has two lines: the function with its arguments, and the place. */
const go: Parser = (lines) => {
  const start = lines.findLastIndex((line) => /(?:panic|fatal error): /.test(line));
  if (start < 0) return undefined;
  const message = lines[start]!.replace(/^.*?(?:panic|fatal error): (?:runtime error: )?/, "");
  const pairs = lines.slice(start).map((line, i) => `${line}\n${lines[start + i + 1]}`);
  const frames = framesIn(pairs, /^(?:main\.)?(?<name>\S+)\([^()]*\)\n\t(?<file>.*):(?<line>\d+)(?: |$)/);
  return { cause: message === "stack overflow" ? { code: "stack-overflow" } : { code: "panic", message }, frames };
};

const JAVASCRIPT_FRAME = /^ +at (?:(?<name>.*?) \()?(?<file>[^()]*?):(?<line>\d+)(?::\d+)?\)?(?: \{)?$/;

const javascript: Parser = (lines) => {
  const end = lines.findLastIndex((line) => /^ +at /.test(line));
  const start = lines.findLastIndex((line, i) => i < end && !/^ +at /.test(line));
  if (start < 0) return undefined;
  const cause = exceptionOf(lines[start]!.replace(/^Uncaught /, ""));
  return { cause, frames: framesIn(lines.slice(start, end + 1), JAVASCRIPT_FRAME) };
};

const PARSERS: Readonly<Partial<Record<Language, Parser>>> = {
  c: native,
  cpp: native,
  python3: python,
  java: jvm,
  kotlin: jvm,
  go,
  javascript,
  typescript: javascript,
};
