/**
 * `dikast test FILE --problem P`: runs a solution on the samples, or against an interactor played by the user.
 *
 * An *interactor* is the jury's program that talks to the solution of an interactive problem. A *tester* compiles and
 * runs the solution, in the running node's sandbox or in one of its own. A *checked run* repeats a failed test with
 * checks for mistakes such as undefined behaviour.
 */
import path from "node:path";
import process from "node:process";
import { type Command, Option } from "commander";
import { expandPatterns } from "../../system/platform/index.ts";
import { runOnEverySave } from "./judging/watch.ts";
import type { Language } from "../../protocol/model/language.ts";
import { filesOf } from "../solution/choice.ts";
import { DISK } from "../solution/files.ts";
import { type MacroOptions, noteUnusedMacros, withMacroOptions, withMacros } from "../solution/macros.ts";
import { mainFileHere, noteNewerSolution } from "../support/folder-programs.ts";
import { NO_OWN_TESTS, ownTestsIn } from "../support/own-tests.ts";
import { markerIn, problemFolderOf, TEST_FOLDER, withFolderOptions } from "../support/problem-folder.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import {
  CommandError,
  EXIT_NOT_ACCEPTED,
  print,
  printable,
  printJson,
  printNote,
  printVerbatimNote,
  Progress,
  usageError,
} from "../support/output.ts";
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
import { FULL, SHORT } from "./judging/excerpts.ts";
import { explainFailure, runSamples } from "./judging/samples.ts";
import {
  causeText,
  firstFailure,
  idOfRun,
  passedText,
  printTestRunJson,
  runText,
  type ShownRun,
  tableText,
} from "./judging/tried.ts";
import { type Program, type Tester, withTester } from "./judging/test-run.ts";
import { hinted } from "../support/command-scope.ts";

interface TestOptions extends SharedOptions, MacroOptions {
  readonly full?: true;
  readonly problem?: string;
  /** The file with the interactor's lines, or true if the user types them. */
  readonly jury?: string | true;
  readonly input?: string;
  readonly watch?: true;
  readonly language?: Language;
  readonly sandbox: SandboxKind;
}

export function registerTest(program: Command): void {
  withMacroOptions(withSharedOptions(program.command("test")))
    .description(
      `Compile a solution and judge it on a problem's samples, without submitting it.

In a folder from \`problems --download\`, it needs no arguments, and also runs the tests that you add: test/NAME.in, with or without an answer in NAME.out.

The first failed test is shown with its cause, its input, and the lines around the first difference or both sides of the interaction. The exit code is 0 if all samples pass, and 3 if not.`,
    )
    .argument("[file]", "the main source file (default: the solution in this folder)")
    .argument("[more...]", "further files; those that it imports are found automatically")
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
    .option("--full", "show long inputs and outputs, up to 64 KiB each")
    .addOption(languageOption())
    .addOption(sandboxOption())
    .addHelpText(
      "after",
      `
If your node is running, the test uses its sandbox, which is the one that judges the contest.

Examples:
  dikast test                                # in the folder of a problem
  dikast test -DLOCAL                        # with your debug macros
  dikast test sum.cpp --problem A
  dikast test sum.cpp --problem A --watch
  dikast test sum.cpp --problem packages/sum
  dikast test two-sum.py --problem A --input "[3, 2, 4], 6"
  dikast test guess.py --jury                # you play the interactor
  dikast test guess.py --jury talk.txt
`,
    )
    .action(async (mainFile: string | undefined, otherFiles: string[], flags: TestOptions, command: Command) => {
      const files = [mainFile ?? (await mainFileHere("test")), ...otherFiles] as const;
      // A folder from `problems --download` knows its problem, so --problem may be left out there.
      const options = flags.jury === undefined ? withFolderOptions(flags, files[0]) : flags;
      const folder = ownFolderOf(files[0], options.problem);
      const { problem, jury, watch } = options;
      if (problem === undefined && jury === undefined)
        throw usageError("name the problem with --problem A or --problem DIR");
      if (watch === true && jury === true)
        throw usageError("--watch needs the interactor's lines in a file: --jury FILE");

      const mayUseNode = command.getOptionValueSource("sandbox") === "default";
      const run = async (signal: AbortSignal): Promise<void> => {
        const program = await readProgramOf(files, options.language, { macros: options });
        await noteNewerSolution("test", files);
        noteUnusedMacros(program.language, options);
        if (jury !== undefined) await playInteractor(withMacros(program, options), options, signal);
        else await testSamples(program, { ...options, problem: problem ?? "", mayUseNode, folder }, signal);
      };

      await withInterrupt(async (signal) => {
        if (watch !== true) return await run(signal);
        // A mistyped file name is reported at once instead of being watched.
        for (const file of expandPatterns(files)) await readInput(file, Infinity);

        const tests = folder === undefined ? [] : [path.join(folder, TEST_FOLDER)];
        const watched = [...expandPatterns(files), ...(typeof jury === "string" ? [jury] : [])];
        await runOnEverySave(watched, { json: options.json === true, signal, folders: tests }, async (cancelled) => {
          // An edit may have added imports, which are watched from now on.
          watched.push(...(await filesOf(files[0], DISK)).filter((file) => !watched.includes(file)));
          await run(cancelled);
        });
      });
    });
}

