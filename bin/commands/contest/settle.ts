/** `dikast contest settle`: removes what blocks finalizing. */
import { Argument, type Command } from "commander";
import { SETTLED_TYPES, type SettledType, SETTLEMENTS } from "../../../protocol/model/blocker-types.ts";
import { withApi } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { print, printJson } from "../../support/output.ts";
import { withConfirmation } from "../../support/admin-commands.ts";
import { openItemLines } from "../../support/open-items.ts";

export function registerSettle(contest: Command): void {
  const kinds = SETTLED_TYPES.map((type) => `  ${type.padEnd(21)}${SETTLEMENTS[type]}`);
  withSharedOptions(contest.command("settle"))
    .description("settle something that blocks finalizing; without an argument, list what does")
    .addArgument(new Argument("[kind]", "what to settle").choices(SETTLED_TYPES))
    .option("--force", "start the final tests even if another machine may have extended the contest")
    .addHelpText("after", `\n${kinds.join("\n")}\n\nExample:\n  dikast contest settle disputes\n`)
    .action(async (blocker: SettledType | undefined, options: SharedOptions & { readonly force?: true }) => {
      await withApi(options, async (api) => {
        if (blocker !== undefined)
          await withConfirmation(options, async (decision) => await api.call("settle", { blocker, ...decision }));
        if (options.json === true) return printJson(await api.call("blockers", {}));
        if (blocker === "running" || blocker === "extra-time") return print("the time is up in five seconds");
        const isFinal = (await api.call("life", {})).life.finalized !== null;
        if (isFinal) print("the results are final");
        print((await openItemLines(api, isFinal)).join("\n"));
      });
    });
}
