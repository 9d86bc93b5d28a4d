/** Prints the result of a test run, as text or as JSON Lines. */
import { formatBytes, formatExactPoints, formatMs } from "../../../protocol/model/format.ts";
import type { TestRun } from "../../../src/api/operations/index.ts";
import type { TestRunResult } from "../../../src/api/views/index.ts";
import { type Column, formatHeader, formatRow } from "../../support/figures.ts";
import { print, printable, printJson, printNote, styled } from "../../support/output.ts";
import type { OwnTest } from "../../support/own-tests.ts";
import { type CallReport, describeCall } from "../../../protocol/model/functions/call-report.ts";

const LINES_SHOWN_MAX = 20;
const TURNS_SHOWN_MAX = 40;

export type ShownRun = TestRun & { readonly own?: OwnTest };
export type ShownResult = Pick<TestRunResult, "verdict" | "compileLog"> & { readonly runs: readonly ShownRun[] };

export function printTestRunJson({ verdict, compileLog, runs }: ShownResult, costPerVirtualMs: number): void {
  for (const run of runs) {
    const { verdict: found, virtualMs, memoryBytes, valueMicros, call } = run;
    const cost = Math.round(virtualMs * costPerVirtualMs);
    printJson({ type: "test", id: idOfRun(run), verdict: found, cost, virtualMs, memoryBytes, valueMicros, call });
  }
  const right = runs.filter((run) => run.verdict === "AC").length;
  printJson({ type: "summary", verdict, tests: runs.length, right, compileLog });
}

export function printTestRun({ verdict, compileLog, runs }: ShownResult): void {
  if (compileLog !== "") printNote(`${printable(compileLog).trimEnd()}\n`);
  if (runs.length === 0) return print(verdict);
  const columns: readonly Column[] = [
    { title: "sample", width: Math.max(6, ...runs.map((run) => idOfRun(run).length)) },
    { title: "verdict", width: 7 },
    { title: "time", width: 9, align: "right" },
    { title: "memory", width: 10, align: "right" },
  ];
  print(formatHeader(columns));
  for (const run of runs) {
    const outcome = isUnchecked(run) ? "ran" : run.verdict;
    print(formatRow(columns, [idOfRun(run), outcome, formatMs(run.virtualMs), formatBytes(run.memoryBytes)]));
  }
  for (const run of runs)
    if (run.valueMicros !== undefined) print(`${idOfRun(run)}: value ${formatExactPoints(run.valueMicros)}`);
  const failed = runs.find((run) => run.verdict !== "AC");
  if (failed !== undefined) printFailed(failed);
  else for (const run of runs.filter(isWorthShowing)) printFailed(run);
}

/** One of the contestant's own tests, which ended well and has nothing to be judged against. */
export function isUnchecked({ own, verdict, turns }: ShownRun): boolean {
  return own !== undefined && own.answer === undefined && turns === null && verdict === "AC";
}

/** The output for a test without an answer is always shown, and so is what a right function printed. */
function isWorthShowing({ sample, own, call, errors }: ShownRun): boolean {
  return (sample === null && own?.answer === undefined) || (call !== undefined && call.printed + errors !== "");
}

function printCall({ errors, remark, isWithoutChecker }: TestRun, call: CallReport, label: string): void {
  print(`\n${label}${printable(describeCall(call))}`);
  if (isWithoutChecker === true) print(printable(remark ?? ""));
  if (call.printed !== "") print(`\n${label}printed (not judged)\n${beginning(call.printed)}`.trimEnd());
  if (errors !== "") print(`\n${label}standard error\n${beginning(errors)}`.trimEnd());
}

/** The explanation follows separately, because finding it takes a moment. */
export function printFailed(run: ShownRun, label = `${idOfRun(run)}: `): void {
  if (run.call !== undefined) return printCall(run, run.call, label);
  const { output, errors, expected, turns, remark, explanation } = run;
  if (turns !== null) {
    print(`\n${label}interaction (${INTERACTION_LEGEND})`);
    printTurns(turns);
  } else if (expected !== null)
    print(`\n${label}expected\n${beginning(expected)}\n${label}got\n${beginning(output)}`.trimEnd());
  else if (output !== "") print(`\n${label}got\n${beginning(output)}`.trimEnd());
  if (remark !== null && explanation === undefined) print(`\n${printable(remark)}`);
  if (errors !== "") print(`\n${label}standard error\n${beginning(errors)}`.trimEnd());
}

export const INTERACTION_LEGEND = "< interactor, > your program";

export function printTurns(
  turns: readonly { readonly from: "judge" | "submission"; readonly text: string; readonly instance?: number }[],
): void {
  const lines = turns.flatMap(({ from, text, instance = "" }) =>
    printable(text)
      .replace(/\n$/, "")
      .split("\n")
      .map((line) => (from === "judge" ? `${instance}< ${line}` : styled("bold", `${instance}> ${line}`))),
  );
  const skipped = lines.length - TURNS_SHOWN_MAX;
  // The last lines matter most, because that is where it went wrong.
  if (skipped > 0) print(`  … ${skipped} earlier lines`);
  for (const line of lines.slice(-TURNS_SHOWN_MAX)) print(`  ${line}`);
}

export function idOf(sample: string | null): string {
  return sample === null ? "custom input" : `sample/${sample}`;
}

export function idOfRun({ sample, own }: ShownRun): string {
  return own === undefined ? idOf(sample) : printable(own.id);
}

export function beginning(text: string): string {
  const lines = printable(text.slice(0, 8_192).replaceAll("\r\n", "\n")).split("\n").slice(0, LINES_SHOWN_MAX);
  return `${lines
    .map((line) => `  ${line.slice(0, 200)}`)
    .join("\n")
    .trimEnd()}\n`;
}
