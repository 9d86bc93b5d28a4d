/** Output helpers: text or JSON Lines, colours on a terminal only, and errors as one sentence. */
import { AsyncLocalStorage } from "node:async_hooks";
import process from "node:process";
import { stripVTControlCharacters, styleText } from "node:util";
import { currentTime } from "../../system/clock/index.ts";
import { realCause } from "../../protocol/model/errors.ts";
import { type Verdict, VERDICT_TABLE, type VerdictTone } from "../../protocol/model/verdict.ts";
import { jsonable, toJson } from "../../system/platform/index.ts";
import { fitted, widthOf, wrapText } from "./text-width.ts";
import { hinted, takeContestName } from "./command-scope.ts";

export const EXIT_FAILURE = 1;
export const EXIT_USAGE = 2;
/** Judged, but not accepted (`submit --watch`); not as expected (`demo --once`). */
export const EXIT_NOT_ACCEPTED = 3;
export const EXIT_INTERRUPTED = 130;

/** A failure that the user can act on. */
export class CommandError extends Error {
  override readonly name = "CommandError";
  readonly code: string;
  readonly exitCode: number;
  constructor(code: `DIKAST_${string}`, message: string, exitCode: number = EXIT_FAILURE) {
    super(message);
    this.code = code;
    this.exitCode = exitCode;
  }
}

export function usageError(message: string): CommandError {
  return new CommandError("DIKAST_USAGE", message, EXIT_USAGE);
}

export function reportError(thrown: unknown, json: boolean): void {
  const error = realCause(thrown);
  const full = isDiskFull(error);
  const code = full ? "DIKAST_DISK_FULL" : codeOf(error);
  const message = full ? DISK_FULL : error instanceof Error ? error.message : String(error);
  if (error instanceof CommandError) process.exitCode = error.exitCode;
  if (json) printJson({ type: "error", code, message });
  process.stderr.write(`${forTerminal(`dikast: ${withContestName(hinted(message))}`, undefined, "stderr")}\n`);
  // An error without a code is our own bug, so its stack trace is printed.
  if (code === "DIKAST_FAILURE" && error instanceof Error) process.stderr.write(`${error.stack ?? ""}\n`);
}

const DISK_FULL =
  "the disk is full; free some space, or choose another disk with --data-dir or --out, and try again. Existing data is intact";

/** Also checks wrapped errors. LevelDB reports a full disk only in its message. */
function isDiskFull(error: unknown): boolean {
  for (let cause = error, depth = 0; cause instanceof Error && depth < 5; cause = cause.cause, depth += 1) {
    const { code } = cause as { readonly code?: unknown };
    if (code === "ENOSPC" || code === "EDQUOT" || /no space left on device|disk quota exceeded/i.test(cause.message))
      return true;
  }
  return false;
}

function codeOf(error: unknown): string {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === "string" ? code : "DIKAST_FAILURE";
}

export function printJson(value: unknown): void {
  write("stdout", `${jsonText(value)}\n`);
}

/** A busy node has hundreds of notices for each block. They are written with one system call. */
export function printNoticeJson(notice: object): void {
  if (process.stdout.writableCorked === 0) {
    process.stdout.cork();
    process.on("exit", uncork);
    process.nextTick(uncork);
  }
  write("stdout", `${toJson({ at: currentTime(), ...notice })}\n`);
}

function uncork(): void {
  process.off("exit", uncork);
  process.stdout.uncork();
}

export function jsonText(value: unknown): string {
  return JSON.stringify(value, jsonable);
}

export { counted } from "../../protocol/model/words.ts";

export interface Terminal {
  readonly isTerminal: boolean;
  /** It breaks lines itself, because it shows them in a pane. */
  readonly wrapsItself?: true;
  readonly write: (stream: "stdout" | "stderr", text: string) => void;
}

/** Set while this process runs a contest for a command in another terminal. */
export const otherTerminal = new AsyncLocalStorage<Terminal>();

const CLEAR_LINE = "\r\u001b[K";

/** The terminals whose last line is a `Progress`. Several contests share a terminal, so any output clears that line. */
const withProgress = new WeakSet<object>();

function currentTerminal(): object {
  return otherTerminal.getStore() ?? process;
}

function write(stream: "stdout" | "stderr", text: string): void {
  if (withProgress.delete(currentTerminal()) && !text.startsWith(CLEAR_LINE)) write("stderr", CLEAR_LINE);
  const other = otherTerminal.getStore();
  if (other === undefined) process[stream].write(text);
  else other.write(stream, text);
}

export function isTerminal(stream: "stdout" | "stderr" = "stdout"): boolean {
  // Despite its type, `isTTY` is undefined for a file or a pipe, and JSON would drop that.
  const { isTTY = false } = process[stream] as { readonly isTTY?: boolean };
  return otherTerminal.getStore()?.isTerminal ?? isTTY;
}

