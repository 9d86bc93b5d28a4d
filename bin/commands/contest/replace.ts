/** `dikast contest replace`: corrects or swaps a problem, before or during the contest. */
import path from "node:path";
import type { Command } from "commander";
import { dataDirectory, rootDirectory, type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { ask } from "../../support/api.ts";
import { sendAdminCommand } from "../../support/admin-commands.ts";
import { CommandError, EXIT_USAGE, printable } from "../../support/output.ts";
import { warnUnknown } from "../../support/unknown.ts";

export function registerReplace(contest: Command): void {
  withSharedOptions(contest.command("replace"))
    .description("correct a problem's statement, tests, limits and validators, or swap it for another")
    .argument("<problem>", "its short name or its letter")
    .argument("<dir>", "the contest's folder with the new package in it, or that package's folder")
    .option("--reason <text>", "the reason, for the audit log", "")
    .addHelpText(
      "after",
      `
Every node downloads the new package, and judges later submissions with it. Existing verdicts stay until you rejudge.

Example:
  dikast contest replace C spring/ --reason "answer 7 was wrong" && dikast rejudge --problem C
`,
    )
    .action(async (named: string, directory: string, given: SharedOptions & { readonly reason: string }) => {
      // Loads the network's libraries, which the other commands do not need.
      const [{ BundleFiles }, { contestsFrom, OrganizerError, replacementOf }] = await Promise.all([
        import("../../../src/node/bundles/index.ts"),
        import("../../../src/node/organizer/index.ts"),
      ]);
      // The folder that a contest was created from says which one is meant.
      const [owner, other] = given.contest === undefined ? await contestsFrom(rootDirectory(given), directory) : [];
      const options = owner === undefined || other !== undefined ? given : { ...given, contest: owner.contest };
      const isBeforeStart =
        (
          await ask(options, { type: "status" }).catch(
            warnUnknown("whether the contest has started", "DIKAST_NOT_RUNNING"),
          )
        )?.status.phase === "waiting";
      const files = new BundleFiles(path.join(dataDirectory(options), "bundles"));
      const {
        wish: command,
        label,
        newTitle,
        remember,
      } = await replacementOf(
        directory,
        named,
        options.reason,
        files,
        dataDirectory(options),
        isBeforeStart,
        async (folder, isWasm) => await (await import("./pack.ts")).withTimeLimits(folder, isWasm ? "wasm" : "docker"),
      ).catch((error: unknown) => {
        if (!(error instanceof OrganizerError)) throw error;
        throw new CommandError(error.code, error.message, MISTAKES.has(error.code) ? EXIT_USAGE : undefined);
      });
      const problem = newTitle === undefined ? label : `${label} (now "${printable(newTitle)}")`;
      const done = isBeforeStart
        ? `${problem} is replaced; contestants download it now, and can open it at the start`
        : `${problem} is judged with the new tests from now on; to rejudge earlier submissions, run dikast rejudge --problem ${label}`;
      await sendAdminCommand(options, command, done);
      await remember();
    });
}

/** Error codes that mean a mistake in the command. */
const MISTAKES: ReadonlySet<string> = new Set(["DIKAST_NO_CONTEST", "DIKAST_NOT_FOUND"]);
