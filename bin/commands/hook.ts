/** `dikast hook …`: submit by committing to Git. */
import process from "node:process";
import type { Command } from "commander";
import { contestsNamed } from "../../src/node/config/index.ts";
import { obviousContest } from "../hook/contests.ts";
import { GitRepository } from "../hook/git.ts";
import { HOOK_NAME, installHook, uninstallHook } from "../hook/install.ts";
import { RUNNING_NODES } from "../hook/node.ts";
import { appendToLog, linesOf, LOG_FILE, stamped } from "../hook/report.ts";
import { forgetWaiting, setContest, submitCommit } from "../hook/run.ts";
import { contestNamed, titleOf } from "../support/contests.ts";
import { rootDirectory } from "../support/options.ts";
import { CommandError, EXIT_FAILURE, print, printable, printJson } from "../support/output.ts";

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
      `Install a ${HOOK_NAME} hook that submits the solutions added or changed by each commit, through your running node. It prints what it has done, and never makes a commit fail. An existing hook is never overwritten.`,
    )
    .option("--contest <name>", "submit only to this contest, by name or id")
    .addHelpText(
      "after",
      `
A folder from \`dikast problems --download\` knows its contest and problem. Any other file goes to the contest for which
you installed the hook, and its nearest folder, or else its name, must be a problem's letter or short name.
The file extension decides the language.

  A/solution.cpp            problem A, C++
  hello.py                  problem hello, Python
  week1/lanterns/main.js    problem lanterns, JavaScript

Programs with names such as gen, brute, slow or test are never submitted. If a problem has several others, the one
called solution, sol, main, or after the problem is submitted; if that does not decide, none is. The hook also skips
content that was already submitted, unchanged starter code, merges, rebases, commits from before the start, and those with
[skip dikast] in the message.

While your node is off, commits wait, and it sends them when it starts. The hook logs to .git/${LOG_FILE}.
`,
    )
    .action(install);
  withHookOptions(hook.command("uninstall"))
    .description("remove the hook from a repository")
    .action(async (options: HookOptions) => {
      const repository = await GitRepository.open(options.repository);
      const removed = await uninstallHook(repository);
      const { skipped } = await forgetWaiting(repository);
      if (options.json === true) printJson({ type: "hook-uninstalled", removed });
      else print([removed ? "Removed the hook." : "No hook was installed.", ...skipped.map(printable)].join("\n"));
    });
  withHookOptions(hook.command("run", { hidden: true }))
    .description("submit the last commit (the hook runs this)")
    .option("--contest <id>", "submit only to this contest")
    .option("--at-commit", "print for the person who commits, and write the log")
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

async function install(options: HookOptions): Promise<void> {
  const repository = await GitRepository.open(options.repository);
  const root = rootDirectory(options);
  const named = options.contest;
  // A script may install the hook by the contest's id before it joins.
  const isAhead = named !== undefined && /^[0-9a-f]{4,64}$/.test(named) && contestsNamed(root, named).length === 0;
  const known = named === undefined ? obviousContest(root) : isAhead ? undefined : contestNamed(root, named);
  // Git runs the hook in another directory, and usually without this shell's environment.
  const file = await installHook(repository, [
    ...(named === undefined ? [] : ["--contest", known?.contest ?? named]),
    ...(isUsualDirectory(options) ? [] : ["--data-dir", root]),
  ]);
  await setContest(repository, known?.contest ?? null);
  if (options.json === true) return printJson({ type: "hook-installed", file, contest: known?.contest ?? null });
  print(`Installed ${file}.`);
  if (named === undefined) print("Solutions in folders from `dikast problems --download` go to their own contest.");
  if (known !== undefined) print(`${named === undefined ? "Other solutions" : "Solutions"} go to ${titleOf(known)}.`);
  else if (isAhead) print("Solutions are submitted once you have joined that contest.");
  else print("For other solutions, choose a contest that you have joined: dikast hook install --contest NAME");
}

async function run(options: HookOptions & { readonly atCommit?: true }): Promise<void> {
  const repository = await GitRepository.open(options.repository);
  const commit = await repository.head();
  const root = rootDirectory(options);
  if (options.contest !== undefined && contestsNamed(root, options.contest).length === 0)
    throw new CommandError(
      "DIKAST_HOOK_OTHER_CONTEST",
      "nothing was submitted, because the hook's contest is not on this machine; join it, or run `dikast hook install` again",
    );
  const only = options.contest === undefined ? undefined : contestNamed(root, options.contest).contest;
  const report = await submitCommit(repository, commit, { root, only }, RUNNING_NODES);
  const lines = linesOf(report);
  if (options.atCommit === true) await appendToLog(repository, lines, commit);
  // The hook of 0.4.0 and earlier sends this output to the log.
  const shown = options.atCommit === true ? lines.map((line) => `dikast: ${line}`) : stamped(lines, commit);
  if (options.json === true) printJson({ type: "hook-run", commit, ...report });
  else for (const line of shown) print(line);
  const [waiting] = report.waiting;
  if (waiting === undefined) return;
  if (options.json === true) printJson({ type: "error", code: waiting.code, message: waiting.reason });
  process.exitCode = EXIT_FAILURE;
}
