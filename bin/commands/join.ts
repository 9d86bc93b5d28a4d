/**
 * `dikast join`: takes part in a contest. It turns the argument into an invite, and then runs this machine's node until
 * it is stopped.
 *
 * A *link* is a web address from which the invite is fetched, and a *forum* is a page that lists contests.
 */
import process from "node:process";
import { createInterface } from "node:readline";
import { type Command, Option } from "commander";
import { handledElsewhere } from "../../system/errors/index.ts";
import { contestsIn, type Membership, parseLink } from "../../src/node/config/index.ts";
import { inviteText, isLink, openInvite, resolveLink } from "../support/invites.ts";
import { RESET_OPTIONS, rootDirectory, settingsOf, withDaemonOptions } from "../support/options.ts";
import { CommandError, EXIT_USAGE, printNote, usageError } from "../support/output.ts";
import { hostContest } from "./hosting/index.ts";
import type { JoinOptions } from "./join/plan.ts";
import { standbyProofIn } from "../../protocol/model/recovery-key.ts";
import { ownContestantIn } from "../support/own-contestant.ts";

export function registerJoin(program: Command): void {
  withDaemonOptions(program.command("join"))
    .description("join a contest with an invite, and run until stopped")
    .argument(
      "[invite]",
      "the contest's link or invite (dikast://…), a file that contains it, a forum's address, or - for standard input (default: resume your contests)",
    )
    .option("--role <role>", "participant, juror (only judges) or observer (only watches)", "participant")
    .option(
      "--contest <name>",
      "without an invite: the contest to resume, or the forum's contest to join, by name or id",
    )
    .option("--unofficial", "enter out of competition: you are on the scoreboard, but have no rank")
    .option("--division <name>", "your division, if the contest lets you choose one")
    .addOption(
      new Option(
        "--from <addresses>",
        "fetch the invite from the organizer's nodes (HOST:PORT,…), and wait until one answers",
      ).conflicts(["role", "contest"]),
    )
    .option(
      "--secret-file <file>",
      "with --from: a copy of the organizer's --judge-secret-file or --standby-secret-file",
    )
    .option(...RESET_OPTIONS)
    .option("--verbose", "also print network events and other people's submissions")
    .option("--stop-with-input", "stop when standard input ends")
    .addHelpText(
      "after",
      `
Your node registers with the organizer and then helps to run the contest, which includes judging other people's
submissions in a sandbox. Leave it running, and submit from the page or with \`dikast submit\` in another terminal. If the
node is stopped or loses its connection, it resumes where it left off and delivers any queued submissions.

Examples:
  dikast join "https://contest.example.org/c/5f0c…/#token=…" --name Ada
  dikast join dikast://join/5f0c…/check/a81f03 --name "Team Kattis"
  dikast join https://forum.example.org --name Ada
  dikast join --data-dir ~/contest
  dikast join "$INVITE" --role juror --slots 4
  dikast join "$INVITE" --role observer --guests    # host contestants who only have a browser
  dikast join --from contest.example.org:9000 --secret-file judge.secret
`,
    )
    .action(async (text: string | undefined, options: JoinOptions & { readonly role: string }) => {
      const settings = await settingsOf(options);
      // A trusted judge or a standby can fetch its invite from a sage, with a secret that the organizer has shared.
      if (options.from !== undefined || options.secretFile !== undefined) {
        if (text !== undefined) throw usageError("give either an invite, or --from and --secret-file");
        const { enroll } = await import("./join/enroll.ts");
        return await hostContest(await enroll(options, settings));
      }

      const role = roleOf(options.role);

      // A forum's address, a link and standard input each lead to an invite.
      if (text !== undefined && isForumAddress(text))
        text = await (await import("./join/forum.ts")).inviteFromForum(text, options);
      if (text !== undefined && isLink(text)) ({ text, options } = await inviteOrStored(text, options));
      const inviteFromInput = text === "-" ? firstLine().then(resolveLink) : undefined;
      // It is awaited later. Until then, a failure must not count as an unhandled rejection.
      inviteFromInput?.catch(handledElsewhere);

      // In a data directory that hosts nothing, the node can start while its invite is still to come. An organizer must
      // read the invite first, because it decides which data directory is used.
      const isHost = contestsIn(rootDirectory(options)).some((contest) => contest.role === "sage");
      const invite = inviteFromInput ?? (await inviteText(text));
      const dataDir = isHost ? ownDirectoryFor(await invite, options) : undefined;
      if (dataDir !== undefined)
        printNote(
          "you host this contest, so you join as a separate contestant, for whom `dikast submit` and `dikast tui` now act\n",
        );

      await hostContest({
        name: "join",
        invite,
        options: { ...options, role },
        settings: dataDir === undefined ? settings : await settingsOf({ ...options, dataDir }),
      });
    });
}

/** Any web address that is not a contest's link, and has no invite in it, is taken for a forum's. */
function isForumAddress(text: string): boolean {
  return /^https?:\/\//i.test(text) && !/dikast:\/\//i.test(text) && !isLink(text);
}

/**
 * Fetches the link's invite, or else chooses the stored contest that the link names. A node that is restarted with its
 * link must be able to resume while the link's host is off.
 */
async function inviteOrStored<Options extends JoinOptions>(
  link: string,
  options: Options,
): Promise<{ readonly text: string | undefined; readonly options: Options }> {
  try {
    return { text: await resolveLink(link), options };
  } catch (error) {
    const idPrefix = parseLink(link)?.contest ?? undefined;
    const stored = contestsIn(rootDirectory(options)).find(
      ({ contest, role }) => idPrefix !== undefined && String(contest).startsWith(idPrefix) && role !== "sage",
    );
    if (stored === undefined || !(error instanceof CommandError)) throw error;
    printNote(`${error.message}\nresuming the stored contest\n`);
    return { text: undefined, options: { ...options, contest: stored.contest } };
  }
}

/** An organizer who joins their own contest needs a second data directory, except with a standby's invite. */
function ownDirectoryFor(text: string | undefined, options: JoinOptions): string | undefined {
  if (text === undefined) return undefined;
  const { contest, token } = openInvite(text);
  return standbyProofIn(token) === undefined ? ownContestantIn(rootDirectory(options), contest) : undefined;
}

function roleOf(text: string): Membership["role"] {
  if (text === "participant" || text === "juror" || text === "observer") return text;
  throw usageError(`--role must be participant, juror or observer, not "${text}"`);
}

async function firstLine(): Promise<string> {
  const lines = createInterface({ input: process.stdin });
  for await (const line of lines) {
    lines.close();
    // Closing pauses the stream, and then its end would go unnoticed.
    process.stdin.resume();
    return line;
  }
  throw new CommandError("DIKAST_NO_INVITE", "standard input ended without an invite", EXIT_USAGE);
}
