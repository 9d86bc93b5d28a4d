/** Finds a contest in a data directory by what the user typed. */
import {
  contestsIn,
  contestsNamed,
  hasLeft,
  isFinished,
  type KnownContest,
  likelyContests,
  rootOf,
} from "../../src/node/config/index.ts";
import { commandLine } from "../../system/platform/index.ts";
import { CommandError, EXIT_USAGE, printable } from "./output.ts";

/** Matches the name or a prefix of the id. @throws CommandError that lists the available contests. */
export function contestNamed(root: string, text: string): KnownContest {
  const found = contestsNamed(root, text);
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  const listed = (found.length === 0 ? contestsIn(root) : found).map(described).join("");
  const what = found.length === 0 ? `there is no contest "${text}" in ${root}` : `"${text}" matches several contests`;
  throw new CommandError("DIKAST_NO_CONTEST", `${what}${listed === "" ? "" : `; available:${listed}`}`, EXIT_USAGE);
}

/** The contest that a command means if none is named. @throws CommandError if several could be meant */
export function onlyContest(root: string): KnownContest | undefined {
  const candidates = likelyContests(root);
  if (candidates.length <= 1) return candidates[0];
  const what = candidates.every(({ isRunning }) => isRunning)
    ? "several contests are running"
    : "this data directory has several contests";
  const listed = candidates.map(described).join("");
  throw new CommandError("DIKAST_WHICH_CONTEST", `${what}; choose one with --contest:${listed}`, EXIT_USAGE);
}

/** The contest that a plain restart shows in its terminal. @throws CommandError if the user has left them all */
export function contestToResume(candidates: readonly KnownContest[]): KnownContest | undefined {
  const joined = candidates.filter(({ directory }) => !hasLeft(directory));
  const [last] = candidates;
  if (last !== undefined && joined.length === 0)
    throw new CommandError("DIKAST_NO_CONTEST", notRunningText(last), EXIT_USAGE);
  const unfinished = joined.filter(({ directory }) => !isFinished(directory));
  return unfinished.find(({ isRunning }) => !isRunning) ?? unfinished[0] ?? joined[0];
}

export function notRunningText(known: KnownContest): string {
  return hasLeft(known.directory)
    ? `you have left ${titleOf(known)}; to come back, run: ${resumeCommand(known)}`
    : `${titleOf(known)} is not running on this machine; resume it with: ${resumeCommand(known)}`;
}

export function titleOf({ name, contest }: KnownContest): string {
  return name == null ? `contest ${(contest as string).slice(0, 8)}` : `"${printable(name)}"`;
}

function resumeCommand({ role, name, contest, directory }: KnownContest): string {
  const isPlain = name != null && /^\w[\w ]*$/.test(name) && contestsNamed(rootOf(directory), name).length === 1;
  return commandLine([
    "dikast",
    role === "sage" ? "sage" : "join",
    "--contest",
    isPlain ? name : (contest as string).slice(0, 8),
  ]);
}

function described({ name, contest, usedAt }: KnownContest): string {
  const used = usedAt == null ? "" : `, last used ${new Date(usedAt).toLocaleDateString()}`;
  return `\n  ${printable(name ?? "unnamed")} (${(contest as string).slice(0, 8)}${used})`;
}
