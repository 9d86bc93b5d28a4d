/** `dikast sage`, also called `dikast host`: hosts a contest. This file only reads the options. */
import { existsSync } from "node:fs";
import path from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { secondsOrDuration } from "../support/durations.ts";
import { inviteText } from "../support/invites.ts";
import { RESET_OPTIONS, settingsOf, withDaemonOptions } from "../support/options.ts";
import { hostContest } from "./hosting/index.ts";
import { registerCard } from "./sage/card.ts";
import { LEAD_MS, type SageOptions } from "./sage/plan.ts";
import { registerTransfer } from "./sage/transfer.ts";
import { usageError } from "../support/output.ts";
import { asReplacement } from "./sage/replace.ts";

export function registerSage(program: Command): void {
  // In `dikast sage transfer --data-dir D`, the option belongs to the subcommand.
  const sage = program.command("sage").alias("host").enablePositionalOptions();
  withDaemonOptions(sage)
    .description("host a contest as its organizer: register participants and start it")
    .argument(
      "[folder]",
      "a contest folder, a folder of problem packages, a zip of either, or a file written by `contest pack`",
    )
    .option("--join <invite>", "join as an additional organizer node that contest.yaml lists (see `dikast sage card`)")
    .option("--contest <path>", "the same as the argument, or the name of a contest to resume")
    .option("--keys <file>", "the key file of a packed contest (default: its name plus .keys.json)")
    .option("--open-at <n>", "start the contest automatically once this many nodes have registered", wholeNumber)
    .addOption(new Option("--rehearsal", "ignore the contest's class and due date").hideHelp())
    .addOption(
      new Option("--lead <seconds>", "delay between the end of registration and the start")
        .argParser(secondsOrDuration)
        .default(LEAD_MS, "5"),
    )
    .option("--session-length <seconds>", "override the contest's session length", secondsOrDuration)
    .option("--cluster-size <n>", "override the contest's cluster size", wholeNumber)
    .option("--forum <url>", "post the contest to this forum, and keep its entry current", forumAddress)
    .option("--new", "create a new contest, even if this data directory already has one from the same folder")
    .addOption(
      new Option("--replace", "replace the folder's contest with the edited folder, before the start").conflicts([
        "new",
        "join",
      ]),
    )
    .option(...RESET_OPTIONS)
    .option("--verbose", "also print elections and verdicts")
    .option("--stop-with-input", "stop when standard input ends")
    .addHelpText(
      "after",
      `
A sage is an organizer's node. On its first start it checks the contest, encrypts the problems and prints the invite, which
is all that participants need. Later starts resume the contest with the options that it had, and report any changes in
its folder. Without a folder, every contest that is not over is resumed. To resume only one, give its folder or its name.
A new or copied folder creates another contest, which runs beside the first. A moved folder keeps its contest.

A contest with a start time starts automatically. Otherwise it starts when you run \`dikast contest start\`, or when --open-at nodes
have registered. A contest with secret tests needs a trusted judge online, and only a sage can finalize. \`dikast standby\` adds
a machine that takes over if this one fails.

Examples:
  dikast sage spring/ --port 9000
  dikast sage spring.zip --data-dir sage
  dikast sage spring.packed --keys spring.packed.keys.json
  dikast sage packages/ --open-at 9 --json
  dikast sage spring/ --guests    # for contestants who only have a browser
  dikast sage spring/ --replace   # after an edit; everyone stays registered
  dikast sage --join dikast://… --data-dir sage2
`,
    )
    .action(async (folder: string | undefined, options: SageOptions) => {
      if (folder !== undefined && options.contest !== undefined) throw usageError("give either a folder or --contest");
      const settings = await settingsOf(options);

      // The process that runs the contest may have another working directory.
      const { contest = folder, keys, join } = options;
      const resolvedOptions = {
        ...(contest === undefined ? {} : { contest: existsSync(contest) ? path.resolve(contest) : contest }),
        ...(keys === undefined ? {} : { keys: path.resolve(keys) }),
        ...(join === undefined ? {} : { join: (await inviteText(join)) ?? "" }),
      };

      const launch = { options: { ...options, ...resolvedOptions }, settings };
      await hostContest({ name: "sage", ...(options.replace === true ? await asReplacement(launch) : launch) });
    });

  registerCard(sage);
  registerTransfer(sage);
}

function forumAddress(text: string): string {
  if (/^https?:$/.test(URL.parse(text)?.protocol ?? "")) return text;
  throw new InvalidArgumentError("Expected an address such as https://forum.example.org.");
}

export function wholeNumber(text: string): number {
  if (!/^\d{1,9}$/.test(text) || Number(text) === 0) throw new InvalidArgumentError("Expected a positive integer.");
  return Number(text);
}
