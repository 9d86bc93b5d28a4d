/** `dikast begin`, `dikast team extra-time` and `restart-window`: individual windows and extra time. */
import type { Command } from "commander";
import { currentTime } from "../../system/clock/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { orderOf } from "../../protocol/model/order-request.ts";
import { deliver } from "../support/admin-commands.ts";
import { withApi } from "../support/api.ts";
import { positiveDuration } from "../support/durations.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { print, printable, printJson, table, usageError } from "../support/output.ts";
import { formatTime } from "../../system/platform/index.ts";

export function registerBegin(program: Command): void {
  withSharedOptions(program.command("begin"))
    .description("start your individual window: the problems open, and your time starts to run")
    .addHelpText("after", "\nThis is for contests with `individual_window`. It cannot be undone.\n")
    .action(async (options: SharedOptions) => {
      await withApi(options, async (api) => {
        const reply = await api.call("start-window", {});
        if (options.json === true) return printJson(reply);
        const { endsAt } = (await api.call("status", {})).status;
        print(`your time has started${endsAt === null ? "" : `, and ends at ${formatTime(endsAt)}`}`);
      });
    });
}

interface ExtraTimeOptions extends SharedOptions {
  readonly reason: string;
  readonly fromNow?: boolean;
}

export function registerExtraTime(parent: Command): void {
  withSharedOptions(parent.command("extra-time"))
    .description("give one team extra time; without arguments, list when each team starts and ends")
    .argument("[team]", "its name, or a part of it")
    .argument("[duration]", "its total extra time, such as 30m; 0 takes it back")
    .option("--from-now", "count the duration from now, for a team whose time is already over")
    .option(
      "--reason <text>",
      "it is encrypted for the team and the organizers; the signed log shows everyone the team",
      "",
    )
    .action(async (named: string | undefined, text: string | undefined, options: ExtraTimeOptions) => {
      if (named !== undefined && text === undefined)
        throw usageError("give the extra time after the team, such as 30m");
      const extraMs = text === undefined || text === "0" ? 0 : positiveDuration(text);
      await withApi(options, async (api) => {
        if (named === undefined) return await listTimes(api, options);
        const { team: node, displayName } = await api.call("jury-team", { team: named });
        if (options.fromNow === true) {
          const reply = await api.call("reopen-time", { team: node, fromNowMs: extraMs, reason: options.reason });
          if (options.json === true) return printJson(reply);
          return print(`${printable(displayName)} has ${formatDuration(extraMs)} from now`);
        }
        await refuseTimeInThePast(api, node, extraMs);
        const command = { type: "extra-time", node, extraMs, reason: options.reason } as const;
        const done = `${printable(displayName)} has ${extraMs === 0 ? "no" : `${formatDuration(extraMs)} of`} extra time`;
        await deliver(api, options, orderOf(command), done);
      });
    });
}

export function registerRestartWindow(parent: Command): void {
  withSharedOptions(parent.command("restart-window"))
    .description("let a team press Start again, for a whole new window; its submissions keep counting")
    .argument("<team>", "its name, or a part of it")
    .option(
      "--reason <text>",
      "it is encrypted for the team and the organizers; the signed log shows everyone the team",
      "",
    )
    .action(async (named: string, options: ExtraTimeOptions) => {
      await withApi(options, async (api) => {
        const { team: node, displayName, extraMs } = await api.call("jury-team", { team: named });
        const command = { type: "restart-window", node, reason: options.reason } as const;
        const extra =
          extraMs === 0
            ? ""
            : `, and keeps ${formatDuration(extraMs)} of extra time\nto take that back, set it to 0 with ` +
              "`dikast team extra-time`";
        await deliver(api, options, orderOf(command), `${printable(displayName)} can start again${extra}`);
      });
    });
}

/** Extra time is added to the team's end, so it gives nothing to a team whose time ended longer ago than that. */
async function refuseTimeInThePast(api: ApiClient, team: string, extraMs: number): Promise<void> {
  const time = (await api.call("team-times", {})).teams.find((each) => each.team === team);
  if (time?.endsAt == null || extraMs <= time.extraMs || time.endsAt + extraMs - time.extraMs > currentTime()) return;
  const message = `this team's time ended at ${formatTime(time.endsAt)}, so it would still be over; add --from-now`;
  throw usageError(message);
}

async function listTimes(api: ApiClient, { json }: SharedOptions): Promise<void> {
  const reply = await api.call("team-times", {});
  if (json === true) return printJson(reply);
  const rows = reply.teams.map(({ displayName, startedAt, endsAt, extraMs }) => [
    printable(displayName),
    startedAt === null ? "not started" : formatTime(startedAt),
    endsAt === null ? "" : formatTime(endsAt),
    extraMs === 0 ? "" : formatDuration(extraMs),
  ]);
  print(rows.length === 0 ? "the contest has not started" : table([["team", "start", "end", "extra time"], ...rows]));
}
