/**
 * `dikast status`: shows each contest's stage, what is open, and the next command. The contest that the options select
 * is shown in full, and the other contests of this machine get a few rows each.
 *
 * An *overview* is everything that a node reports about one contest. A contest is *closed* if its node is not running
 * on this machine. *Open items* are what its organizer still has to decide.
 */
import type { Command } from "commander";
import { currentTime } from "../../system/clock/index.ts";
import type { ApiClient, Overview } from "../../src/api/client/index.ts";
import { withApi, withApiAt } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { counted, print, printable, printJson, table } from "../support/output.ts";
import { isFinished, isKnownAsEarlier, type KnownContest, phaseOf, scheduleIn } from "../../src/node/config/index.ts";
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

      let shownContest: string | undefined;
      try {
        const overview = await withApi(options, overviewAt);
        shownContest = overview.node.contest;
        printOverview(overview, options.verbose === true);
      } finally {
        // The list helps most if none of the contests is running, or if several could be meant.
        await printOtherContests(unnamedContests(options).filter(({ contest }) => contest !== shownContest));
      }
    });
}

/** `isBrief` asks only for the parts that `--json` prints. */
async function overviewAt(api: ApiClient, isBrief = false): Promise<Overview> {
  const overview = await api.request({ type: "overview", isBrief });
  for (const { what, reason } of overview.unknown) noteUnknown(what, reason);
  return overview;
}

/**
 * The output of `--json`. `standbys` says what happens if this machine is lost. `doubts` are what this machine has not
 * heard from others, and `unknown` lists the parts that could not be fetched.
 */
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
    majority: overview["result-notes"]?.majority,
    resources: resources && { use: resources.use, limits: resources.limits },
    unknown: unknown.length > 0 ? unknown : undefined,
  };
}

async function printOtherContests(contests: readonly KnownContest[]): Promise<void> {
  // Contests that are closed, finished and without open items are only counted.
  const finished = contests.filter(
    (contest) =>
      !contest.isRunning &&
      (isKnownAsEarlier(contest.directory) || (isFinished(contest.directory) && savedItemCount(contest) === 0)),
  );
  for (const contest of contests.filter((contest) => !finished.includes(contest))) {
    const rows = contest.isRunning ? await runningRows(contest) : closedRows(contest);
    if (rows !== undefined) print(`\n${table(rows)}`);
  }
  if (finished.length > 0)
    print(`\n${counted(finished.length, "finished contest is", "finished contests are")} closed: dikast contest list`);
}

async function runningRows(contest: KnownContest): Promise<string[][] | undefined> {
  const overview = await withApiAt(contest.directory, overviewAt).catch(
    warnUnknown(`the state of ${titleOf(contest)}`),
  );
  return overview && [...stageRows(overview), ...workRows(overview, labelOf(contest.directory))];
}

function closedRows(contest: KnownContest): string[][] {
  const schedule = scheduleIn(contest.directory);
  // A finished contest gets here only if it has open items.
  const next = isFinished(contest.directory)
    ? `answer ${decideHint(contest, savedItemCount(contest))}`
    : `resume it: ${resumeCommand(contest)}${dataDirSuffix(contest.directory)}`;
  return [
    ["contest", printable(contest.name ?? "not known yet")],
    ["phase", `${schedule === undefined ? "not known" : phaseOf(schedule, currentTime())}, closed on this machine`],
    ["next", next],
  ];
}
