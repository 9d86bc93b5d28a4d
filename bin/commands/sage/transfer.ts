/** `dikast sage transfer`: transfers a sage's authority to a registered node, or takes it back. */
import type { Command } from "commander";
import { commandLine } from "../../../system/platform/index.ts";
import { ask } from "../../support/api.ts";
import { nodeOrSageNamed } from "../../support/nodes.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { print, printable, printJson, usageError } from "../../support/output.ts";

interface TransferOptions extends SharedOptions {
  readonly back?: true;
  readonly reclaim?: true;
}

const FORCED = "; the previous holder did not answer, and its authority is revoked";

export function registerTransfer(sage: Command): void {
  withSharedOptions(sage.command("transfer"))
    .description("transfer this sage's authority to another node, or take it back")
    .argument("[node]", "a registered node or another sage: its name, its id, or the end of the id")
    .option("--back", "take the authority back from its current holder")
    .option("--reclaim", "take it back even if the current holder is unreachable")
    .addHelpText(
      "after",
      `
The other node receives the contest's keys and handles registrations from then on, so you can stop this sage.
Participants learn of the change automatically. Newcomers need the new invite, which is printed and posted to the contest's forum.
Choose someone you trust: anyone with the keys can read the problems before the start.

--reclaim asks the other node first, and takes the authority back if there is no answer within five seconds. After that,
all nodes ignore the other node's commands, even if it returns. Before the start, make sure that it is no longer running:
if it is cut off together with some participants, it could start the contest for them alone. Its registrations are kept,
but you must repeat anything that only it knew, especially bans.

Examples:
  dikast sage transfer Ada
  dikast sage transfer --back
  dikast sage transfer --reclaim
`,
    )
    .action(async (name: string | undefined, options: TransferOptions) => {
      const takesBack = options.back === true || options.reclaim === true;
      if ((name === undefined) !== takesBack)
        throw usageError("name the node that takes over, or use --back or --reclaim");
      const to = name === undefined ? null : await nodeOrSageNamed(options, name);
      const reply = await ask(options, {
        type: "transfer-authority",
        to: to?.node ?? null,
        force: options.reclaim === true,
      });
      if (options.json === true) printJson(reply);
      else if (to === null)
        print(`this node is a sage again${reply.type === "taken-back" && reply.forced ? FORCED : ""}`);
      else print(`${printable(to.displayName)} (${to.node}) is now the sage; you can stop this one`);
      if (options.json === true || reply.invite == null) return;
      print("\nThose who have registered need do nothing. Newcomers join with the new invite:\n");
      print(`  ${commandLine(["dikast", "join", reply.invite])}`);
    });
}
