/** The result of a test run, as text or as JSON Lines. */
import { formatBytes, formatExactPoints, formatMs } from "../../../protocol/model/format.ts";
import type { TestRun } from "../../../src/api/operations/index.ts";
import type { TestRunResult } from "../../../src/api/views/index.ts";
import { type Column, formatHeader, formatRow } from "../../support/figures.ts";
import { counted, printable, printJson, styled, verdictText } from "../../support/output.ts";
import type { OwnTest } from "../../support/own-tests.ts";
import { describeCall } from "../../../protocol/model/functions/call-report.ts";
import { type DescribedRun, describeRun, type RunSection, type Turn } from "../../../protocol/model/run-description.ts";
import type { SourceFile } from "../../../sandbox/index.ts";
import { beginning, bothEnds, differenceTexts, type Room, SHORT } from "./excerpts.ts";
import { CHECKS_ARE_OFF, explanationText } from "./explanation.ts";

export { beginning };

export type ShownRun = TestRun & { readonly own?: OwnTest };

export interface ShownResult extends Pick<TestRunResult, "verdict" | "compileLog"> {
  readonly runs: readonly ShownRun[];
  /** A sentence for each of the contestant's tests that could not be run. */
  readonly skipped?: readonly string[];
}

export function printTestRunJson({ verdict, compileLog, runs }: ShownResult, costPerVirtualMs: number): void {
  for (const run of runs) {
    const { verdict: found, virtualMs, memoryBytes, valueMicros, call } = run;
    const cost = Math.round(virtualMs * costPerVirtualMs);
    printJson({ type: "test", id: idOfRun(run), verdict: found, cost, virtualMs, memoryBytes, valueMicros, call });
  }
  const right = runs.filter((run) => run.verdict === "AC").length;
  printJson({ type: "summary", verdict, tests: runs.length, right, compileLog });
}

export function tableText({ verdict, runs }: ShownResult): string {
  if (runs.length === 0) return verdict;
  const columns: readonly Column[] = [
    { title: "sample", width: Math.max(6, ...runs.map((run) => idOfRun(run).length)) },
    { title: "verdict", width: 7 },
    { title: "time", width: 9, align: "right" },
    { title: "memory", width: 10, align: "right" },
  ];
  const rows = runs.map((run) => {
    const outcome = isUnchecked(run) ? "ran" : run.verdict;
    return formatRow(columns, [idOfRun(run), outcome, formatMs(run.virtualMs), formatBytes(run.memoryBytes)]);
  });
  const values = runs.flatMap((run) =>
    run.valueMicros === undefined ? [] : [`${idOfRun(run)}: value ${formatExactPoints(run.valueMicros)}`],
  );
  return [formatHeader(columns), ...rows, ...values].join("\n");
}

export function firstFailure({ runs }: ShownResult): ShownRun | undefined {
  return runs.find(({ verdict }) => verdict !== "AC");
}

/** One of the contestant's own tests, which ended well and has nothing to be judged against. */
export function isUnchecked({ own, verdict, turns }: ShownRun): boolean {
  return own !== undefined && own.answerFiles.length === 0 && turns === null && verdict === "AC";
}

/** What passed tests have to say: standard error, what a function printed, and output that nothing has judged. */
export function passedText({ runs }: ShownResult, room: Room = SHORT): string {
  const texts = runs.flatMap((run) => {
    const isJudged = run.sample !== null || run.own?.answerFiles.length === 1;
    if (isJudged && run.errors === "" && !run.call?.printed) return [];
    return describeRun(run)
      .filter(({ type }) => !isJudged || !["output", "turns", "remark", "result"].includes(type))
      .map((section) => sectionText(section, run, { name: idOfRun(run), sources: [], room }));
  });
  return paragraphs(texts);
}

export interface RunContext {
  /** The test's name, which begins each heading. */
  readonly name: string;
  readonly sources: readonly SourceFile[];
  /** What repeating the run has found. */
  readonly found?: Pick<TestRunResult, "explanation" | "checksAreOff">;
  readonly room?: Room;
}

/** The verdict and its cause, the input, and what the program did. */
export function runText(run: DescribedRun, context: RunContext): string {
  const sections = describeRun(run).map((section) => sectionText(section, run, context));
  return `${styled("bold", `${context.name}:`)} ${verdictText(run.verdict)}\n${paragraphs(sections)}`;
}

export function paragraphs(texts: readonly string[]): string {
  return texts
    .map((text) => text.trimEnd())
    .filter((text) => text !== "")
    .join("\n\n");
}

export function causeText({ explanation: known }: DescribedRun, { found, sources }: RunContext): string {
  const explanation = found?.explanation ?? known;
  const cause = explanation?.cause == null ? "" : explanationText(explanation, sources);
  return paragraphs([cause, found?.checksAreOff === true ? CHECKS_ARE_OFF : ""]);
}

const HEADINGS = { input: "input", output: "got", result: "result", printed: "printed (not judged)" } as const;

function sectionText(section: RunSection, run: DescribedRun, context: RunContext): string {
  const { name, room = SHORT } = context;
  switch (section.type) {
    case "call":
      return `${name}: ${printable(describeCall(section.call))}`;
    case "remark":
      return printable(section.text);
    case "cause":
      return causeText(run, context);
    case "difference": {
      const { expected, output } = differenceTexts({ ...section, mismatch: run.mismatch }, room);
      return `${name}: expected\n${expected}\n\n${name}: got\n${output}`;
    }
    case "turns":
      return `${name}: interaction (${INTERACTION_LEGEND})\n${turnsText(section.turns, 2 * room.lines)}`;
    case "errors":
      return `${name}: standard error\n${bothEnds(section.text, room)}`;
    case "cut":
      return "Only the beginning of a long text is kept, so more may be left out than is counted above.";
    case "input":
    case "output":
    case "result":
    case "printed":
      return `${name}: ${HEADINGS[section.type]}\n${beginning(section.text, room)}`;
  }
}

export const INTERACTION_LEGEND = "< interactor, > your program";

export function turnsText(turns: readonly Turn[], linesMax: number = Infinity): string {
  const lines = turns.flatMap(({ from, text, instance = "" }) =>
    printable(text)
      .replace(/\n$/, "")
      .split("\n")
      .map((line) => (from === "judge" ? `${instance}< ${line}` : styled("bold", `${instance}> ${line}`))),
  );
  // The last lines matter most, because that is where it went wrong.
  const skipped = lines.length > linesMax ? [`… ${counted(lines.length - linesMax, "earlier line")}`] : [];
  return [...skipped, ...lines.slice(-linesMax)].map((line) => `  ${line}`).join("\n");
}

export function idOf(sample: string | null): string {
  return sample === null ? "custom input" : `sample/${sample}`;
}

export function idOfRun({ sample, own }: ShownRun): string {
  return own === undefined ? idOf(sample) : printable(own.id);
}
