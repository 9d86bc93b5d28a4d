/** `dikast test FILE --problem P`: runs a solution on the samples, or against an interactor played by the user. */
import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import type { Command } from "commander";
import { expandPatterns } from "../../src/platform/index.ts";
import { runOnEverySave } from "./judging/watch.ts";
import { type ApiClient, ApiError } from "../../src/api/client/index.ts";
import type { Language } from "../../src/model/language.ts";
import { readPackage } from "../../src/packages/index.ts";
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
import { printTestRun, printTestRunJson } from "./judging/tried.ts";
import {
  runningNode,
  type TestRunResult,
  tryInNode,
  tryInSandbox,
  type Program,
  type TestRunHooks,
} from "./judging/test-run.ts";

interface TestOptions extends SharedOptions {
  readonly problem?: string;
  readonly jury?: string | true;
  readonly watch?: true;
  readonly language?: Language;
  readonly sandbox: SandboxKind;
}

export function registerTest(program: Command): void {
  withSharedOptions(program.command("test"))
    .description(
      `Compile a solution and judge it on a problem's samples, without submitting it.

For a wrong answer, the start of your output is shown with the expected output. For an interactive problem, both sides of the interaction are shown. The exit code is 0 if all samples pass, and 3 if not.`,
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
  dikast test guess.py --jury                # you play the interactor
  dikast test guess.py --jury talk.txt
`,
    )
    .action(async (file: string, more: string[], options: TestOptions, command: Command) => {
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
  const hooks = { signal, onProgress: (text: string) => status.show(text) };
  const api = options.mayUseNode && !(await isFolderOnly(options.problem)) ? await runningNode(options) : undefined;
  try {
    const tested =
      (api && (await testInNode(api, program, options.problem, hooks))) ?? (await testFolder(program, options, hooks));
    status.clear();
    await report(tested.tried, options, tested.isInteractive);
  } finally {
    status.clear();
    api?.close();
  }
}

/** True for a path, or for an author's package. A contestant's copy of a problem has no secret tests. */
async function isFolderOnly(problem: string): Promise<boolean> {
  if (/[\\/]|^\.+$/.test(problem)) return true;
  return (await stat(path.join(problem, "data", "secret")).catch(() => undefined))?.isDirectory() === true;
}

interface Tested {
  readonly tried: TestRunResult;
  readonly isInteractive: () => Promise<boolean>;
}

/** Undefined if the contest has no such problem, but a folder with this name exists. */
async function testInNode(
  api: ApiClient,
  program: Program,
  problem: string,
  hooks: TestRunHooks,
): Promise<Tested | undefined> {
  try {
    const tried = await tryInNode(api, program, { problem, input: null }, hooks);
    return { tried, isInteractive: async () => (await api.call("problem-page", { problem })).page.interactive };
  } catch (error) {
    if (error instanceof ApiError && error.code === "DIKAST_UNKNOWN_PROBLEM" && existsSync(problem)) return undefined;
    throw error;
  }
}

async function testFolder(program: Program, options: SampleOptions, hooks: TestRunHooks): Promise<Tested> {
  const { problem: folder, sandbox: kind } = options;
  if (!existsSync(folder))
    throw new CommandError(
      "DIKAST_NO_PROBLEM",
      `the folder "${folder}" does not exist; to test a contest problem, start your node first (dikast join)`,
    );
  // The background evaluator has its own working directory.
  const found = await readPackage(path.resolve(folder));
  const tried = await withWarmSandbox(kind, program.language, (sandbox) =>
    tryInSandbox(sandbox, program, found, hooks),
  );
  return { tried, isInteractive: () => Promise.resolve(found.problem.validator.type === "interactive") };
}

async function report(
  tried: TestRunResult,
  options: TestOptions,
  isInteractive: () => Promise<boolean>,
): Promise<void> {
  if (tried.runs.length === 0 && tried.verdict !== "CE" && tried.verdict !== "JE") {
    const way = (await isInteractive()) ? "; it is interactive, so play the interactor yourself with --jury" : "";
    throw new CommandError("DIKAST_NO_SAMPLES", `"${options.problem ?? ""}" has no samples to run${way}`);
  }
  if (options.json === true) printTestRunJson(tried);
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
