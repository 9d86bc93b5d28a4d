/**
 * The organizer's commands that steer a running contest, such as `dikast contest pause`, and `dikast contest state`.
 * Each command is signed and written to the contest's log. `life` is the node's view of the contest's course (its
 * times, pauses and open work), and `life.mayOrder` says whether this node may give commands.
 *
 * A *dead letter* is a submission that no cluster of judges could judge. A *delayed* submission claims a much earlier
 * time than the one at which it counts. `confirmation` is the sentence that is printed when a command has succeeded.
 */
import type { Command } from "commander";
import { currentTime } from "../../../system/clock/index.ts";
import type { AdministrationView } from "../../../sessions/index.ts";
import { ask, withApi } from "../../support/api.ts";
import { type Concealment, concealmentAt } from "../../support/hidden-board.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { signedDuration } from "../../support/durations.ts";
import { byPrefix, FORCE_HELP, sendAdminCommand, sendIrreversibleCommand } from "../../support/admin-commands.ts";
import { CommandError, counted, print, printable, printJson, shortId, styled, table } from "../../support/output.ts";
import { registerExtraTime, registerRestartWindow } from "../homework.ts";
import { registerDisqualify } from "../team/disqualify.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import { printEarlyState, registerSchedule } from "./before-start.ts";
import { registerClock } from "./clock.ts";
import { mergeText } from "./merges.ts";
import { registerHeld, registerTimes, reviewAt, revisionLines } from "./older/index.ts";
import { registerSettle } from "./settle.ts";
import { confirmationLines, registerFinalize } from "./finalize.ts";
import { queuedCommandLines } from "../../support/queued-commands.ts";
import { openItemLines, openItemsText } from "../../support/open-items.ts";
import { formatTime } from "../../../system/platform/index.ts";
import { titlesAt } from "../../support/problem-names.ts";
import { warnUnknown } from "../../support/unknown.ts";

/** The end cannot be moved into the past, so the command needs some time to reach the log. */
const END_DELAY_MS = 5_000;

export function registerAdministration(contest: Command): void {
  withSharedOptions(contest.command("state"))
    .description("show the contest's state: who is ready for its start, or what prevents finalizing it")
    .action(printState);

  withSharedOptions(contest.command("extend"))
    .description("move the end: 10m later, -5m sooner; can reopen a contest that has just ended")
    .argument("<duration>", "10m, 90s, 1h30m, -5m")
    // `-5m` is a duration, not an option.
    .allowUnknownOption()
    .action(async (text: string, options: SharedOptions) => {
      const confirmation = async (): Promise<string> => {
        const { hasLobby, durationMs } = (await ask(options, { type: "status" })).status;
        if (hasLobby === true) return `the contest now lasts ${formatDuration(durationMs ?? 0)}`;
        const { endsAt } = (await ask(options, { type: "life" })).life;
        return endsAt === null ? "the contest's length has changed" : `the contest now ends at ${formatTime(endsAt)}`;
      };
      await sendAdminCommand(options, { type: "extend", byMs: signedDuration(text) }, confirmation);
    });

  withSharedOptions(contest.command("end"))
    .description("end the contest in five seconds; `extend` can reopen it")
    .action(endNow);

  registerSchedule(contest);
  registerClock(contest);
  registerExtraTime(contest);
  registerRestartWindow(contest);
  registerSettle(contest);
  registerHeld(contest);
  registerTimes(contest);

  withSharedOptions(contest.command("pause"))
    .description("stop the contest's clock: no submissions until you resume; the end moves by the length of the pause")
    .option("--reason <text>", "shown to all participants", "")
    .action(async (options: SharedOptions & { readonly reason: string }) => {
      await sendAdminCommand(options, { type: "pause", reason: options.reason }, "the contest is paused");
    });
  registerPlainCommand(contest, "resume", "resume a paused contest", "the contest is resumed");
  registerPlainCommand(contest, "freeze", "freeze the public scoreboard now", "the scoreboard is frozen");

  withSharedOptions(contest.command("unfreeze"))
    .description("reveal the scoreboard, after the end or after a manual freeze")
    .option("--force", FORCE_HELP)
    .action(async (options: SharedOptions & { readonly force?: true }) => {
      await sendIrreversibleCommand(options, { type: "unfreeze" }, async () => {
        const { frozenFrom } = (await ask(options, { type: "life" })).life;
        if (frozenFrom === null) return "the scoreboard shows all results";
        return `the scoreboard shows the results until ${formatTime(frozenFrom)}, when the scheduled freeze began`;
      });
    });

  registerDisqualify(contest);
  withSharedOptions(contest.command("accept-time"))
    .description("count a delayed submission at the time that its submitter claims; without an id, list them")
    .argument("[submission]", "the beginning of its id")
    .option("--reason <text>", "the reason, for the audit log", "")
    .action(async (idPrefix: string | undefined, options: SharedOptions & { readonly reason: string }) => {
      const { delayed = [] } = (await ask(options, { type: "life" })).life;
      if (idPrefix === undefined) return await listDelayed(delayed, options);
      const { submission, claimedAt } = byPrefix(delayed, (entry) => entry.submission, idPrefix, "delayed submission");
      const confirmation = `submission ${submission.slice(0, 8)} now counts at ${formatTime(claimedAt)}`;
      await sendAdminCommand(
        options,
        { type: "accept-time", submission, at: claimedAt, reason: options.reason },
        confirmation,
      );
    });
  registerFinalize(contest);
}

