/** One run of a problem's solution on its samples and the contestant's own tests. */
import { delay } from "../../system/clock/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { explainFailure, runSamples } from "../commands/judging/samples.ts";
import { readProgramOf } from "../commands/judging/sandbox-choice.ts";
import { type Findings, nodeTester, type Program } from "../commands/judging/test-run.ts";
import {
  firstFailure,
  idOfRun,
  isUnchecked,
  paragraphs,
  passedText,
  runText,
  type ShownResult,
  tableText,
} from "../commands/judging/tried.ts";
import { type MacroOptions, macrosText, withMacros } from "../solution/macros.ts";
import { printable } from "../support/output.ts";
import { ownTestsIn } from "../support/own-tests.ts";

export interface LocalRun {
  readonly file: string;
  readonly at: number;
  /** What is known so far. */
  text: string;
  /** Empty when nothing is running. */
  progress: string;
  /** A few words, once the tests have run. */
  outcome?: { readonly passed: boolean; readonly text: string };
  program?: Program;
}

export interface RunSetting {
  readonly api: ApiClient;
  readonly problem: string;
  readonly folder: string;
  readonly macros: MacroOptions;
  readonly signal: AbortSignal;
  readonly onProgress: (text: string) => void;
}

/** Fills in `run` step by step. @throws as `dikast test` */
export async function carryOut(run: LocalRun, setting: RunSetting): Promise<void> {
  const { api, problem, folder, macros, signal, onProgress } = setting;
  await untilOpen(setting);
  const notes = new Set<string>();
  const onNote = (note: string): void => void notes.add(note);
  run.program = await readProgramOf([run.file], undefined, { onNote });
  const hasMacros = macrosText(run.program.language, macros) !== "";
  const program = hasMacros ? await readProgramOf([run.file], undefined, { macros, onNote }) : run.program;
  const tester = nodeTester(api, withMacros(program, macros), problem, signal);
  const own = await ownTestsIn(folder);
  const result = await runSamples(tester, { problem, input: null, own: own.tests, signal, onProgress });
  const failed = firstFailure(result);
  // A pane shows the beginning of a text, so the failure comes before the table and the compiler's warnings.
  const textWith = (found: Findings): string =>
    paragraphs([
      failed === undefined ? "" : runText(failed, { name: idOfRun(failed), sources: program.sources, found }),
      tableText(result),
      printable([...(result.skipped ?? []), ...own.notes, ...notes].join("\n")),
      failed === undefined ? passedText(result) : "",
      printable(result.compileLog),
    ]);
  run.outcome = outcomeOf(result, macrosText(program.language, macros));
  run.text = textWith({});
  if (failed === undefined) return;
  onProgress("looking for the cause …");
  run.text = textWith(await explainFailure(tester, failed, null));
}

const REOPENING = { polls: 300, pollMs: 100 };

/** A node that has just restarted answers before it has opened its problems again. */
async function untilOpen({ api, problem, signal }: RunSetting): Promise<void> {
  for (let poll = 0; poll < REOPENING.polls; poll++) {
    const { problems } = await api.call("problems", {});
    if (problems.some(({ id, state }) => id === problem && state === "open")) return;
    await delay(REOPENING.pollMs, undefined, { signal });
  }
}

function outcomeOf({ verdict, runs, skipped = [] }: ShownResult, macros: string): NonNullable<LocalRun["outcome"]> {
  if (verdict === "CE") return { passed: false, text: "it does not compile" };
  if (verdict === "JE") return { passed: false, text: "it could not be run" };
  const judged = runs.filter((run) => !isUnchecked(run));
  const passed = judged.filter((run) => run.verdict === "AC").length;
  const text = `${passed} of ${judged.length} tests passed${macros && ` with ${macros}`}`;
  if (skipped.length > 0) return { passed: false, text: `${text}, ${skipped.length} not run` };
  return { passed: verdict === "AC", text };
}
