/** `dikast test FILE --problem P`: a solution on the samples, or in a talk with a jury that its author plays. */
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
import { talkByHand, talkFromFile } from "./judging/talk.ts";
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
    .summary("run a solution on a problem's samples")
    .description(
      `Compile a solution and judge it on a problem's samples; nothing is submitted.

Where an output is wrong, its beginning is shown beside the expected one; of an interactive problem what both sides said. Exit code 0 if every sample is right, 3 if not.`,
    )
    .argument("<file>", "the source; further files of the program may follow")
    .argument("[more...]", "headers and modules of the program")
    .option(
      "-p, --problem <problem>",
      "its letter or short name, while your node runs; or the folder of a problem package",
    )
    .option(
      "--jury [file]",
      "interactive problems: say what the jury says yourself, by hand or from a file (as the samples: < the jury's lines, > waits for one of the program)",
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
  dikast test guess.py --jury                # you are the jury
  dikast test guess.py --jury talk.txt
`,
    )
    .action(async (file: string, more: string[], options: TestOptions, command: Command) => {
      const files = [file, ...more];
      if (options.jury !== undefined) return await playJury(files, options);
      if (options.problem === undefined)
        throw new CommandError("DIKAST_USAGE", "which problem? Say --problem A, or --problem DIR", 2);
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

/** Written as a path, or its author's: what contestants have of a problem has no secret tests. */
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
      // A folder of this name may be meant.
      const isUnknown = error instanceof ApiError && error.code === "DIKAST_UNKNOWN_PROBLEM";
      if (isUnknown && (await stat(problem).catch(() => undefined)) !== undefined) return undefined;
      throw error;
    });
    status.clear();
    if (tried === undefined) await testFolder(files, options, problem);
    else await tell(tried, options, async () => (await api.call("problem-page", { problem })).page.interactive);
  });
}

async function testFolder(files: readonly string[], options: TestOptions, folder: string): Promise<void> {
  if ((await stat(folder).catch(() => undefined)) === undefined)
    throw new CommandError(
      "DIKAST_NO_PROBLEM",
      `there is no folder "${folder}"; as a contest's problem it can be tested while your node runs (dikast join)`,
    );
  await withSandbox(options.sandbox, async (sandbox, signal) => {
    const program = await readProgramFor(sandbox, files, options.language);
    const found = await readPackage(folder);
    const status = new Progress();
    const tried = await tryInSandbox(sandbox, program, found, { signal, onProgress: (text) => status.show(text) });
    status.clear();
    await tell(tried, options, async () => await Promise.resolve(found.problem.validator.type === "interactive"));
    return tried.verdict === "AC" ? 0 : EXIT_NOT_ACCEPTED;
  });
}

async function tell(tried: Tried, options: TestOptions, isInteractive: () => Promise<boolean>): Promise<void> {
  if (tried.runs.length === 0 && tried.verdict !== "CE" && tried.verdict !== "JE") {
    const way = (await isInteractive()) ? ": it is interactive, so play the jury yourself with --jury" : "";
    throw new CommandError("DIKAST_NO_SAMPLES", `"${options.problem ?? ""}" has no samples to run${way}`);
  }
  if (options.json === true) printTriedJson(tried);
  else printTried(tried);
  if (tried.verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
}

async function playJury(files: readonly string[], { jury, sandbox: kind, language }: TestOptions): Promise<void> {
  await withSandbox(kind, async (sandbox, signal) => {
    const program = await readProgramFor(sandbox, files, language);
    return typeof jury === "string"
      ? await talkFromFile(sandbox, program, jury, signal)
      : await talkByHand(sandbox, program, signal);
  });
}
