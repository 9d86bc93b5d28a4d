/** `dikast test FILE --problem P`: runs a solution on the samples, or against an interactor played by the user. */
import path from "node:path";
import process from "node:process";
import { type Command, Option } from "commander";
import { expandPatterns } from "../../system/platform/index.ts";
import { runOnEverySave } from "./judging/watch.ts";
import type { Language } from "../../protocol/model/language.ts";
import { solutionHere } from "../support/folder-programs.ts";
import { NO_OWN_TESTS, ownTestsIn } from "../support/own-tests.ts";
import { markerIn, problemFolderOf, TEST_FOLDER, withFolderOptions } from "../support/problem-folder.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, EXIT_NOT_ACCEPTED, Progress, EXIT_USAGE } from "../support/output.ts";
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
import { runSamples } from "./judging/samples.ts";
import type { ShownResult } from "./judging/tried.ts";
import { type Program, withTester } from "./judging/test-run.ts";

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

In a folder from \`problems --download\`, it needs no arguments, and also runs the tests that you add: test/NAME.in, with or without an answer in NAME.out.

For a wrong answer, the start of your output is shown with the expected output. For an interactive problem, both sides of the interaction are shown. The first failed sample is explained: with its line for a crash, and with a profile for a time limit. The exit code is 0 if all samples pass, and 3 if not.`,
    )
    .argument("[file]", "the main source file (default: the solution in this folder)")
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
    .option("-w, --watch", "run the samples again whenever you save the source or a test")
    .addOption(languageOption())
    .addOption(sandboxOption())
    .addHelpText(
      "after",
      `
If your node is running, the test uses its sandbox, which is the one that judges the contest.

Examples:
  dikast test                                # in the folder of a problem
  dikast test sum.cpp --problem A
  dikast test sum.cpp --problem A --watch
  dikast test sum.cpp --problem packages/sum
  dikast test two-sum.py --problem A --input "[3, 2, 4], 6"
  dikast test guess.py --jury                # you play the interactor
  dikast test guess.py --jury talk.txt
`,
    )
    .action(async (named: string | undefined, more: string[], given: TestOptions, command: Command) => {
      const files = named === undefined ? solutionHere("test") : ([named, ...more] as const);
      const options = given.jury === undefined ? withFolderOptions(given, files[0]) : given;
      const folder = ownFolderOf(files[0], options.problem);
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
        else await testSamples(program, { ...options, problem: problem ?? "", mayUseNode, folder }, signal);
      };
      await withInterrupt(async (signal) => {
        if (watch !== true) return await run(signal);
        // A mistyped file name is reported at once instead of being watched.
        for (const each of expandPatterns(files)) await readInput(each, Infinity);
        const tests = folder === undefined ? [] : [path.join(folder, TEST_FOLDER)];
        const watched = [...expandPatterns(files), ...(typeof jury === "string" ? [jury] : [])];
        await runOnEverySave(watched, { json: options.json === true, signal, folders: tests }, run);
      });
    });
}

interface SampleOptions extends TestOptions {
  readonly problem: string;
  readonly mayUseNode: boolean;
  /** The problem's folder, which may have the contestant's own tests. */
  readonly folder: string | undefined;
}

async function testSamples(program: Program, options: SampleOptions, signal: AbortSignal): Promise<void> {
  const { problem, folder } = options;
  const progress = new Progress();
  const input = options.input === undefined ? null : `${options.input}\n`;
  const own = folder === undefined || input !== null ? NO_OWN_TESTS : ownTestsIn(folder);
  try {
    await withTester(program, options, signal, (tester) =>
      runSamples(tester, program, {
        problem,
        input,
        own,
        json: options.json === true,
        progress,
        onResult: setExitCode,
      }),
    );
  } finally {
    progress.clear();
  }
}

function setExitCode({ verdict }: ShownResult): void {
  if (verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
}

/** The folder of the file, if it is that of the problem being tested. */
function ownFolderOf(file: string, problem: string | undefined): string | undefined {
  const folder = problemFolderOf(file);
  const names = [markerIn(folder)?.problem, path.basename(folder)].map((name) => name?.toLowerCase());
  return names[0] !== undefined && names.includes(problem?.toLowerCase() ?? "") ? folder : undefined;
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
