/** `dikast notice`: posts an announcement, for everyone or for some teams. */
import type { Command } from "commander";
import { withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { sendAdminCommand, textFrom } from "../support/admin-commands.ts";
import { counted, print, printable, printJson } from "../support/output.ts";

interface NoticeOptions extends SharedOptions {
  readonly problem?: string;
  readonly team?: readonly string[];
  readonly division?: string;
  readonly category?: string;
  readonly room?: string;
}

export function registerNotice(program: Command): void {
  withSharedOptions(program.command("notice"))
    .description("post an announcement, for everyone or for some teams (organizers)")
    .argument("<text...>", "the announcement; - reads standard input")
    .option("-p, --problem <problem>", "the problem it is about, by letter or short name")
    .option("--team <team>", "only for this team (repeatable)", (name, others?: string[]) => [...(others ?? []), name])
    .option("--division <name>", "only for the teams of this division")
    .option("--category <name>", "only for the teams of this category")
    .option("--room <name>", "only for the teams in this room")
    .addHelpText(
      "after",
      `
An announcement for some teams is encrypted, so that only they and the organizers can read it.

Examples:
  dikast notice --problem C "The third sample was wrong; it is 7."
  dikast notice --room "Lab 2" "The printer is next door."
`,
    )
    .action(async (words: readonly string[], options: NoticeOptions) => {
      const text = await textFrom(words);
      const { problem = null, team, division, category, room } = options;
      if ((team ?? division ?? category ?? room) === undefined) {
        await sendAdminCommand(options, { type: "notice", problem, text }, "announcement posted");
        return;
      }
      const groups = Object.entries({ division, category, room }).filter(([, name]) => name !== undefined);
      await withApi(options, async (api) => {
        const named = await Promise.all((team ?? []).map(async (name) => await api.call("jury-team", { team: name })));
        const teams = named.map((each) => each.team);
        const reply = await api.call("send-message", { teams, ...Object.fromEntries(groups), problem, text });
        if (options.json === true) return printJson(reply);
        const [only = ""] = reply.teams;
        print(
          `announcement sent to ${reply.teams.length === 1 ? printable(only) : counted(reply.teams.length, "team")}`,
        );
      });
    });
}
