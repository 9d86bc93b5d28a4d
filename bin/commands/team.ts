/** `dikast team …`: everything that an organizer does with teams. */
import type { Command } from "commander";
import { withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { registerExtraTime, registerRestartWindow } from "./homework.ts";
import { showTeam } from "./jury-summaries.ts";
import { registerBan } from "./registration.ts";
import { addRosterCommands } from "./roster.ts";
import { registerAdjust } from "./team/adjust.ts";
import { registerDisqualify } from "./team/disqualify.ts";
import { registerDevices } from "./team/devices.ts";

export function registerTeam(program: Command): void {
  const team = program.command("team").description("manage teams, their logins and their time (organizers)");
  team.commandsGroup("Teams and logins:");
  addRosterCommands(team);
  registerBan(team);
  team.commandsGroup("After the start:");
  withSharedOptions(team.command("show"))
    .description("show a team's rank, time and results")
    .argument("<team>", "its name, or a part of it")
    .action(async (named: string, options: SharedOptions) => {
      await withApi(options, async (api) => await showTeam(api, named, options.json === true));
    });
  registerExtraTime(team);
  registerRestartWindow(team);
  registerAdjust(team);
  registerDevices(team);
  registerDisqualify(team);
  team.addHelpText(
    "after",
    `
Give a team's name or username in any letter case, or at least the last four characters of its id. If that matches
several teams or none, nothing is changed.

Examples:
  dikast team import class-9b.xlsx
  dikast team extra-time Ada 30m
  dikast team disqualify "Table 4" --reason "shared code"
`,
  );
}
