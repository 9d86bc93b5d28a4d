/** `dikast test FILE --problem P`: runs a solution on the samples, or against an interactor played by the user. */
import process from "node:process";
import { type Command, Option } from "commander";
import { expandPatterns } from "../../system/platform/index.ts";
import { runOnEverySave } from "./judging/watch.ts";
import type { TestRunResult } from "../../src/api/views/index.ts";
import type { Language } from "../../protocol/model/language.ts";
import { withFolderOptions } from "../support/problem-folder.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, EXIT_NOT_ACCEPTED, print, printJson, Progress, EXIT_USAGE } from "../support/output.ts";
import {
  languageOption,
  readInput,
  readProgramOf,
  type SandboxKind,
  sandboxOption,
  withInterrupt,
  withWarmSandbox,
} from "./judging/sandbox-choice.ts";
import { interactByHand, interactFromFile } from "./judging/talk.ts";
import { idOf, printTestRun, printTestRunJson } from "./judging/tried.ts";
import { findCause, type Program, type Tester, withTester } from "./judging/test-run.ts";
import { CHECKS_ARE_OFF, explanationText } from "./judging/explanation.ts";

interface TestOptions extends SharedOptions {
  readonly problem?: string;
  readonly jury?: string | true;
  readonly input?: string;
  readonly watch?: true;
  readonly language?: Language;
  readonly sandbox: SandboxKind;
}

export function registerTest(program: Command): void {
  withSharedOptions(program.command("test"))
    .description(
      `Compile a solution and judge it on a problem's samples, without submitting it.

For a wrong answer, the start of your output is shown with the expected output. For an interactive problem, both sides of the interaction are shown. The first failed sample is explained: with its line for a crash, and with a profile for a time limit. The exit code is 0 if all samples pass, and 3 if not.`,
    )
    .argument("<file>", "the main source file")
    .argument("[more...]", "additional headers and modules")
    .option(
      "-p, --problem <problem>",
      "the problem's letter or short name (needs your running node), or the folder of a problem package",
    )
    .option(
      "--jury [file]",
      "play the interactor of an interactive problem, by hand or from a file (a < line is sent, a > line waits for your program)",
    )
    .addOption(
      new Option(
        "--input <text>",
        "run a custom test instead of the samples; for a function, give its arguments",
      ).conflicts("jury"),
    )
    .option("-w, --watch", "run the samples again whenever you save the source")
    .addOption(languageOption())
    .addOption(sandboxOption())
    .addHelpText(
      "after",
      `
If your node is running, the test uses its sandbox, which is the one that judges the contest.

Examples:
  dikast test sum.cpp --problem A
  dikast test sum.cpp --problem A --watch
  dikast test sum.cpp --problem packages/sum
  dikast test two-sum.py --problem A --input "[3, 2, 4], 6"
  dikast test guess.py --jury                # you play the interactor
  dikast test guess.py --jury talk.txt
`,
    )
    .action(async (file: string, more: string[], given: TestOptions, command: Command) => {
      const options = given.jury === undefined ? withFolderOptions(given, file) : given;
      const files = [file, ...more];
      const { problem, jury, watch } = options;
      if (problem === undefined && jury === undefined)
        throw new CommandError("DIKAST_USAGE", "name the problem with --problem A or --problem DIR", EXIT_USAGE);
      if (watch === true && jury === true)
        throw new CommandError(
          "DIKAST_USAGE",
          "--watch needs the interactor's lines in a file: --jury FILE",
          EXIT_USAGE,
        );
      const mayUseNode = command.getOptionValueSource("sandbox") === "default";
      const run = async (signal: AbortSignal): Promise<void> => {
        const program = await readProgramOf(files, options.language);
        if (jury !== undefined) await playInteractor(program, options, signal);
        else await testSamples(program, { ...options, problem: problem ?? "", mayUseNode }, signal);
      };
      await withInterrupt(async (signal) => {
        if (watch !== true) return await run(signal);
        // A mistyped file name is reported at once instead of being watched.
        for (const each of expandPatterns(files)) await readInput(each, Infinity);
        const watched = [...expandPatterns(files), ...(typeof jury === "string" ? [jury] : [])];
        await runOnEverySave(watched, { json: options.json === true, signal }, run);
      });
    });
}

interface SampleOptions extends TestOptions {
  readonly problem: string;
  readonly mayUseNode: boolean;
}

async function testSamples(program: Program, options: SampleOptions, signal: AbortSignal): Promise<void> {
  const status = new Progress();
  try {
    await withTester(program, options, signal, async (tester) => {
      const input = options.input === undefined ? null : `${options.input}\n`;
      const tried = await tester.run({ input }, (text) => status.show(text));
      status.clear();
      await report(tried, options, tester);
      const failed = tried.runs.find((run) => run.verdict !== "AC");
      if (failed === undefined) return;
      if (options.json !== true) status.show("looking for the cause …");
      const { verdict, sample } = failed;
      const more = await findCause(tester, input, { verdict, sample: sample ?? "" });
      status.clear();
      const explanation = more.explanation ?? failed.explanation;
      if (options.json === true) {
        if (explanation?.cause != null) printJson({ type: "explanation", id: idOf(sample), ...explanation });
        return;
      }
      if (explanation?.cause != null) print(`\n${explanationText(explanation, program.sources).trimEnd()}`);
      if (more.checksAreOff === true) print(`\n${CHECKS_ARE_OFF}`);
      if (failed.turns?.every(({ instance }) => instance === undefined) === true)
        print("\nTo try other replies, play the interactor yourself: dikast test FILE --jury");
    });
  } finally {
    status.clear();
  }
}

async function report(tried: TestRunResult, options: TestOptions, tester: Tester): Promise<void> {
  if (tried.runs.length === 0 && tried.verdict !== "CE" && tried.verdict !== "JE") {
    const way = (await tester.isInteractive())
      ? "; it is interactive, so play the interactor yourself with --jury"
      : "";
    throw new CommandError("DIKAST_NO_SAMPLES", `"${options.problem ?? ""}" has no samples to run${way}`);
  }
  if (options.json === true) printTestRunJson(tried, await tester.costPerVirtualMs());
  else printTestRun(tried);
  if (tried.verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
}

async function playInteractor(
  program: Program,
  { jury, sandbox: kind }: TestOptions,
  signal: AbortSignal,
): Promise<void> {
  process.exitCode = await withWarmSandbox(kind, program.language, async (sandbox) =>
    typeof jury === "string"
      ? await interactFromFile(sandbox, program, jury, signal)
      : await interactByHand(sandbox, program, signal),
  );
}
