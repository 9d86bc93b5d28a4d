/** Compares a problem's limits with those that its statement or its LaTeX booklet prints in English. */
import type { ProblemSummary } from "../../../protocol/model/problem-summary.ts";

export type Limits = Pick<ProblemSummary, "timeMs" | "memoryMiB">;

const TIME =
  /time limit(?: per test)?[^\w.]{1,12}(\d{1,6}(?:[.,]\d{1,2})?)[\s$~]{0,3}(ms|milliseconds?|s|secs?|seconds?)\b/i;
const MEMORY = /memory limit(?: per test)?[^\w.]{1,12}(\d{1,6})[\s$~]{0,3}(?:mi?b|megabytes?)\b/i;
/** A macro's argument and its unit, as in `Time limit: #3 seconds`. */
const PARAMETER =
  /((?:time|memory) limit)[^\w#]{1,12}#(\d).{0,60}?\b(ms|s|secs?|(?:milli)?seconds?|mi?b|megabytes?)\b/gi;

export function printedLimitConflicts(file: string, text: string, { timeMs, memoryMiB }: Limits): string[] {
  const conflicts: string[] = [];
  const [, time, unit = ""] = TIME.exec(text) ?? [];
  const printedMs = Math.round(Number(time?.replace(",", ".")) * (/^m/i.test(unit) ? 1 : 1000));
  if (time !== undefined && printedMs !== timeMs)
    conflicts.push(
      `a time limit of ${printedMs / 1000} s, but the settings have ${timeMs === null ? "none" : `${timeMs / 1000} s`}`,
    );
  const memory = MEMORY.exec(text)?.[1];
  if (memory !== undefined && Number(memory) !== memoryMiB)
    conflicts.push(`a memory limit of ${memory} MiB, but the problem gets ${memoryMiB} MiB`);
  return conflicts.map((conflict) => `${file} prints ${conflict}`);
}

/** The limits that a call such as `\problem{sum}{Sum}{2}{256}` prints for the problem `name`. */
export function limitsInBooklet(booklet: string, name: string): string {
  const definition = booklet.split(/\\(?:re)?newcommand\*?\{?/).find((each) => each.search(PARAMETER) >= 0) ?? "";
  const macro = /^\\[A-Za-z]+/.exec(definition)?.[0];
  const call = macro === undefined ? -1 : booklet.indexOf(`${macro}{${name}}`);
  if (call < 0) return "";
  const values = /^\\\w+\{(.*)\}/.exec(booklet.slice(call, call + 1_000))?.[1]?.split("}{") ?? [];
  return Array.from(
    definition.matchAll(PARAMETER),
    ([, limit, at, unit]) => `${limit}: ${values[Number(at) - 1]} ${unit}`,
  ).join("\n");
}
