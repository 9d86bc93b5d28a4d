/** `dikast contest outage` and `dikast contest import-work`. */
import { readFile, stat } from "node:fs/promises";
import { type Command, Option } from "commander";
import { formatDuration } from "../../../protocol/model/format.ts";
import { WORK_FILE_CHARACTERS_MAX } from "../../../protocol/model/work-file.ts";
import { withApi, withReading } from "../../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { CommandError, counted, print, printable, printJson } from "../../support/output.ts";
import { formatTime } from "../../../system/platform/index.ts";
import { hinted } from "../../support/command-scope.ts";

interface OutageOptions extends SharedOptions {
  readonly giveBack?: true;
  readonly accept?: true;
}

const ABSENCES = {
  "not-back": "has not been back, so work may be missing",
  "other-device": "is back only on another device, so work may be missing",
  "never-seen": "never connected",
} as const;

export function registerRescue(contest: Command): void {
  withSharedOptions(contest.command("outage"))
    .description("show who was affected while this machine was off, and decide about it")
    .option("--give-back", "give everyone the time that they lost")
    .addOption(new Option("--accept", "keep the results as they are").conflicts("giveBack"))
    .action(runOutage);
  withSharedOptions(contest.command("import-work"))
    .description("import the work that a guest's page saved during an outage")
    .argument("<file>", "the file that the page saved")
    .action(runImport);
}

async function runOutage(options: OutageOptions): Promise<void> {
  if (options.giveBack === true)
    await withApi(options, async (api) => await api.call("answer-outage", { answer: "give-back" }));
  const { outage, holdsFinalTests } = await withReading(options, async (api) => {
    if (options.accept === true) await api.call("answer-outage", { answer: "accept" });
    return await api.call("grade-caveats", {});
  });
  if (options.json === true) return printJson({ type: "outage", outage, holdsFinalTests });
  if (options.giveBack === true) print("Everyone has got their lost time back.");
  if (outage === null) return print("No outage is open.");
  for (const { from, until } of outage.outages)
    print(`dikast was off for ${formatDuration(until - from)}, until ${formatTime(until)}.`);
  for (const { name, lostMs, absence } of outage.teams) {
    const facts = [lostMs > 0 && `lost ${formatDuration(lostMs)}`, absence && ABSENCES[absence]];
    print(`  ${printable(name)}: ${facts.filter(Boolean).join("; ")}`);
  }
  if (holdsFinalTests) print("Any hidden tests wait for your answer.");
  if (outage.teams.some(({ lostMs }) => lostMs > 0))
    print(hinted("To give the time back: dikast contest outage --give-back"));
  print(hinted("To keep the results as they are: dikast contest outage --accept"));
}

async function runImport(path: string, options: SharedOptions): Promise<void> {
  if ((await stat(path)).size > WORK_FILE_CHARACTERS_MAX)
    throw new CommandError("DIKAST_TOO_LONG", `${path} is too large to be a file of saved work`);
  const file = await readFile(path, "utf8");
  const reply = await withApi(options, async (api) => await api.call("import-work", { file }));
  const { names, submissions, drafts, refusals } = reply;
  if (refusals.length > 0) process.exitCode = 1;
  if (options.json === true) return printJson(reply);
  const authors = names.length === 0 ? "" : ` of ${printable(names.join(", "))}`;
  print(`Imported ${counted(submissions, "submission")} and ${counted(drafts, "draft")}${authors}.`);
  for (const reason of refusals) print(`Not imported: ${printable(reason)}`);
}
