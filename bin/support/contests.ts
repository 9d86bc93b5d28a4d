/** Finds a contest in a data directory by what the user typed. */
import {
  contestsIn,
  contestsNamed,
  isFinished,
  isOpenForGuests,
  type KnownContest,
} from "../../src/node/config/index.ts";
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

/**
 * The contest that a command means if none is named: the only one, or the only one that is running. A finished contest
 * that is open in the page does not compete with one that is not over. @throws CommandError if several could be meant
 */
export function onlyContest(root: string): KnownContest | undefined {
  const all = contestsIn(root);
  const running = all.filter(({ isRunning, directory }) => isRunning && !isOpenForGuests(directory));
  const unfinished = running.filter(({ directory }) => !isFinished(directory));
  const candidates = [unfinished, running, all].find((each) => each.length > 0) ?? [];
  if (candidates.length <= 1) return candidates[0];
  const what = running.length > 0 ? "several contests are running" : "this data directory has several contests";
  const listed = candidates.map(described).join("");
  throw new CommandError("DIKAST_WHICH_CONTEST", `${what}; choose one with --contest:${listed}`, EXIT_USAGE);
}

function described({ name, contest, usedAt }: KnownContest): string {
  const used = usedAt == null ? "" : `, last used ${new Date(usedAt).toLocaleDateString()}`;
  return `\n  ${printable(name ?? "unnamed")} (${(contest as string).slice(0, 8)}${used})`;
}
