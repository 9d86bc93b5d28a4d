/** The hook's outcome as lines, for the terminal and for the log in the .git folder. */
import { appendFile } from "node:fs/promises";
import path from "node:path";
import { currentTime } from "../../system/clock/index.ts";
import { printable } from "../support/output.ts";
import type { GitRepository } from "./git.ts";
import type { HookReport } from "./run.ts";

export const LOG_FILE = "dikast-hook.log";

export function linesOf({ submitted, skipped, waiting }: HookReport): readonly string[] {
  return [
    ...submitted.map((each) => {
      const line = `${each.path} → problem ${each.problemTitle}: submitted ${each.submission} to ${each.title}`;
      return each.isWaiting ? `${line}; it is not delivered yet, so keep dikast running` : line;
    }),
    ...skipped,
    ...waiting.flatMap(({ paths, title, reason }) => [
      `${paths.join(", ")} postponed: ${reason}`,
      `your node will send it to ${title} as soon as it can, and that time counts`,
    ]),
  ].map(printable);
}

export function stamped(lines: readonly string[], commit: string): readonly string[] {
  return lines.map((line) => `${new Date(currentTime()).toISOString()} ${commit.slice(0, 10)} ${line}`);
}

export async function appendToLog(repository: GitRepository, lines: readonly string[], commit: string): Promise<void> {
  if (lines.length > 0)
    await appendFile(path.join(await repository.gitDirectory(), LOG_FILE), `${stamped(lines, commit).join("\n")}\n`);
}
