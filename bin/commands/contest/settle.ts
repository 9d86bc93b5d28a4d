/** `dikast contest settle`: removes what blocks finalizing. */
import { Argument, type Command } from "commander";
import { SETTLED_TYPES, type SettledType, SETTLEMENTS } from "../../../protocol/model/blocker-types.ts";
import { withApi } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { print, printJson } from "../../support/output.ts";
import type { ApiClient } from "../../../src/api/client/index.ts";
import { withConfirmation } from "../../support/admin-commands.ts";
import { doubtLines, NO_DOUBTS } from "../../support/doubts.ts";
import { hinted } from "../../support/command-scope.ts";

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
        const { life } = await api.call("life", {});
        const reply = await api.call("blockers", {});
        if (options.json === true) printJson(reply);
        else if (life.finalized !== null && !(await awaitsFinalization(api))) print("the results are final");
        else if (blocker === "running" || blocker === "extra-time") print("the time is up in five seconds");
        else print((await blockerLines(api, reply.blockers)).join("\n"));
      });
    });
}

/** A node of an earlier release does not know the operation. */
async function awaitsFinalization(api: ApiClient): Promise<boolean> {
  const { caveats = [] } = (await api.call("caveats", {}).catch(() => undefined)) ?? {};
  return caveats.some(({ type }) => type === "late-facts");
}

export async function blockerLines(
  api: ApiClient,
  blockers: readonly { readonly text: string }[],
): Promise<readonly string[]> {
  // A node of an earlier release does not know the operation.
  const doubts = doubtLines(await api.call("doubts", {}).catch(() => NO_DOUBTS));
  const canRevise = (await api.call("results-review", {}).catch(() => undefined))?.review != null;
  const lines = [
    ...list(
      "before the contest can be finalized:",
      blockers.map(({ text }) => hinted(text)),
    ),
    ...list(canRevise ? "finalizing will warn you:" : "finalizing will ask for your confirmation:", doubts),
  ];
  return lines.length > 0 ? lines : [hinted("nothing blocks finalizing; continue with: dikast contest finalize")];
}

function list(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
}