async function printState(options: SharedOptions): Promise<void> {
  const { status } = await ask(options, { type: "status" });
  // The council, which keeps the log, is formed at the start.
  const isBeforeStart = (status.phase === "waiting" || status.phase === "joining") && status.council.length === 0;
  if (isBeforeStart) return await withApi(options, async (api) => await printEarlyState(api, status, options));

  const { life } = await ask(options, { type: "life" });
  // Organizers also see the work that has arrived late. A node of an earlier release does not know the operation.
  const lateWork = life.mayOrder ? await reviewAt(options).catch(warnUnknown("what has arrived late")) : undefined;
  if (options.json === true)
    return printJson({ type: "life", life, ...(lateWork && { review: lateWork.review, claims: lateWork.claims }) });

  const concealment = await withApi(options, async (api) => await concealmentAt(api, life.frozenFrom !== null));
  const lines = [
    stateText(life, concealment),
    ...(life.mayOrder ? await confirmationLines(options) : []),
    ...(lateWork === undefined ? [] : revisionLines(lateWork)),
    ...(life.mayOrder ? await openLines(options, life) : []),
  ];
  print(lines.join("\n"));
}

async function endNow(options: SharedOptions): Promise<void> {
  const { life } = await ask(options, { type: "life" });
  if (life.paused) throw new CommandError("DIKAST_PAUSED", "the contest is paused; resume it first");
  // How far the end must move. It is negative unless the contest would end sooner anyway.
  const byMs = Math.round(currentTime() + END_DELAY_MS - (life.endsAt ?? 0));
  if (byMs >= 0) throw new CommandError("DIKAST_OVER", "the contest is over, or ends within five seconds");

  const confirmation = "the contest ends in five seconds";
  try {
    await sendAdminCommand(options, { type: "end" }, confirmation);
  } catch (error) {
    // A running 0.5.0 cannot work out the new end itself.
    if ((error as { readonly code?: string }).code !== "DIKAST_LOCKED") throw error;
    await sendAdminCommand(options, { type: "extend", byMs }, confirmation);
  }
}

/** Registers a command that takes no arguments. */
function registerPlainCommand(
  contest: Command,
  type: "resume" | "freeze",
  description: string,
  confirmation: string,
): void {
  withSharedOptions(contest.command(type))
    .description(description)
    .action(async (options: SharedOptions) => {
      await sendAdminCommand(options, { type }, confirmation);
    });
}

/** Lists what still needs the organizer's attention. */
async function openLines(options: SharedOptions, life: AdministrationView): Promise<readonly string[]> {
  return await withApi(options, async (api) => {
    if (life.over) return ["", ...(await openItemLines(api, life.finalized !== null))];
    // A node of an earlier release does not know the operation.
    const reply = await api
      .call("open-items", { previews: true, joinsOutages: true })
      .catch(warnUnknown("what is still open"));
    const items = reply?.items.filter(({ kind }) => kind !== "running") ?? [];
    return items.length > 0 ? ["", openItemsText(items)] : [];
  });
}

/** The table of `dikast contest state`. `concealment` is the word for a scoreboard that does not show all results. */
function stateText(life: AdministrationView, concealment: Concealment): string {
  const { unfinished } = life;
  const phase =
    life.finalized !== null ? "final" : life.over ? "over" : life.paused ? styled("yellow", "paused") : "running";
  const rows: string[][] = [
    ["contest", `${phase}${life.pausedFor === "" ? "" : `: ${printable(life.pausedFor)}`}`],
    ["start", formatTime(life.startsAt)],
    ["end", life.endsAt === null ? "moves along while it is paused" : formatTime(life.endsAt)],
    ["board", life.frozenFrom === null ? "open" : `${concealment} since ${formatTime(life.frozenFrom)}`],
    ["unjudged", `${unfinished.unjudged}`],
    ["dead letters", `${life.deadLetters.length}`],
    ["rejudgings", `${unfinished.rejudgings} open, ${counted(life.waiting, "submission waits", "submissions wait")}`],
    ["disputes", `${unfinished.disputes} open`],
    ["questions", `${unfinished.unanswered} of ${life.questions} unanswered`],
    ["notices", `${life.notices}`],
  ];

  // The remaining rows appear only where they apply.
  for (const { node, displayName, reason } of life.disqualified) {
    rows.push([
      "disqualified",
      `${printable(displayName)} (${shortId(node)})${reason === "" ? "" : `: ${printable(reason)}`}`,
    ]);
  }
  if (life.finalized !== null) rows.push(["finalized", formatTime(life.finalized.at)]);
  if (life.mayOrder)
    rows.push(["sources", life.uncollected === 0 ? "all here" : `${life.uncollected} still to be fetched`]);
  if (life.cutOff !== undefined)
    rows.push(["machines", styled("yellow", `only ${life.cutOff.reachable} of ${life.cutOff.members} can be reached`)]);
  return [table(rows), ...queuedCommandLines(life), ...(life.merges ?? []).map(mergeText)].join("\n\n");
}

async function listDelayed(delayed: NonNullable<AdministrationView["delayed"]>, options: SharedOptions): Promise<void> {
  if (options.json === true) return printJson({ type: "delayed", delayed });
  if (delayed.length === 0) print("no submission claims an earlier time");

  const titleOf = await withApi(options, titlesAt);
  for (const { submission, displayName, problem, claimedAt, receivedAt, practice } of delayed) {
    const [claimed, received] = [claimedAt, receivedAt].map((at) => formatTime(at));
    print(
      `${submission.slice(0, 8)}  ${printable(displayName)}  ${titleOf(problem)}  claims ${claimed}, received ${received}${practice ? " (after the end)" : ""}`,
    );
  }
}
