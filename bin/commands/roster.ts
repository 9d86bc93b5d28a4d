/** The roster's commands in `dikast team`. */
import path from "node:path";
import { type Command, Option } from "commander";
import { resetText } from "./roster/reset-all.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { RosterTeam } from "../../src/api/operations/index.ts";
import { FIELD_NAMES, FIELDS, guestAddressOf, ROSTER_FILE } from "../../src/classroom/rules/roster/index.ts";
import { writeAtomic } from "../../system/files/index.ts";
import { withApi } from "../support/api.ts";
import { oneNamed } from "../support/nodes.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, counted, print, printable, printJson, printNote, usageError } from "../support/output.ts";
import { hinted } from "../support/command-scope.ts";
import { importFiles, undoImport, withListOptions } from "./roster/import.ts";
import { cellsOf, printTable } from "./roster/table.ts";

export { type ImportOptions, uploadOf } from "./roster/import.ts";
export { printTable, withListOptions };

interface TeamOptions extends SharedOptions {
  readonly rename?: string;
  readonly username?: string;
  readonly password?: string;
}

type OutOptions = SharedOptions & { readonly out: string };

const TEAM_HELP = "a team's name, username or id";

export function addRosterCommands(parent: Command): void {
  const command = (name: string, isDefault = false): Command => withSharedOptions(parent.command(name, { isDefault }));

  command("list", true)
    .description("list all teams")
    .option("--passwords", "show the passwords too")
    .option("--search <text>", "only teams with this in their name, username, category, organization or members")
    .action(listTeams);

  const importCommand = command("import")
    .description("import a class list (CSV, xlsx, ods) or DOMjudge's TSV and JSON files")
    .argument("<files...>", "a list, or files that belong together, such as teams.tsv and accounts.tsv")
    .option("--dry-run", "show the columns and the teams, and change nothing");
  withListOptions(importCommand).action(importFiles);

  command("undo").description("take back the last import").action(undoImport);

  withDetails(command("add").aliases(["new", "create"]))
    .description("add a team with a login")
    .argument("<name>", "the name on the scoreboard")
    .option("--password <text>", "its password (default: generated)")
    .action(async (name: string, options: TeamOptions) => {
      const request = { name, password: options.password ?? "", ...changeOf(options) };
      showLogin((await withApi(options, async (api) => await api.call("roster-add", request))).team, options);
    });

  withDetails(command("edit"))
    .description("rename a team, or change the details of some teams; an empty value clears a field")
    .argument("<teams...>", TEAM_HELP)
    .option("--rename <name>", "the new name")
    .option("--no-unofficial", "rank the team again")
    .option("--no-hidden", "show the team on the scoreboard again")
    .option("--reason <text>", "why; only these teams can read it (after the start)")
    .action(async (teamNames: readonly string[], options: TeamOptions & { readonly reason?: string }) => {
      const change = changeOf(options);
      if (Object.keys(change).length === 0) throw usageError("say what to change, such as --rename or --category");
      await withTeams(options, teamNames, async (api, teams) => {
        await api.call("roster-edit", { teams: teams.map(({ id }) => id), ...change, reason: options.reason ?? "" });
        report(options, `updated ${counted(teams.length, "team")}`);
      });
    });

  command("reset")
    .description("set a new password and sign out all of a team's devices; it keeps its submissions")
    .argument("[team]", TEAM_HELP)
    .option("--password <text>", "the new password (default: generated)")
    .addOption(new Option("--all", "reset every login, for example after a machine was stolen").conflicts("password"))
    .action(resetLogins);

  command("remove")
    .description("remove teams before the start")
    .argument("<teams...>", TEAM_HELP)
    .action(async (teamNames: readonly string[], options: SharedOptions) => {
      await withTeams(options, teamNames, async (api, teams) => {
        for (const { id } of teams) await api.call("roster-remove", { team: id });
        report(options, `removed ${counted(teams.length, "team")}`);
      });
    });

  command("cards")
    .description("write login cards as a page to print")
    .argument("[teams...]", "only these teams")
    .option("--address <url>", "the guests' address (default: this node's)")
    .option("-o, --out <file>", "the file to write", "login-cards.html")
    .action(writeCards);

  command("export")
    .description("write the teams with their passwords as CSV; put it into a contest folder to use it again")
    .option("-o, --out <file>", "the file to write", ROSTER_FILE)
    .action(async (options: OutOptions) => {
      const { text } = await withApi(options, async (api) => await api.call("roster-file", {}));
      if (text === null) throw noLogins();
      await writeSecret(options, text);
    });
}

/** Adds the options for a team's details, which `add` and `edit` share. */
function withDetails(command: Command): Command {
  command.option("--username <name>", "the team's username");
  for (const { option } of Object.values(FIELDS)) if (option !== undefined) command.option(...option);
  return command;
}

