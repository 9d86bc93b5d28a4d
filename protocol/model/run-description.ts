/** What a person is told about one run of a program, and in which order. The page and the terminal only draw it. */
import type { CheckerMessage, Excerpt } from "./checker-messages.ts";
import type { Explanation } from "./explanation.ts";
import { type CallReport, describeCall } from "./functions/call-report.ts";
import type { Verdict } from "./verdict.ts";

export type { Excerpt };

export interface Turn {
  readonly from: "judge" | "submission";
  readonly text: string;
  readonly instance?: number;
}

export interface DescribedRun {
  readonly verdict: Verdict;
  /** Absent where the reader has just typed it, or must not see it. */
  readonly input?: string | undefined;
  readonly output: string;
  readonly expected: string | null;
  readonly errors: string;
  readonly turns: readonly Turn[] | null;
  readonly remark: string | null;
  readonly mismatch?: CheckerMessage;
  readonly call?: CallReport;
  readonly isWithoutChecker?: true;
  readonly explanation?: Explanation;
  /** Some text is only a beginning. */
  readonly cut: boolean;
  readonly isTestCut?: boolean;
}

export type RunSection =
  | { readonly type: "call"; readonly call: CallReport }
  /** The place for the explanation, which may still be on its way. */
  | { readonly type: "cause" }
  | { readonly type: "remark" | "input" | "output" | "result" | "printed" | "errors"; readonly text: string }
  | { readonly type: "difference"; readonly output: string; readonly expected: string }
  | { readonly type: "turns"; readonly turns: readonly Turn[] }
  | { readonly type: "cut" };

/** The sections that follow the verdict: its cause, the input, and what the program did. */
export function describeRun(run: DescribedRun): readonly RunSection[] {
  const { verdict, call, input, errors } = run;
  const errorSection = errors !== "" && ({ type: "errors", text: errors } as const);
  const sections: readonly (RunSection | false)[] = [
    call !== undefined && { type: "call", call },
    hasOwnRemark(run) && { type: "remark", text: run.remark ?? "" },
    { type: "cause" },
    input !== undefined && { type: "input", text: input },
    // After a crash, standard error matters more than the output.
    verdict === "RE" && errorSection,
    ...outputSections(run),
    verdict !== "RE" && errorSection,
    (run.cut || run.isTestCut === true) && { type: "cut" },
  ];
  return sections.filter((section) => section !== false);
}

/** False if the call's sentence or the explanation says the same. */
function hasOwnRemark({ remark, verdict, call, isWithoutChecker, explanation }: DescribedRun): boolean {
  if (remark === null || remark === "") return false;
  if (call !== undefined && isWithoutChecker !== true && remark === describeCall(call)) return false;
  return verdict === "WA" || explanation === undefined;
}

function outputSections({ verdict, call, turns, output, expected }: DescribedRun): readonly (RunSection | false)[] {
  if (call !== undefined)
    return [
      // The call's sentence has a short result.
      output.trim() !== call.returned && { type: "result", text: output },
      call.printed !== "" && { type: "printed", text: call.printed },
    ];
  if (turns !== null) return [{ type: "turns", turns }];
  if (verdict === "AC" || expected === null) return [{ type: "output", text: output }];
  return [{ type: "difference", output, expected }];
}

type InspectedTest = Omit<DescribedRun, "remark" | "cut"> & {
  readonly checkerMessage: string;
  readonly truncated: boolean;
};

/** One of a submission's tests, which was run again to be shown. */
export function runOfDetail(detail: InspectedTest): DescribedRun {
  return { ...detail, remark: detail.checkerMessage, cut: detail.truncated };
}

export function linesOf(text: string): readonly string[] {
  const lines = text.split(/\r?\n/);
  return lines.at(-1) === "" ? lines.slice(0, -1) : lines;
}

const wordsOf = (text: string): string => text.trim().replace(/\s+/g, " ");

/** Whitespace between tokens is ignored, as in the default checker. */
export function hasSameTokens(a: string, b: string): boolean {
  return wordsOf(a) === wordsOf(b);
}

/** How to compare the lines of two outputs. If all their words agree, the spaces are what is left to show. */
export function lineComparison(output: string, expected: string): (a: string, b: string) => boolean {
  return hasSameTokens(output, expected) ? (a, b) => a.trimEnd() === b.trimEnd() : hasSameTokens;
}

const CONTEXT_LINES = 3;

/** Both texts around their first difference. The checker knows best where that is, because it knows the tolerance. */
export function aroundDifference(
  { output, expected, mismatch }: { output: string; expected: string; mismatch?: CheckerMessage | undefined },
  linesMax: number,
): { readonly output: Excerpt; readonly expected: Excerpt } {
  if (mismatch?.nearby !== undefined) return mismatch.nearby;
  const [mine, right] = [linesOf(output), linesOf(expected)];
  const isSame = lineComparison(output, expected);
  const differing = mine.findIndex((line, index) => index >= right.length || !isSame(line, right[index] ?? ""));
  const first = differing < 0 ? mine.length : differing;
  const isKnown = mismatch !== undefined && mismatch.code !== "prompt";
  const excerpt = (lines: readonly string[], at: number): Excerpt => {
    // Only the beginning of a long text is kept, and the difference may lie beyond it.
    const isKept = at <= lines.length;
    const fits = Math.max(mine.length, right.length) <= linesMax;
    const before = fits || !isKept ? 0 : Math.max(0, at - CONTEXT_LINES);
    const shown = lines.slice(before, before + linesMax);
    const after = lines.length - before - shown.length;
    return { lines: shown, before, after, differsAt: isKept ? at - before : undefined };
  };
  return {
    output: excerpt(mine, isKnown ? mismatch.line - 1 : first),
    expected: excerpt(right, isKnown ? mismatch.answerLine - 1 : first),
  };
}