export function print(line = ""): void {
  noteContest();
  write("stdout", `${line}\n`);
}

/** For a reply of one line. With several contests, it begins with the name of its own. */
export function withContestName(reply: string): string {
  const name = takeContestName();
  return name === undefined ? reply : `[${name}] ${reply}`;
}

/** Other output may be a table or a file, so the name goes to standard error. */
export function noteContest(): void {
  const name = otherTerminal.getStore() === undefined ? takeContestName() : undefined;
  if (name !== undefined) write("stderr", `[${name}]\n`);
}

/** Writes a note of our own to standard error, without adding a line break. */
export function printNote(text: string): void {
  printVerbatimNote(hinted(text));
}

/** For a note with other people's text, such as a compiler's output or the names of teams. */
export function printVerbatimNote(text: string): void {
  // `styled` goes by standard output, which may be a terminal while this stream is a file.
  write("stderr", isTerminal("stderr") ? text : stripVTControlCharacters(text));
}

type Style = Parameters<typeof styleText>[0];

/** Styled for a terminal; plain elsewhere and with NO_COLOR. */
export function styled(style: Style, text: string): string {
  return isTerminal() && process.env["NO_COLOR"] === undefined ? styleText(style, text) : text;
}

/** Removes control characters, because names and compiler logs are untrusted. */
export function printable(text: string): string {
  // eslint-disable-next-line no-control-regex -- removing them is the point
  return text.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, "�");
}

/** Someone else's text inside a line of ours. With a line break, it could imitate our next line. */
export function oneLine(text: string): string {
  return printable(text.replaceAll(/[\r\n\t\u2028\u2029]+/g, " "));
}

/** Someone else's text as a block. Every line is marked, including those that a terminal's width would begin. */
export function quoted(text: string, indent = 0): string {
  const mark = `${" ".repeat(indent)}> `;
  const plain = printable(text.replaceAll(/\r\n|[\u2028\u2029]/g, "\n").replaceAll("\t", "    "));
  const width = isTerminal() ? Math.max(20, (columns() || 80) - mark.length) : Infinity;
  return wrapText(plain, width, { splitsWords: true })
    .map((line) => mark + line)
    .join("\n");
}

/** Our `lead`, and someone else's text: on the same line if it fits there, and otherwise quoted below. */
export function withQuote(lead: string, text: string): string {
  const line = `${lead} ${text}`;
  return quoted(line).includes("\n") ? `${lead}\n${quoted(text, 2)}` : printable(line);
}

const TONE_STYLES: Readonly<Record<VerdictTone, Style>> = {
  good: ["green", "bold"],
  bad: "red",
  slow: "red",
  memory: "red",
  crash: "red",
  quiet: "magenta",
};

export function verdictText(verdict: Verdict): string {
  return styled(TONE_STYLES[VERDICT_TABLE[verdict].tone], verdict);
}

/**
 * Columns padded to the widest cell; `right` names the columns that are aligned to the right, `gap` the space before a
 * column.
 */
export function table(
  rows: readonly (readonly string[])[],
  right: readonly number[] = [],
  gap: (column: number) => number = () => 2,
): string {
  const widths = rows.reduce<number[]>((found, row) => {
    for (const [column, cell] of row.entries()) found[column] = Math.max(found[column] ?? 0, widthOf(cell));
    return found;
  }, []);
  return rows
    .map((row) =>
      row
        .map((cell, column) => {
          const space = " ".repeat((widths[column] ?? 0) - widthOf(cell));
          const before = " ".repeat(column === 0 ? 0 : gap(column));
          return before + (right.includes(column) ? space + cell : cell + space);
        })
        .join("")
        .trimEnd(),
    )
    .join("\n");
}

export { fitted, widthOf };

/** Breaks a message at its spaces if it goes to a terminal, which would otherwise break it in the middle of a word. */
export function forTerminal(text: string, indent?: number, stream: "stdout" | "stderr" = "stdout"): string {
  if (!isTerminal(stream) || otherTerminal.getStore()?.wrapsItself === true) return text;
  return wrapText(text, process[stream].columns || 80, indent === undefined ? {} : { indent }).join("\n");
}

/** The terminal's width, or 80 if there is no terminal. */
export function columns(): number {
  return process.stdout.columns ?? 80;
}

/** One line that is rewritten on a terminal; nothing elsewhere. */
export class Progress {
  #shown = false;

  show(text: string): void {
    if (!isTerminal("stderr")) return;
    printNote(CLEAR_LINE + text);
    withProgress.add(currentTerminal());
    this.#shown = true;
  }

  clear(): void {
    if (this.#shown) printNote(CLEAR_LINE);
    this.#shown = false;
  }
}

/** The last characters of an id, which are enough to distinguish a hundred nodes. */
export function shortId(id: string): string {
  return id.length > 12 ? `…${id.slice(-6)}` : id;
}
