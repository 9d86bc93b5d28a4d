/** `dikast notice`: posts an announcement. */
import type { Command } from "commander";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { sendAdminCommand, textFrom } from "../support/admin-commands.ts";

export function registerNotice(program: Command): void {
  withSharedOptions(program.command("notice"))
    .description("post an announcement (organizers)")
    .argument("<text...>", "the announcement; - reads standard input")
    .option("-p, --problem <problem>", "the problem it is about, by letter or short name")
    .addHelpText("after", '\nExample:\n  dikast notice --problem C "The third sample was wrong; it is 7."\n')
    .action(async (words: readonly string[], options: SharedOptions & { readonly problem?: string }) => {
      const text = await textFrom(words);
      await sendAdminCommand(
        options,
        { type: "notice", problem: options.problem ?? null, text },
        "announcement posted",
      );
    });
}
