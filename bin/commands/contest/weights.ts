/** `dikast contest weight` and `withdraw`: how much a contest and its problems count. */
import { type Command, InvalidArgumentError } from "commander";
import { sendAdminCommand } from "../../support/admin-commands.ts";
import { withApi, withReading } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { CommandError, print, printable, printJson } from "../../support/output.ts";
import { problemNamed } from "../../../protocol/model/swapped-problems.ts";

export function registerWeights(contest: Command): void {
  withSharedOptions(contest.command("weight"))
    .description("set how much the contest counts in the grade book, or a problem in its grades")
    .argument("<weight>", "from 0 to 100; the points and their maximum are multiplied by it", parseWeight)
    .option("-p, --problem <problem>", "a problem's letter or short name")
    .action(async (weight: number, options: SharedOptions & { readonly problem?: string }) => {
      const problem = options.problem ?? null;
      await withReading(options, async (api) => await api.call("weight", { problem, weight }));
      if (options.json === true) printJson({ type: "done" });
      else print(`Saved. See the result with: dikast ${problem === null ? "gradebook" : "grades"}`);
    });
  withSharedOptions(contest.command("withdraw"))
    .description("stop counting a problem, on the scoreboard and in the grades")
    .argument("<problem>", "its short name or its letter")
    .option("--reason <text>", "the reason, for the audit log", "")
    .option("--undo", "count it again")
    .action(async (named: string, options: SharedOptions & { readonly reason: string; readonly undo?: true }) => {
      const { problems } = await withApi(options, async (api) => await api.call("outline", {}));
      const found = problemNamed(problems, named);
      if (found === undefined)
        throw new CommandError("DIKAST_UNKNOWN_PROBLEM", `there is no problem ${printable(named)}`);
      const { id: problem, label } = found;
      const out = options.undo !== true;
      const done = `problem ${printable(label)} ${out ? "is withdrawn" : "counts again"}`;
      await sendAdminCommand(options, { type: "withdraw", problem, out, reason: options.reason }, done);
    });
}

function parseWeight(text: string): number {
  if (/^\d{1,3}(?:\.\d{1,6})?$/.test(text) && Number(text) <= 100) return Number(text);
  throw new InvalidArgumentError("Expected a number from 0 to 100, such as 2 or 0.5.");
}
