/** `dikast contest held`: the commands of removed machines, which take effect only if the organizer confirms them. */
import { type Command, Option } from "commander";
import type { AdminCommandView } from "../../../sessions/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import { byPrefix } from "../../support/admin-commands.ts";
import { withApi } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { counted, print, printable, printJson, shortId, table } from "../../support/output.ts";

interface HeldOptions extends SharedOptions {
  readonly confirm?: string;
  readonly discard?: string;
}

export function registerHeld(contest: Command): void {
  withSharedOptions(contest.command("held"))
    .description("list, confirm or discard the commands of a removed machine")
    .addOption(
      new Option("--confirm <id>", "apply this command as of its original time, or `all`").conflicts("discard"),
    )
    .option("--discard <id>", "drop this command for good, or `all`")
    .action(run);
}

async function run(options: HeldOptions): Promise<void> {
  await withApi(options, async (api) => {
    const { commands } = await api.call("held-commands", {});
    const named = options.confirm ?? options.discard;
    if (named === undefined) return list(commands, options);
    const decision = options.confirm === undefined ? "discard" : "confirm";
    const chosen = named === "all" ? commands : [byPrefix(commands, ({ id }) => id, named, "held command")];
    // A decision about a pause covers its `resume` too.
    let held = commands;
    const isHeld = (id: string): boolean => held.some((each) => each.id === id);
    for (const { id } of chosen) {
      if (!isHeld(id)) continue;
      await api.call("decide-held", { command: id, decision });
      held = (await api.call("held-commands", {})).commands;
    }
    const decided = commands.map(({ id }) => id).filter((id) => !isHeld(id));
    if (options.json === true) printJson({ type: "decided", decision, commands: decided });
    else print(`${counted(decided.length, "command")} ${decision}ed`);
  });
}

function list(commands: readonly AdminCommandView[], { json }: SharedOptions): void {
  if (json === true) return printJson({ type: "held-commands", commands });
  if (commands.length === 0) return print("no command is held");
  print(table(commands.map(rowOf)));
  print("decide with: dikast contest held --confirm ID, or --discard ID");
}

function rowOf({ id, at, by, order, flag, team, problem, byMs, override, text }: AdminCommandView): string[] {
  const isReversal = !flag && ["disqualify", "judge", "withdraw"].includes(order);
  const time = byMs === null ? null : `${byMs < 0 ? "-" : "+"}${formatDuration(Math.abs(byMs))}`;
  const about = [team, problem, time, override?.verdict, text].filter(Boolean).join(", ");
  return [
    id.slice(0, 8),
    new Date(at).toLocaleTimeString(),
    shortId(by),
    isReversal ? `undo ${order}` : order,
    printable(about),
  ];
}