/** The fields that the options change, under the API's names. */
function changeOf(options: TeamOptions): object {
  const change: Record<string, unknown> = { name: options.rename, username: options.username };
  for (const name of FIELD_NAMES) {
    const { kind, option } = FIELDS[name];
    const value: unknown = option && Reflect.get(options, new Option(option[0]).attributeName());
    const isList = kind === "names" && typeof value === "string";
    change[name] = isList ? value.split(";").flatMap((member) => member.trim() || []) : value;
  }
  return Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
}

/** Calls `use` with the named teams, or with all teams if none is named. */
async function withTeams(
  options: SharedOptions,
  teamNames: readonly string[],
  use: (api: ApiClient, teams: readonly RosterTeam[]) => Promise<void>,
): Promise<void> {
  await withApi(options, async (api) => {
    const { teams } = await api.call("roster", teamNames.length === 0 ? {} : { named: [...teamNames] });
    const chosen = new Set(teamNames.map((name) => oneNamed(teams, name, "team", "DIKAST_UNKNOWN_TEAM")));
    await use(api, teamNames.length === 0 ? teams : [...chosen]);
  });
}

async function listTeams(
  options: SharedOptions & { readonly passwords?: boolean; readonly search?: string },
): Promise<void> {
  const { search } = options;
  const reply = await withApi(options, async (api) => await api.call("roster", search === undefined ? {} : { search }));
  // A team that joined by name in a browser has a `guestPassword` instead of a login.
  const teams = reply.teams.map(({ guestPassword, ...team }) => ({
    ...team,
    password: options.passwords === true ? (team.password ?? guestPassword ?? null) : null,
  }));

  if (options.json === true) return printJson({ type: "roster", teams });
  if (teams.length === 0 && search !== undefined) return print("No team matches.");
  if (teams.length === 0) return print(hinted("There are no teams yet. Import a list with: dikast team import FILE"));
  printTable(teams.map((team) => ({ ...cellsOf(team), "looks like": team.lookAlike ?? "" })));
}

async function resetLogins(
  teamName: string | undefined,
  options: TeamOptions & { readonly all?: true },
): Promise<void> {
  // Exactly one of the two must be given.
  if ((teamName === undefined) === (options.all === undefined)) throw usageError("give either a team or --all");
  if (teamName === undefined) {
    const reply = await withApi(options, async (api) => await api.call("roster-reset-all", {}));
    return options.json === true ? printJson(reply) : print(resetText(reply.count));
  }

  await withTeams(options, [teamName], async (api, teams) => {
    for (const { id } of teams)
      showLogin((await api.call("roster-reset", { team: id, password: options.password ?? "" })).team, options);
  });
}

function showLogin(team: RosterTeam, { json }: SharedOptions): void {
  if (json === true) printJson({ type: "team", team });
  else print(printable(`${team.name}: username ${team.username}, password ${team.password ?? "as given"}`));
}

function report({ json }: SharedOptions, text: string): void {
  if (json === true) printJson({ type: "done" });
  else print(text);
}

async function writeCards(
  teamNames: readonly string[],
  options: OutOptions & { readonly address?: string },
): Promise<void> {
  await withTeams(options, teamNames, async (api, teams) => {
    const withLogin = teams.filter(({ username }) => username !== null);
    if (withLogin.length === 0) throw noLogins();

    const roster = await api.call("roster", {});
    const address = options.address ?? roster.addresses[0];
    if (address === undefined)
      throw new CommandError(
        "DIKAST_GUESTS_OFF",
        "this contest does not serve guests; turn on guest access on its Invite page, or give --address",
      );

    const { cardsHtml } = await import("./roster/cards.ts");
    const { name } = (await api.call("status", {})).status;
    await writeSecret(options, cardsHtml(name ?? "dikast", guestAddressOf(address), withLogin, roster.teams));
    const lacking = withLogin.filter(({ password }) => password === null).length;
    if (lacking > 0)
      printNote(
        `note: ${counted(lacking, "card has", "cards have")} no password, because dikast does not store an imported or chosen one; hand those out yourself, or replace them with \`dikast team reset\`\n`,
      );
  });
}

function noLogins(): CommandError {
  return new CommandError("DIKAST_NO_LOGIN", "no team has a login; import a list with dikast team import");
}

/** Writes a file that only its owner can read. */
async function writeSecret({ out, json }: OutOptions, text: string): Promise<void> {
  await writeAtomic(path.resolve(out), text, { mode: 0o600 });
  if (json === true) printJson({ type: "written", file: path.resolve(out) });
  else print(`wrote ${printable(out)}; it contains passwords`);
}
