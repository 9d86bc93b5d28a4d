/** `dikast join FORUM`: offers the contests of a forum or a directory. */
import process from "node:process";
import { createInterface } from "node:readline/promises";
import { currentTime } from "../../../system/clock/index.ts";
import { ifError } from "../../../system/errors/index.ts";
import {
  downloadDirectory,
  listAnnouncements,
  listContests,
  type ListedContest,
  stageOfListed,
} from "../../../src/node/directory/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { canAsk } from "../../support/confirm.ts";
import { announcedText, contestAmong, listedText } from "../../support/listed-contest.ts";
import { CommandError, EXIT_USAGE, printable, printJson, printNote } from "../../support/output.ts";
import { shortNameOf } from "../../../src/node/config/index.ts";

/** Older ones can still be named with --contest. */
const PAST_SHOWN_MAX = 5;

/** Returns the invite of the contest that `options.contest` names, or that the user picks. @throws CommandError */
export async function inviteFromForum(
  address: string,
  options: { readonly contest?: string; readonly json?: true },
): Promise<string> {
  const bytes = await downloadDirectory(address);
  const { contests, invalid } = listContests(fastVerifier, bytes, address);
  const isWanted = ({ name }: { readonly name: string }): boolean =>
    shortNameOf(name) === shortNameOf(options.contest ?? "");
  for (const round of listAnnouncements(fastVerifier, bytes, address)) {
    if (contests.length === 0 || (options.contest !== undefined && isWanted(round) && !contests.some(isWanted)))
      throw new CommandError("DIKAST_NO_INVITE", announcedText(round));
    if (options.contest === undefined) printNote(`${announcedText(round)}\n`);
  }
  for (const { entry, reason } of invalid) printNote(`entry ${entry} is left out: ${printable(reason)}\n`);
  if (contests.length === 0) throw new CommandError("DIKAST_NO_INVITE", `${address} lists no valid contests`);
  if (options.contest !== undefined) {
    const all = contests.map(({ contest: id, name, invite }) => ({ id, name, invite }));
    return contestAmong(all, options.contest).invite;
  }
  const {
    running = [],
    upcoming = [],
    past = [],
  } = Object.groupBy(contests, (each) => stageOfListed(each, currentTime()));
  const offered = [...running, ...upcoming.toReversed(), ...past.slice(0, PAST_SHOWN_MAX)];
  if (options.json === true) printJson({ type: "directory", contests, invalid });
  else for (const [index, contest] of offered.entries()) printNote(`${index + 1}. ${listedText(contest)}\n`);
  const chosen = canAsk() && options.json !== true ? await choose(offered) : undefined;
  if (chosen !== undefined) return chosen.invite;
  throw new CommandError("DIKAST_NO_INVITE", "choose one of these contests with --contest NAME", EXIT_USAGE);
}

/** Undefined if the input ends. */
async function choose(offered: readonly ListedContest[]): Promise<ListedContest | undefined> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    for (;;) {
      const answer = await terminal
        .question("Which contest do you want to join? [1] ")
        .catch(ifError(["AbortError", "ERR_USE_AFTER_CLOSE"]));
      if (answer === undefined) return undefined;
      const chosen = offered[Number(answer.trim() || "1") - 1];
      if (chosen !== undefined) return chosen;
      printNote(`Enter a number from 1 to ${offered.length}.\n`);
    }
  } finally {
    terminal.close();
  }
}
