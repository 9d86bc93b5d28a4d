/** `dikast team devices` and `dikast team move`, for contests with `one_device` or `login_addresses`. */
import { type Command, Option } from "commander";
import { deviceLabel, type Visit } from "../../../src/api/views/index.ts";
import { withApi } from "../../support/api.ts";
import { oneNamed } from "../../support/nodes.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { print, printable, printJson, styled, table, usageError } from "../../support/output.ts";
import { formatTime } from "../../../system/platform/index.ts";

const REASONS = {
  address: "refused: address not allowed",
  device: "refused: another device",
  proxy: "refused: a proxy hides the address; see --trusted-proxies",
};

export function registerDevices(parent: Command): void {
  withSharedOptions(parent.command("devices"))
    .description("list each team's device, and the attempts that were refused")
    .option("--addresses <ranges>", 'replace login_addresses; "" allows every address')
    .action(showDevices);
  withSharedOptions(parent.command("move"))
    .description("move a team's login to another device")
    .argument("<team>", "its name or username")
    .option("--to <device>", "the code that the refused device shows")
    .addOption(new Option("--release", "let the next other device that signs in have it").conflicts("to"))
    .action(move);
}

function cellsOf({ device, address, at }: Visit): readonly string[] {
  return [deviceLabel(device), address, formatTime(at)];
}

async function showDevices(options: SharedOptions & { readonly addresses?: string }): Promise<void> {
  const view = await withApi(options, async (api) => {
    if (options.addresses !== undefined) await api.call("set-login-addresses", { addresses: options.addresses });
    return await api.call("devices", {});
  });
  if (options.json === true) return printJson(view);
  const limits = `${view.isOneDevice ? "one device" : "any device"}, from ${view.addresses || "any address"}`;
  print(view.areLimited ? `a login works on ${limits}` : "logins are not limited");
  const rows = view.teams.flatMap(({ displayName, holder, refusals }) => [
    ...(holder === null ? [] : [[printable(displayName), ...cellsOf(holder), "in use"]]),
    ...refusals.map((each) => [
      printable(displayName),
      ...cellsOf(each),
      each.isAllowed ? "refused, but allowed now" : REASONS[each.reason],
    ]),
  ]);
  if (rows.length > 0)
    print(table([["team", "device", "address", "time", "state"].map((text) => styled("bold", text)), ...rows]));
}

async function move(
  named: string,
  options: SharedOptions & { readonly to?: string; readonly release?: true },
): Promise<void> {
  const { to, release } = options;
  if ((to ?? release) === undefined)
    throw usageError("give --to with a device that dikast team devices lists, or --release");
  await withApi(options, async (api) => {
    const { id: team, name } = oneNamed((await api.call("roster", { named: [named] })).teams, named, "team");
    const { refusals = [] } = (await api.call("devices", {})).teams.find((each) => each.team === team) ?? {};
    const device = refusals.find((each) => deviceLabel(each.device) === to?.toLowerCase())?.device ?? to ?? null;
    await api.call("move-team", { team, device });
    if (options.json === true) printJson({ type: "team-moved", team, device });
    else print(`${printable(name)} can now work on ${to === undefined ? "another device" : `the device ${to}`}`);
  });
}
