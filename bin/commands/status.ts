/** `dikast status`: each contest's stage, what is open, and the next command. */
import type { Command } from "commander";
import { currentTime } from "../../system/clock/index.ts";
import {
  type ApiClient,
  type ApiCommand,
  collectOverview,
  ifUnavailable,
  type Overview,
} from "../../src/api/client/index.ts";
import { checked, withApi, withApiAt } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { counted, print, printable, printJson, table } from "../support/output.ts";
import { isFinished, type KnownContest, phaseOf, scheduleIn } from "../../src/node/config/index.ts";
import { labelOf, resumeCommand, titleOf } from "../support/contests.ts";
import { dataDirSuffix, decideHint, savedItemCount, unnamedContests } from "../support/other-contests.ts";
import { noteUnknown, warnUnknown } from "../support/unknown.ts";
import { printOverview, stageRows, workRows } from "../support/status-text.ts";

interface StatusOptions extends SharedOptions {
  readonly verbose?: true;
}

export function registerStatus(program: Command): void {
  withSharedOptions(program.command("status"))
    .description("show each contest's stage, what is open, and what to do next")
    .option("--verbose", "also show your node's address, network, leaders, clock and resources")
    .addHelpText("after", "\nExample:\n  dikast status --json | jq .status.phase\n")
    .action(async (options: StatusOptions) => {
      if (options.json === true)
        return printJson(jsonOf(await withApi(options, async (api) => await overviewAt(api, true))));
      let shown: string | undefined;
      try {
        const overview = await withApi(options, overviewAt);
        shown = overview.node.contest;
        printOverview(overview, options.verbose === true);
      } finally {
        // The list helps most if none of the contests is running, or if several could be meant.
        await printOthers(unnamedContests(options).filter(({ contest }) => contest !== shown));
      }
    });
}

async function overviewAt(api: ApiClient, isBrief = false): Promise<Overview> {
  const overview =
    (await api.request({ type: "overview", isBrief }).catch(ifUnavailable(undefined))) ??
    (await collectOverview(async (type) => checked(await api.request({ type } as ApiCommand)), isBrief));
  for (const { what, reason } of overview.unknown) noteUnknown(what, reason);
  return overview;
}

function jsonOf(overview: Overview) {
  const { status, node, network, standbys, successors, forum, doubts, resources, unknown } = overview;
  return {
    type: "status",
    status,
    node,
    network,
    risk: standbys?.risk,
    precautions: standbys?.precautions,
    secondPaths: standbys?.secondPaths,
    inCharge: overview["in-charge"]?.machines,
    successors: successors?.isLastSage === true ? successors.nodes : undefined,
    forum: forum?.url ? forum : undefined,
    doubts: doubts?.doubts ?? [],
    resources: resources && { use: resources.use, limits: resources.limits },
    unknown: unknown.length > 0 ? unknown : undefined,
  };
}

async function printOthers(others: readonly KnownContest[]): Promise<void> {
  const done = others.filter((known) => !known.isRunning && isFinished(known.directory) && savedItemCount(known) === 0);
  for (const known of others.filter((each) => !done.includes(each))) {
    const rows = known.isRunning ? await runningRows(known) : closedRows(known);
    if (rows !== undefined) print(`\n${table(rows)}`);
  }
  if (done.length > 0)
    print(`\n${counted(done.length, "finished contest is", "finished contests are")} closed: dikast contest list`);
}

async function runningRows(known: KnownContest): Promise<string[][] | undefined> {
  const overview = await withApiAt(known.directory, overviewAt).catch(warnUnknown(`the state of ${titleOf(known)}`));
  return overview && [...stageRows(overview), ...workRows(overview, labelOf(known.directory))];
}

function closedRows(known: KnownContest): string[][] {
  const schedule = scheduleIn(known.directory);
  const next = isFinished(known.directory)
    ? `answer ${decideHint(known, savedItemCount(known))}`
    : `resume it: ${resumeCommand(known)}${dataDirSuffix(known.directory)}`;
  return [
    ["contest", printable(known.name ?? "not known yet")],
    ["phase", `${schedule === undefined ? "not known" : phaseOf(schedule, currentTime())}, closed on this machine`],
    ["next", next],
  ];
}
