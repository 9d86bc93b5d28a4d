/** Installs and removes the Git hook. */
import { chmod, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { CommandError } from "../support/output.ts";
import type { GitRepository } from "./git.ts";
import { setContest } from "./run.ts";
import { STATE_FILE } from "./state.ts";
import { replaceFile } from "../../system/files/index.ts";

export const HOOK_NAME = "post-commit";
/** Identifies a hook that dikast installed. Released versions wrote this text, so it must not change. */
const MARK = '# Made by "dikast hook install"';

/** Arguments of `dikast hook run`, besides the repository. */
export type RunArguments = readonly string[];

/** The hook's path. @throws CommandError if there is another hook. */
export async function installHook(repository: GitRepository, args: RunArguments): Promise<string> {
  const directory = await repository.hooksDirectory();
  const file = path.join(directory, HOOK_NAME);
  // A shared hook would submit an `a.py` from any project. Only `hook install` leads to the state file.
  const guard = `[ -e "$(git rev-parse --git-dir)/${STATE_FILE.name}" ] && `;
  const isShared = await repository.sharesHooks();
  // The line must also work if the user has to add it to another tool's hook.
  if (isShared) await setContest(repository, null);
  const line = (isShared ? guard : "") + commandLine(args);
  if ((await ownerOf(file)) === "foreign") {
    throw new CommandError(
      "DIKAST_HOOK_FOREIGN",
      `a ${HOOK_NAME} hook already exists (${file}) and was not changed; to use both, add this line to it:\n  ${line}`,
    );
  }
  await mkdir(directory, { recursive: true });
  await writeFile(`${file}.dikast-new`, script(line), { mode: 0o755 });
  await chmod(`${file}.dikast-new`, 0o755);
  await replaceFile(`${file}.dikast-new`, file);
  return file;
}

/** Returns whether dikast's hook was installed. @throws CommandError if the hook belongs to another tool. */
export async function uninstallHook(repository: GitRepository): Promise<boolean> {
  const file = path.join(await repository.hooksDirectory(), HOOK_NAME);
  const owner = await ownerOf(file);
  if (owner === "foreign")
    throw new CommandError(
      "DIKAST_HOOK_FOREIGN",
      `the ${HOOK_NAME} hook (${file}) was not installed by dikast, so it was not removed`,
    );
  await rm(file, { force: true });
  return owner === "ours";
}

async function ownerOf(file: string): Promise<"nobody" | "ours" | "foreign"> {
  const text = await readFile(file, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });
  if (text === undefined) return "nobody";
  return text.includes(MARK) ? "ours" : "foreign";
}

/** Git ignores the exit code of this hook, so it cannot make a commit fail. */
function commandLine(args: RunArguments): string {
  const words = [process.execPath, process.argv[1] ?? "dikast", "hook", "run", "--at-commit", ...args]
    .map(quoted)
    .join(" ");
  return `${words} </dev/null`;
}

function script(line: string): string {
  return `#!/bin/sh
${MARK}: submits committed solutions. Remove it with "dikast hook uninstall".
${line}
exit 0
`;
}

function quoted(word: string): string {
  return `'${word.replaceAll("'", `'\\''`)}'`;
}
