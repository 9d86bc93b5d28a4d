/** `dikast login` and `logout`: take part from this node with a login of the organizer's roster. */
import type { Command } from "commander";
import { withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { print, printable, printJson } from "../support/output.ts";
import { noteIfSlow } from "../support/slow.ts";
import { readSecret } from "../support/secret.ts";
import { MANDATE_TEXTS } from "../support/mandate.ts";
import { hinted } from "../support/command-scope.ts";

export function registerLogout(program: Command): void {
  withSharedOptions(program.command("logout"))
    .description("forget your team's login; undelivered submissions wait until you sign in again")
    .action(signOut);
}

async function signOut(options: SharedOptions): Promise<void> {
  const reply = await withApi(options, async (api) => await api.call("team-sign-out", {}));
  if (options.json === true) printJson(reply);
  else print("signed out");
}

export function registerLogin(program: Command): void {
  withSharedOptions(program.command("login"))
    .description("sign in as a team of the organizer's roster; this node's commands and page then act as that team")
    .argument("<username>", "the username on your login card")
    .addHelpText(
      "after",
      `
The command asks for the password, or reads it from standard input. The node then judges and votes for your team, and
gives up its own row on the scoreboard unless it has already submitted. If the team signs in on several nodes, one of
them judges at a time.

Example:
  dikast join dikast://…
  dikast login team001
`,
    )
    .action(async (username: string, options: SharedOptions) => {
      const reply = await withApi(
        options,
        async (api) =>
          await noteIfSlow(
            "looking for a machine that can sign you in …",
            api.call("team-sign-in", { username, password: await readSecret("Password") }),
          ),
      );
      if (options.json === true) printJson(reply);
      else
        print(
          `signed in as ${printable(reply.name)}${reply.teamSeat == null ? "" : `\n${hinted(MANDATE_TEXTS[reply.teamSeat])}`}`,
        );
    });
}
