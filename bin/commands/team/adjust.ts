/** `dikast team adjust`: adds or deducts points or penalty time. */
import { type Command, InvalidArgumentError, Option } from "commander";
import { formatAdjustment } from "../../../protocol/contest/index.ts";
import { ADJUSTED_MINUTES_MAX } from "../../../protocol/model/messages/jury.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import { deliver } from "../../support/admin-commands.ts";
import { withApi } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { printable, usageError } from "../../support/output.ts";

interface AdjustOptions extends SharedOptions {
  readonly points?: number;
  readonly penalty?: number;
  readonly reason: string;
}

export function registerAdjust(parent: Command): void {
  withSharedOptions(parent.command("adjust"))
    .description("add points or penalty time to a team's total, or deduct them")
    .argument("<team>", "its name, or a part of it")
    .option("--points <number>", "the points to add; a negative number deducts them", parsePoints)
    .addOption(
      new Option("--penalty <minutes>", "the penalty time to add, or to deduct")
        .argParser(parseMinutes)
        .conflicts("points"),
    )
    .requiredOption(
      "--reason <text>",
      "only the team sees it in the page, but the signed log shows everyone the team and the reason",
    )
    .addHelpText(
      "after",
      `
A team has one adjustment, so this replaces the previous one, and 0 removes it.

Examples:
  dikast team adjust Ada --points -5 --reason "used a phone"
  dikast team adjust "Table 4" --penalty -20 --reason "a faulty test cost an attempt"
`,
    )
    .action(async (named: string, options: AdjustOptions) => {
      const { points, penalty, reason } = options;
      if ((points ?? penalty) === undefined || reason.trim() === "")
        throw usageError("give --points or --penalty, and a reason");
      const amounts = { pointsMicros: Math.round((points ?? 0) * 1e6) || 0, penaltyMinutes: penalty || 0 };
      await withApi(options, async (api) => {
        const { team: node, displayName } = await api.call("jury-team", { team: named });
        const result = (points ?? penalty) === 0 ? "no adjustment" : `an adjustment of ${formatAdjustment(amounts)}`;
        const command = orderOf({ type: "adjust", node, ...amounts, reason });
        await deliver(api, options, command, `${printable(displayName)} has ${result}`);
      });
    });
}

function parsePoints(text: string): number {
  if (/^[+-]?\d{1,6}(?:\.\d{1,6})?$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Give a number such as -5 or 2.5.");
}

function parseMinutes(text: string): number {
  const minutes = Number(/^([+-]?\d+)(?:m|min)?$/.exec(text)?.[1]);
  if (Math.abs(minutes) <= ADJUSTED_MINUTES_MAX) return minutes;
  throw new InvalidArgumentError("Give whole minutes, such as 20 or -20.");
}
