/** `dikast contest replace`: replaces a problem's tests, before or during the contest. */
import path from "node:path";
import type { Command } from "commander";
import { dataDirectory, type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { ask } from "../../support/api.ts";
import { sendAdminCommand } from "../../support/admin-commands.ts";
import { CommandError, EXIT_USAGE } from "../../support/output.ts";

export function registerReplace(contest: Command): void {
  withSharedOptions(contest.command("replace"))
    .description("replace a problem's statement, tests, limits and validators; then run `dikast rejudge --problem …`")
    .argument("<problem>", "its short name or its letter")
    .argument("<dir>", "the contest's folder, containing the fixed package")
    .option("--reason <text>", "the reason, for the audit log", "")
    .addHelpText(
      "after",
      `
Every node downloads the new package, and judges later submissions with it. Existing verdicts stay until you rejudge.

Example:
  dikast contest replace C spring/ --reason "answer 7 was wrong" && dikast rejudge --problem C
`,
    )
    .action(async (named: string, directory: string, options: SharedOptions & { readonly reason: string }) => {
      // Loads the network's libraries, which the other commands do not need.
      const [{ BundleFiles }, { OrganizerError, replacementOf }] = await Promise.all([
        import("../../../src/node/bundles/index.ts"),
        import("../../../src/node/organizer/index.ts"),
      ]);
      const isBeforeStart = (await ask(options, { type: "status" }).catch(() => undefined))?.status.phase === "waiting";
      const files = new BundleFiles(path.join(dataDirectory(options), "bundles"));
      const { wish: command, label } = await replacementOf(
        directory,
        named,
        options.reason,
        files,
        dataDirectory(options),
        isBeforeStart,
      ).catch((error: unknown) => {
        if (!(error instanceof OrganizerError)) throw error;
        throw new CommandError(error.code, error.message, MISTAKES.has(error.code) ? EXIT_USAGE : undefined);
      });
      const done = isBeforeStart
        ? `${label} is replaced; contestants download it now, and can open it at the start`
        : `${label} is judged with the new tests from now on; to rejudge earlier submissions, run dikast rejudge --problem ${label}`;
      await sendAdminCommand(options, command, done);
    });
}

/** Error codes that mean a mistake in the command. */
const MISTAKES: ReadonlySet<string> = new Set(["DIKAST_NO_CONTEST", "DIKAST_NOT_FOUND"]);
