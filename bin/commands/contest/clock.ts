/** `dikast contest clock`: shows a dispute about the time, and settles it. */
import { type Command, Option } from "commander";
import { currentTime } from "../../../system/clock/index.ts";
import { clockWarningText } from "../../support/clock-warning.ts";
import { ask } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { print, printJson, styled, table } from "../../support/output.ts";
import { formatTime } from "../../../system/platform/index.ts";

const CHOICES = `If this machine's clock is wrong, set it. To settle a dispute without that:
  dikast contest clock --trust contest   keep the time that the contest uses
  dikast contest clock --trust own       make the contest follow this machine`;

export function registerClock(contest: Command): void {
  withSharedOptions(contest.command("clock"))
    .description("compare this machine's clock with the contest's time, and settle a dispute about it")
    .addOption(
      new Option("--trust <clock>", "which one is right; keys that are due by it are published").choices([
        "contest",
        "own",
      ]),
    )
    .addHelpText("after", `\n${CHOICES}\n`)
    .action(async (options: SharedOptions & { readonly trust?: "contest" | "own" }) => {
      if (options.trust !== undefined) await ask(options, { type: "trust-clock", clock: options.trust });
      const { clock, clockWarning: warning = null } = (await ask(options, { type: "status" })).status;
      if (options.json === true) return printJson({ type: "clock", ...clock, warning });
      const now = currentTime();
      print(
        table([
          ["contest's time", formatTime(now + clock.offsetMs)],
          ["this machine", formatTime(now)],
        ]),
      );
      print(
        warning === null ? "The time is not in dispute." : styled("yellow", clockWarningText(warning, `\n${CHOICES}`)),
      );
    });
}
