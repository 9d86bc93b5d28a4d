/** `dikast team disqualify` */
import type { Command } from "commander";
import type { NodeId } from "../../../protocol/model/index.ts";
import { sendAdminCommand } from "../../support/admin-commands.ts";
import { withApi } from "../../support/api.ts";
import { oneNamed } from "../../support/nodes.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { printable } from "../../support/output.ts";
import { ifUnavailable } from "../../../src/api/client/index.ts";

export function registerDisqualify(parent: Command): void {
  withSharedOptions(parent.command("disqualify"))
    .description("remove a participant or judge-only machine from the scoreboard, from judging and from leading")
    .argument("<participant>", "their name, their username, or the end of their id")
    .option(
      "--reason <text>",
      "it is encrypted for the team and the organizers; the signed log shows everyone the team",
      "",
    )
    .option("--undo", "undo the disqualification")
    .action(async (named: string, options: SharedOptions & { readonly reason: string; readonly undo?: true }) => {
      const { id: node, name } = await participant(options, named);
      const out = options.undo !== true;
      const done = `${printable(name)} is ${out ? "disqualified" : "ranked again"}`;
      await sendAdminCommand(options, { type: "disqualify", node, out, reason: options.reason }, done);
    });
}

async function participant(options: SharedOptions, named: string): Promise<{ id: NodeId; name: string }> {
  return await withApi(options, async (api) => {
    const { peers } = await api.request({ type: "peers" });
    // Guests are not peers, but organizers' nodes know their names.
    const { machines } = await api.call("machines", {}).catch(ifUnavailable({ machines: [] }));
    // A team's node has the team's name, but it is the team that is meant.
    const nodes = peers.filter(({ role, team }) => (role === "participant" || role === "juror") && team === undefined);
    const teams = new Set(peers.map(({ team }) => team));
    // Only a sage has the logins.
    const roster = await api.call("roster", {}).catch(ifUnavailable({ teams: [] }));
    const usernames = new Map(roster.teams.map(({ id, username }) => [id, username]));
    const guests = machines.filter(({ node, role }) => role === "guest" || teams.has(node));
    const members = [
      ...nodes.map(({ peer, displayName }) => ({ id: peer, name: displayName })),
      ...guests.map(({ node, displayName }) => ({ id: node, name: displayName, username: usernames.get(node) })),
    ];
    return oneNamed(members, named, "participant");
  });
}
