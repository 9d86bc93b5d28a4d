/**
 * An organizer can join their own contest on the same machine. A sage's key cannot compete, so that contestant has a
 * data directory of its own, and a contestant's commands find it.
 */
import path from "node:path";
import type { Command } from "commander";
import {
  contestsIn,
  contestsNamed,
  likelyContests,
  OWN_CONTESTANT_FOLDER,
  scheduleIn,
} from "../../src/node/config/index.ts";
import { commandScope, wordsOf } from "./command-scope.ts";
import { rootDirectory, type SharedOptions } from "./options.ts";

const OF_CONTESTANT: ReadonlySet<string> = new Set([
  "submit",
  "submissions",
  "tui",
  "begin",
  "login",
  "logout",
  "clarify ask",
  "registration withdraw",
]);

/** Undefined unless this data directory hosts the contest. */
export function ownContestantIn(root: string, contest: string): string | undefined {
  const hosted = contestsIn(root).find((known) => known.contest === contest && known.role === "sage");
  // A sage that has handed its contest over may come back as an ordinary node.
  if (hosted === undefined || scheduleIn(hosted.directory)?.organizes === false) return undefined;
  return path.join(hosted.directory, OWN_CONTESTANT_FOLDER);
}

export function actAsOwnContestant(_program: Command, command: Command): void {
  if (!OF_CONTESTANT.has(wordsOf(command).join(" "))) return;
  const options = command.opts<SharedOptions>();
  const root = rootDirectory(options);
  const [meant, other] =
    options.contest === undefined
      ? likelyContests(root, commandScope.getStore()?.purpose)
      : contestsNamed(root, options.contest);
  if (meant === undefined || other !== undefined) return;
  const directory = path.join(meant.directory, OWN_CONTESTANT_FOLDER);
  if (!contestsIn(directory).some(({ isRunning }) => isRunning)) return;
  command.setOptionValue("dataDir", directory);
  if (options.contest !== undefined) command.setOptionValue("contest", meant.contest);
}
