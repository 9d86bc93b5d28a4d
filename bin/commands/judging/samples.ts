/** Runs a solution on the samples and the contestant's own tests, and explains the first failure. */
import type { Verdict } from "../../../protocol/model/index.ts";
import { ApiError } from "../../../src/api/client/index.ts";
import type { TestRunResult } from "../../../src/api/views/index.ts";
import { CommandError, print, printable, printJson, printNote, type Progress } from "../../support/output.ts";
import type { OwnTest, OwnTests } from "../../support/own-tests.ts";
import { CHECKS_ARE_OFF, explanationText } from "./explanation.ts";
import { findCause, type Program, type Tester } from "./test-run.ts";
import { idOfRun, printTestRun, printTestRunJson, type ShownResult, type ShownRun } from "./tried.ts";

export interface SampleRun {
  readonly problem: string;
  /** Runs instead of the samples. */
  readonly input: string | null;
  readonly own: OwnTests;
  readonly json: boolean;
  readonly progress: Pick<Progress, "show" | "clear">;
  /** Called once the results are printed. Finding the cause of a failure takes longer. */
  readonly onResult: (result: ShownResult) => void;
}

export async function runSamples(tester: Tester, program: Program, options: SampleRun): Promise<void> {
  const { own, json, progress } = options;
  const result = await runAll(tester, options);
  progress.clear();
  if (result.runs.length === 0 && result.verdict !== "CE" && result.verdict !== "JE") {
    const way = (await tester.isInteractive())
      ? "; it is interactive, so play the interactor yourself with --jury"
      : "";
    throw new CommandError("DIKAST_NO_SAMPLES", `"${options.problem}" has no samples to run${way}`);
  }
  for (const note of own.notes) printNote(`note: ${printable(note)}\n`);
  if (json) printTestRunJson(result, await tester.costPerVirtualMs());
  else printTestRun(result);
  options.onResult(result);
  const failed = result.runs.find((run) => run.verdict !== "AC");
  if (failed === undefined) return;
  if (!json) progress.show("looking for the cause …");
  const { verdict, sample } = failed;
  const more = await findCause(tester, failed.own?.input ?? options.input, { verdict, sample: sample ?? "" });
  progress.clear();
  const explanation = more.explanation ?? failed.explanation;
  if (json) {
    if (explanation?.cause != null) printJson({ type: "explanation", id: idOfRun(failed), ...explanation });
    return;
  }
  if (explanation?.cause != null) print(`\n${explanationText(explanation, program.sources).trimEnd()}`);
  if (more.checksAreOff === true) print(`\n${CHECKS_ARE_OFF}`);
  if (failed.turns?.every(({ instance }) => instance === undefined) === true)
    print("\nTo try other replies, play the interactor yourself: dikast test FILE --jury");
}

async function runAll(tester: Tester, { input, own, progress }: SampleRun): Promise<ShownResult> {
  const samples = await tester
    .run({ input }, (text) => progress.show(text))
    .catch((error: unknown) => {
      // Where the interactor is secret, the contestant's own tests are all that can be run.
      if (own.tests.length === 0 || (error as ApiError).code !== "DIKAST_SECRET_INTERACTOR") throw error;
      return { type: "tried", verdict: "AC", compileLog: "", runs: [] } as const;
    });
  let result: ShownResult = samples;
  for (const test of own.tests) {
    if (result.verdict === "CE" || result.verdict === "JE") break;
    progress.show(printable(test.id));
    const tried = await runOwn(tester, test);
    const runs = tried.runs.map((run): ShownRun => ({ ...run, own: test }));
    const verdict: Verdict = result.verdict === "AC" || runs.length === 0 ? tried.verdict : result.verdict;
    const compileLog = runs.length === 0 ? tried.compileLog : result.compileLog || tried.compileLog;
    result = { verdict, compileLog, runs: [...result.runs, ...runs] };
  }
  return result;
}

async function runOwn(tester: Tester, { id, input, answer }: OwnTest): Promise<TestRunResult> {
  const tried = await tester.run({ input, ...(answer !== undefined && { answer }) }).catch((error: unknown) => {
    throw error instanceof ApiError ? new ApiError(error.code, `${printable(id)}: ${error.message}`) : error;
  });
  // An earlier release ignores the answer, and accepts any output.
  if (answer !== undefined && tried.runs.some(({ expected }) => expected === null))
    throw new CommandError("DIKAST_BAD_TEST", `${printable(id)} has an answer, but the node is too old to check it`);
  return tried;
}
