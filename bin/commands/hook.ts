/** `dikast hook …`: submit by committing to Git. */
import process from "node:process";
import type { Command } from "commander";
import type { ApiClient } from "../../src/api/client/index.ts";
import { GitRepository } from "../hook/git.ts";
import { HOOK_NAME, installHook, LOG_FILE, uninstallHook } from "../hook/install.ts";
import { submitCommit, type HookNode } from "../hook/run.ts";
import { checked, withApi } from "../support/api.ts";
import { contestsNamed } from "../../src/node/config/index.ts";
import { rootDirectory } from "../support/options.ts";
import { CommandError, print, printJson } from "../support/output.ts";

interface HookOptions {
  readonly repository: string;
  readonly contest?: string;
  readonly dataDir?: string;
  readonly json?: true;
}

export function registerHook(program: Command): void {
  const hook = program.command("hook").description("submit solutions by committing them to a Git repository");
  withHookOptions(hook.command("install"))
    .summary("install the hook in a repository")
    .description(
      `Install a ${HOOK_NAME} hook that submits the solutions added or changed by each commit, through your running node. It runs in the background, so it never delays a commit or makes it fail. An existing hook is never overwritten.`,
    )
    .option("--contest <id>", "submit only to this contest (its id, or a prefix of it)")
    .addHelpText(
      "after",
      `
The path decides which problem a file solves: the nearest folder, or else the file name, must be a problem's letter or
short name. The file extension decides the language.

  A/solution.cpp            problem A, C++
  hello.py                  problem hello, Python
  week1/lanterns/main.js    problem lanterns, JavaScript

The hook skips files that match no problem, content that was already submitted, and commits with [skip dikast] in the
message. It logs to .git/${LOG_FILE}. If no node is running, the commit is submitted together with the next one.`,
    )
    .action(async (options: HookOptions) => {
      const repository = await GitRepository.open(options.repository);
      // Git runs the hook in another directory, and usually without this shell's environment.
      const args = [
        ...(options.contest === undefined ? [] : ["--contest", options.contest]),
        ...(isUsualDirectory(options) ? [] : ["--data-dir", rootDirectory(options)]),
      ];
      const file = await installHook(repository, args);
      if (options.json === true) printJson({ type: "hook-installed", file });
      else print(`Installed ${file}. Solutions that you commit are now submitted.`);
    });
  withHookOptions(hook.command("uninstall"))
    .description("remove the hook from a repository")
    .action(async (options: HookOptions) => {
      const removed = await uninstallHook(await GitRepository.open(options.repository));
      if (options.json === true) printJson({ type: "hook-uninstalled", removed });
      else print(removed ? "Removed the hook." : "No hook was installed.");
    });
  withHookOptions(hook.command("run", { hidden: true }))
    .description("submit the last commit (the hook runs this)")
    .option("--contest <id>", "submit only to this contest")
    .action(run);
}

function isUsualDirectory({ dataDir }: HookOptions): boolean {
  return dataDir === undefined && process.env["DIKAST_DATA_DIR"] === undefined;
}

function withHookOptions(command: Command): Command {
  return command
    .option("--repository <dir>", "the repository", ".")
    .option("--data-dir <dir>", "the node's data directory (default: ~/.dikast)")
    .option("--json", "print JSON Lines");
}

async function run(options: HookOptions): Promise<void> {
  const repository = await GitRepository.open(options.repository);
  const commit = await repository.head();
  const report = await submitCommit(repository, commit, nodeThrough(options)).catch((error: unknown) => {
    // The hook's log is the only place where the user can see this error.
    process.stdout.write(
      `${new Date().toISOString()} ${commit.slice(0, 10)} postponed: ${error instanceof Error ? error.message : String(error)}\n`,
    );
    throw error;
  });
  if (options.json === true) return printJson({ type: "hook-run", commit, ...report });
  const head = `${new Date().toISOString()} ${commit.slice(0, 10)}`;
  for (const { path, problem, submission } of report.submitted)
    print(`${head} ${path} → problem ${problem}: submitted ${submission}`);
  for (const reason of report.skipped) print(`${head} ${reason}`);
}

/** Connects on demand, so that a commit stays queued if the node is down. */
function nodeThrough(options: HookOptions): HookNode {
  const { contest, ...others } = options;
  // An unknown contest is reported below, with the hook's own message.
  const isKnown = contest !== undefined && contestsNamed(rootDirectory(options), contest).length > 0;
  const request = async <T>(use: (api: ApiClient) => Promise<T>): Promise<T> =>
    await withApi(isKnown ? options : others, use);
  return {
    problems: async () =>
      await request(async (api) => {
        const { contest } = checked(await api.request({ type: "node" }));
        if (options.contest !== undefined && !contest.startsWith(options.contest))
          throw new CommandError("DIKAST_HOOK_OTHER_CONTEST", `the node is in a different contest (${contest})`);
        const { board } = checked(await api.request({ type: "board" }));
        return board?.problems.map(({ id, label }) => ({ id, label }));
      }),
    submit: async ({ problem, language }, filename, source) =>
      await request(async (api) => {
        const command = { type: "submit", problem, language, filename, source: source.toString("base64") } as const;
        const { submission } = checked(await api.request(command));
        return submission;
      }),
  };
}