interface SampleOptions extends TestOptions {
  readonly problem: string;
  /** False if the user has chosen a sandbox, which the running node might not have. */
  readonly mayUseNode: boolean;
  /** The problem's folder, which may have the contestant's own tests. */
  readonly folder: string | undefined;
}

async function testSamples(program: Program, options: SampleOptions, signal: AbortSignal): Promise<void> {
  const { problem, folder, json } = options;
  const progress = new Progress();
  const input = inputOf(options);
  const ownTests = folder === undefined || input !== null ? NO_OWN_TESTS : await ownTestsIn(folder);

  const test = async (tester: Tester): Promise<void> => {
    const onProgress = (text: string): void => progress.show(text);
    const result = await runSamples(tester, { problem, input, own: ownTests.tests, signal, onProgress });
    const { verdict, compileLog, skipped = [] } = result;
    progress.clear();

    for (const note of ownTests.notes) printNote(`note: ${printable(note)}\n`);
    if (json === true) printTestRunJson(result, await tester.costPerVirtualMs());
    else {
      if (compileLog !== "") printVerbatimNote(`${printable(compileLog).trimEnd()}\n`);
      print(tableText(result));
    }
    if (verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;

    const failed = firstFailure(result);
    if (failed !== undefined) await reportFailure(tester, failed, program, options);
    else if (json !== true) printParagraph(passedText(result, options.full ? FULL : SHORT));

    // Tests that could not be run are an error, but a failed test decides the exit code.
    if (skipped.length > 0) throw new CommandError("DIKAST_BAD_TEST", skipped.join("\n"), failed && EXIT_NOT_ACCEPTED);
  };
  await withTester(withMacros(program, options), options, signal, test).finally(() => progress.clear());
}

/** The custom test of `--input`, or null. */
function inputOf({ input }: TestOptions): string | null {
  return input === undefined ? null : `${input}\n`;
}

function printParagraph(text: string): void {
  if (text !== "") print(`\n${text}`);
}

/** Prints the failed test, and runs it again with checks to find the cause. */
async function reportFailure(
  tester: Tester,
  failed: ShownRun,
  { sources }: Program,
  options: TestOptions,
): Promise<void> {
  const name = idOfRun(failed);
  if (options.json === true) {
    const { explanation = failed.explanation } = await explainFailure(tester, failed, inputOf(options));
    if (explanation?.cause != null) printJson({ type: "explanation", id: name, ...explanation });
    return;
  }

  const context = { name, sources, room: options.full ? FULL : SHORT };
  // The checker has named the cause of a wrong answer. A checked run takes seconds, and rarely adds to it.
  const isExplained = failed.verdict === "WA";
  if (isExplained) printParagraph(runText(failed, context));

  const progress = new Progress();
  progress.show("looking for the cause …");
  const diagnosis = await explainFailure(tester, failed, inputOf(options)).finally(() => progress.clear());
  // A failure that is printed already gets another paragraph only if the checked run has found something new.
  const cause = causeText(failed, { ...context, found: diagnosis });
  if (!isExplained) printParagraph(runText(failed, { ...context, found: diagnosis }));
  else if (cause !== causeText(failed, context)) printParagraph(cause);

  // In a communication task the turns belong to several instances of the program, which cannot be played by hand.
  const hadInteractor = failed.turns?.every(({ instance }) => instance === undefined) === true;
  if (hadInteractor)
    printParagraph(hinted("To try other replies, play the interactor yourself: dikast test FILE --jury"));
}

/** The file's folder, if `problems --download` made it for the problem that is being tested. */
function ownFolderOf(file: string, problem: string | undefined): string | undefined {
  const folder = problemFolderOf(file);
  const markedProblem = markerIn(folder)?.problem;
  if (markedProblem === undefined) return undefined;
  const names = [markedProblem, path.basename(folder)].map((name) => name.toLowerCase());
  return names.includes(problem?.toLowerCase() ?? "") ? folder : undefined;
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
