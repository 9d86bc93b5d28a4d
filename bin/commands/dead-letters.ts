/** `dikast dead-letters`: submissions that could not be judged. */
import type { Command } from "commander";
import type { AdministrationView } from "../../sessions/index.ts";
import { ask, checked, withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix, deliver } from "../support/admin-commands.ts";
import { counted, print, printable, printJson, table, usageError } from "../support/output.ts";
import { orderOf } from "../../protocol/model/order-request.ts";
import { formatTimeOfDay } from "../../system/platform/index.ts";
import { titlesAt } from "../support/problem-names.ts";
import { noteOpenElsewhere } from "../support/other-contests.ts";

export function registerDeadLetters(program: Command): void {
  const letters = program.command("dead-letters").description("manage submissions that could not be judged (JE)");
  withSharedOptions(letters.command("list"))
    .description("list submissions that need an organizer's decision")
    .action(async (options: SharedOptions) => {
      const { life } = await ask(options, { type: "life" });
      const titleOf = await withApi(options, titlesAt);
      if (options.json === true) printJson({ type: "dead-letters", deadLetters: life.deadLetters });
      else
        print(
          life.deadLetters.length === 0
            ? "no submissions are waiting for a decision"
            : table(life.deadLetters.map((each) => rowOf({ ...each, problem: titleOf(each.problem) }))),
        );
      await noteOpenElsewhere(options, ["judge-errors"]);
    });
  withSharedOptions(letters.command("replay"))
    .description("try to judge a submission again (organizers)")
    .argument("[submission]", "the submission's id, or a prefix of it")
    .option("--all", "retry all of them")
    .action(async (prefix: string | undefined, options: SharedOptions & { readonly all?: true }) => {
      if ((prefix === undefined) !== (options.all === true)) {
        throw usageError("name one submission, or use --all");
      }
      await withApi(options, async (api) => {
        const { life } = checked(await api.request({ type: "life" }));
        const submission = prefix === undefined ? null : one(life, prefix);
        await deliver(api, options, orderOf({ type: "replay", submission }), "queued for judging again");
      });
    });
  withSharedOptions(letters.command("dismiss"))
    .description("discard a submission that cannot be judged (organizers)")
    .argument("<submission>", "the submission's id, or a prefix of it")
    .option(
      "--reason <text>",
      "only the team sees it in the page, but the signed log shows everyone the team and the reason",
      "",
    )
    .action(async (prefix: string, options: SharedOptions & { readonly reason: string }) => {
      await withApi(options, async (api) => {
        const { life } = checked(await api.request({ type: "life" }));
        const command = { type: "dismiss", submission: one(life, prefix), reason: options.reason } as const;
        await deliver(api, options, orderOf(command), "dismissed; the submission does not count");
      });
    });
  letters.addHelpText(
    "after",
    `
The last column of the list is the error that the judges reported. "no answer in time" means that no judge answered, or
that the judges never reached a majority. \`dikast export --submissions FILE\` exports the source code.

Examples:
  dikast dead-letters list
  dikast dead-letters replay --all
`,
  );
}

/** `--json` prints the full reason. */
const REASON_CHARACTERS_MAX = 160;

function one(life: AdministrationView, prefix: string) {
  return byPrefix(life.deadLetters, (each) => each.submission, prefix, "dead letter").submission;
}

function rowOf({
  submission,
  displayName,
  problem,
  language,
  receivedAt,
  attempts,
  reason,
}: AdministrationView["deadLetters"][number]): string[] {
  const time = formatTimeOfDay(receivedAt);
  const why = reason === "" ? "no answer in time" : printable(reason).slice(0, REASON_CHARACTERS_MAX);
  return [submission.slice(0, 8), time, printable(displayName), problem, language, counted(attempts, "attempt"), why];
}
