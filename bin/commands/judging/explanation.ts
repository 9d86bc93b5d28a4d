/** Explanations in the terminal: the cause, the call stack with the source's lines, and the profile. */
import {
  describeCause,
  type Explanation,
  type SourceLine,
  type StackFrame,
} from "../../../protocol/model/explanation.ts";
import { formatMs } from "../../../protocol/model/format.ts";
import type { SourceFile } from "../../../sandbox/index.ts";
import { fitted, printable } from "../../support/output.ts";

const PROFILE_LINES_MAX = 10;
/** Lines that would show as 0.0 % are left out. */
const SHARE_MIN = 0.0005;
const SOURCE_COLUMNS = 90;

/** Empty if there is nothing to say. Otherwise it ends with a line break. */
export function explanationText(explanation: Explanation | undefined, sources: readonly SourceFile[]): string {
  if (explanation === undefined) return "";
  const { cause, stack, profile, later } = explanation;
  const files = new Map(sources.map(({ name, bytes }) => [name, new TextDecoder().decode(bytes).split(/\r\n?|\n/)]));
  const codeAt = ({ file, line }: SourceLine): string =>
    fitted(printable(files.get(file)?.[line - 1]?.trim().replaceAll("\t", " ") ?? ""), SOURCE_COLUMNS).trimEnd();
  const stackLines = (frames: readonly StackFrame[]): string[] =>
    frames.flatMap((frame, i) => [
      frameText(frame, i),
      ...(i === 0 && codeAt(frame) !== "" ? [`      ${codeAt(frame)}`] : []),
    ]);
  const lines = [
    ...(cause !== null ? [describeCause(cause)] : explanation.checked ? ["The checked run found no problem."] : []),
    ...stackLines(stack),
    ...(later === undefined ? [] : [`Later: ${describeCause(later.cause)}`, ...stackLines(later.stack)]),
    ...(profile === undefined ? [] : profileLines(explanation, codeAt)),
  ];
  return lines.map((line) => `${printable(line)}\n`).join("");
}

function frameText({ function: name, file, line, library, repeats }: StackFrame, depth: number): string {
  const notes = [...(library === undefined ? [] : [`in the library's ${library}`]), ...(repeats ? ["repeatedly"] : [])];
  return `  ${depth === 0 ? "at" : "called from"} ${name}, ${file}:${line}${notes.length > 0 ? ` (${notes.join(", ")})` : ""}`;
}

function profileLines({ profile = [], profiledMs }: Explanation, codeAt: (line: SourceLine) => string): string[] {
  const shown = profile.filter(({ share }) => share >= SHARE_MIN).slice(0, PROFILE_LINES_MAX);
  const width = Math.max(0, ...shown.map(({ file, line }) => `${file}:${line}`.length));
  return [
    profiledMs === undefined ? "Where the time went:" : `Where the first ${formatMs(profiledMs)} went:`,
    ...shown.map((each) => {
      const figures = `${(100 * each.share).toFixed(1).padStart(7)} % ${formatMs(each.virtualMs).padStart(9)}`;
      return `${figures}  ${`${each.file}:${each.line}`.padEnd(width)}  ${codeAt(each)}`.trimEnd();
    }),
  ];
}

export const CHECKS_ARE_OFF = "The organizer has turned off checked runs and profiles for this contest.";
