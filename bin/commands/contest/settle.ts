/** `dikast contest settle`: removes what blocks finalizing. */
import { Argument, type Command } from "commander";
import { SETTLED_TYPES, type SettledType, SETTLEMENTS } from "../../../src/model/blocker-types.ts";
import { withApi } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { print, printJson } from "../../support/output.ts";

export function registerSettle(contest: Command): void {
  const kinds = SETTLED_TYPES.map((type) => `  ${type.padEnd(21)}${SETTLEMENTS[type]}`);
  withSharedOptions(contest.command("settle"))
    .description("settle something that blocks finalizing; without an argument, list what does")
    .addArgument(new Argument("[kind]", "what to settle").choices(SETTLED_TYPES))
    .addHelpText("after", `\n${kinds.join("\n")}\n\nExample:\n  dikast contest settle disputes\n`)
    .action(async (blocker: SettledType | undefined, options: SharedOptions) => {
      await withApi(options, async (api) => {
        if (blocker !== undefined) await api.call("settle", { blocker });
        const { life } = await api.call("life", {});
        const reply = await api.call("blockers", {});
        if (options.json === true) printJson(reply);
        else if (life.finalized !== null) print("the results are final");
        else if (blocker === "running" || blocker === "extra-time") print("the time is up in five seconds");
        else print(blockerLines(reply.blockers).join("\n"));
      });
    });
}

export function blockerLines(blockers: readonly { readonly text: string }[]): readonly string[] {
  if (blockers.length === 0) return ["nothing blocks finalizing; continue with: dikast contest finalize"];
  return ["before the contest can be finalized:", ...blockers.map(({ text }) => `  ${text}`)];
}
