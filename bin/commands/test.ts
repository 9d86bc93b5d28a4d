/** `dikast test FILE --problem P`: runs a solution on the samples, or against an interactor played by the user. */
import { stat } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import type { Command } from "commander";
import { type ApiClient, ApiError } from "../../src/api/client/index.ts";
import type { Language } from "../../src/model/language.ts";
import { readPackage } from "../../src/packages/index.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, EXIT_NOT_ACCEPTED, Progress } from "../support/output.ts";
import {
  languageOption,
  readProgramFor,
  readProgramOf,
  type SandboxKind,
  sandboxOption,
  withInterrupt,
  withSandbox,
} from "./judging/sandbox-choice.ts";
import { interactByHand, interactFromFile } from "./judging/talk.ts";
import { printTried, printTriedJson } from "./judging/tried.ts";
import { runningNode, type Tried, tryInNode, tryInSandbox } from "./judging/trial.ts";

interface TestOptions extends SharedOptions {
  readonly problem?: string;
  readonly jury?: string | true;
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
    .addOption(languageOption())
    .addOption(sandboxOption())
    .addHelpText(
      "after",
      `
While your node runs, its sandbox does the work: it is warm, and the contest's own judge.

Examples:
  dikast test sum.cpp --problem A
  dikast test sum.cpp --problem packages/sum
  dikast test guess.py --jury                # you play the interactor
  dikast test guess.py --jury talk.txt
`,
    )
    .action(async (file: string, more: string[], options: TestOptions, command: Command) => {
      const files = [file, ...more];
      if (options.jury !== undefined) return await playInteractor(files, options);
      if (options.problem === undefined)
        throw new CommandError("DIKAST_USAGE", "name the problem with --problem A or --problem DIR", 2);
      const isOwnSandbox = command.getOptionValueSource("sandbox") !== "default";
      const api = isOwnSandbox || (await isFolderOnly(options.problem)) ? undefined : await runningNode(options);
      if (api === undefined) return await testFolder(files, options, options.problem);
      try {
        await testInNode(api, files, options, options.problem);
      } finally {
        api.close();
      }
    });
}

/** True for a path, or for an author's package. A contestant's copy of a problem has no secret tests. */
async function isFolderOnly(problem: string): Promise<boolean> {
  if (/[\\/]|^\.+$/.test(problem)) return true;
  return (await stat(path.join(problem, "data", "secret")).catch(() => undefined))?.isDirectory() === true;
}

async function testInNode(
  api: ApiClient,
  files: readonly string[],
  options: TestOptions,
  problem: string,
): Promise<void> {
  const program = await readProgramOf(files, options.language);
  const status = new Progress();
  await withInterrupt(async (signal) => {
    const hooks = { signal, onProgress: (text: string) => status.show(text) };
    const tried = await tryInNode(api, program, { problem, input: null }, hooks).catch(async (error: unknown) => {
      // The user may mean a folder with this name.
      const isUnknown = error instanceof ApiError && error.code === "DIKAST_UNKNOWN_PROBLEM";
      if (isUnknown && (await stat(problem).catch(() => undefined)) !== undefined) return undefined;
      throw error;
    });
    status.clear();
    if (tried === undefined) await testFolder(files, options, problem);
    else await report(tried, options, async () => (await api.call("problem-page", { problem })).page.interactive);
  });
}

async function testFolder(files: readonly string[], options: TestOptions, folder: string): Promise<void> {
  if ((await stat(folder).catch(() => undefined)) === undefined)
    throw new CommandError(
      "DIKAST_NO_PROBLEM",
      `the folder "${folder}" does not exist; to test a contest problem, start your node first (dikast join)`,
    );
  await withSandbox(options.sandbox, async (sandbox, signal) => {
    const program = await readProgramFor(sandbox, files, options.language);
    const found = await readPackage(folder);
    const status = new Progress();
    const tried = await tryInSandbox(sandbox, program, found, { signal, onProgress: (text) => status.show(text) });
    status.clear();
    await report(tried, options, async () => await Promise.resolve(found.problem.validator.type === "interactive"));
    return tried.verdict === "AC" ? 0 : EXIT_NOT_ACCEPTED;
  });
}

async function report(tried: Tried, options: TestOptions, isInteractive: () => Promise<boolean>): Promise<void> {
  if (tried.runs.length === 0 && tried.verdict !== "CE" && tried.verdict !== "JE") {
    const way = (await isInteractive()) ? "; it is interactive, so play the interactor yourself with --jury" : "";
    throw new CommandError("DIKAST_NO_SAMPLES", `"${options.problem ?? ""}" has no samples to run${way}`);
  }
  if (options.json === true) printTriedJson(tried);
  else printTried(tried);
  if (tried.verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
}

async function playInteractor(files: readonly string[], { jury, sandbox: kind, language }: TestOptions): Promise<void> {
  await withSandbox(kind, async (sandbox, signal) => {
    const program = await readProgramFor(sandbox, files, language);
    return typeof jury === "string"
      ? await interactFromFile(sandbox, program, jury, signal)
      : await interactByHand(sandbox, program, signal);
  });
}
