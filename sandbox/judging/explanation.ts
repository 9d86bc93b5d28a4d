/** Explains one run from what it left behind: its status, its standard error, and what the engine observed. */
import type { Cause, Explanation, StackFrame } from "../../protocol/model/explanation.ts";
import type { Language } from "../../protocol/model/language.ts";
import type { LineMaps, RunOutcome, RunStatus } from "../engine.ts";
import type { SourceFile } from "../sandbox.ts";
import { isLibraryFile } from "./libraries.ts";
import { readTraceback } from "./tracebacks.ts";
import { LAUNCHER_FILE } from "./quiet-input.ts";
import { GRADER_NAME } from "../../protocol/model/functions/grader-contract.ts";

const FRAMES_MAX = 20;
const PROFILE_LINES_MAX = 500;

/** The words of engines, and the signals of containers. */
const TRAPS: readonly (readonly [RegExp, Cause])[] = [
  [/^deadlock$/, { code: "no-flush" }],
  [/^null pointer$|null function|call to null/, { code: "null-pointer" }],
  [/call stack exhausted/, { code: "stack-overflow" }],
  [/(?:divide|division|remainder) by zero|signal 8\b|SIGFPE/i, { code: "division-by-zero" }],
  [/out of bounds|signature mismatch|signal 11\b|SIGSEGV/i, { code: "bad-address" }],
];

/** Null if the program ended well, or if this machine failed. */
export function causeOfStatus(status: RunStatus): Cause | null {
  switch (status.type) {
    case "exited":
      return status.code === 0 ? null : { code: "exit-code", exitCode: status.code };
    case "trapped":
      return TRAPS.find(([words]) => words.test(status.reason))?.[1] ?? { code: "crash" };
    case "cost-exceeded":
      return { code: "time-limit" };
    case "memory-exceeded":
      return { code: "memory-limit" };
    case "output-exceeded":
      return { code: "output-limit" };
    case "abstained":
      return null;
  }
}

export interface Explained {
  readonly language: Language;
  readonly sources: readonly SourceFile[];
  readonly lineMaps?: LineMaps | undefined;
}

/** @param costPerVirtualMs for the times of a profile. @returns undefined if there is nothing to say. */
export function explainOutcome(
  outcome: RunOutcome,
  program: Explained,
  costPerVirtualMs: number,
): Explanation | undefined {
  const { observed = {}, cost } = outcome;
  const ended = observed.cause ?? causeOfStatus(outcome.status);
  if (ended === null && observed.lines === undefined) return undefined;
  const mayHavePrinted = ended?.code === "crash" || ended?.code === "exit-code";
  const printed = mayHavePrinted ? readTraceback(program.language, outcome.stderr) : undefined;
  const frames = ownFrames(printed?.frames.length ? printed.frames : (observed.stack ?? []), program);
  const profile = observed.lines
    ?.filter(({ file }) => file !== LAUNCHER_FILE && !file.startsWith(GRADER_NAME))
    .sort((a, b) => b.cost - a.cost)
    .slice(0, PROFILE_LINES_MAX)
    .map((each) => ({
      file: each.file,
      line: each.line,
      virtualMs: each.cost / costPerVirtualMs,
      share: each.cost / cost,
    }));
  return {
    ...(ended === null ? { cause: null, stack: [] } : located(printed?.cause ?? ended, folded(frames))),
    ...(profile && { profile }),
    ...(observed.isPartial && { profiledMs: cost / costPerVirtualMs }),
  };
}

/** Leaves out the library's frames, and notes on the frame that called them which function that was. */
function ownFrames(frames: readonly StackFrame[], { sources, lineMaps }: Explained): StackFrame[] {
  const names = sources.filter((source) => !isLibraryFile(source)).map(({ name }) => name);
  const fileOf = (frame: StackFrame): string | undefined =>
    names.find((name) => ["", "./", "/", "/program/", "/src/"].some((folder) => frame.file === folder + name));
  return frames.flatMap((frame, i) => {
    const file = fileOf(frame);
    if (file === undefined) return [];
    const called = frames[i - 1];
    const isNamed =
      called !== undefined && fileOf(called) === undefined && !/^(?:<|_|panic$|runtime\.)/.test(called.function);
    const line = lineMaps?.get(file)?.[frame.line - 1] ?? frame.line;
    return [{ ...frame, file, line, ...(isNamed && { library: called.function }) }];
  });
}

/** Each place appears once. */
function folded(frames: readonly StackFrame[]): StackFrame[] {
  const places = Map.groupBy(frames, (frame) => `${frame.file}:${frame.line} ${frame.function}`);
  return [...places.values()].map(([first, again]) => (again === undefined ? first! : { ...first!, repeats: true }));
}

/** Where the stack happens to end says nothing, so a recursion's stack starts at its innermost repeated call. */
function located(cause: Cause, stack: readonly StackFrame[]): Explanation {
  const start = cause.code === "stack-overflow" ? stack.findIndex(({ repeats }) => repeats === true) : -1;
  const recursive = stack[start];
  if (recursive === undefined) return { cause, stack: stack.slice(0, FRAMES_MAX) };
  const { library: _library, ...call } = recursive;
  return {
    cause: { code: "recursion", function: call.function },
    stack: [call, ...stack.slice(start + 1, start + FRAMES_MAX)],
  };
}
