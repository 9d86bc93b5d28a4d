/** `dikast contest finalize`: waits for the confirmations, and declares the results final. */
import process from "node:process";
import type { Command } from "commander";
import { setInterval } from "../../../system/clock/index.ts";
import type { ConfirmationProgress } from "../../../sessions/index.ts";
import type { CheckProgress } from "../../../src/api/views/index.ts";
import { confirmationsText } from "../../../protocol/model/confirmation-counts.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import { sendAdminCommand, sendIrreversibleCommand } from "../../support/admin-commands.ts";
import { ask, withApi } from "../../support/api.ts";
import { canAsk, confirm } from "../../support/confirm.ts";
import { type SharedOptions, withSharedOptions } from "../../support/options.ts";
import { columns, CommandError, counted, fitted, print, printable } from "../../support/output.ts";
import { formatTime } from "../../../system/platform/index.ts";
import { hinted } from "../../support/command-scope.ts";
import { warnUnknown } from "../../support/unknown.ts";

interface FinalizeOptions extends SharedOptions {
  readonly withholdKeys?: true;
  readonly skipConfirmations?: true;
  readonly acceptTimes?: true;
  readonly force?: true;
}

type Progress = ConfirmationProgress & { readonly checking?: CheckProgress };

/** A terminal's line is redrawn, whereas a log gets a new line each time. */
const REDRAW_MS = 500;
const LOG_LINE_MS = 10_000;
const BAR_WIDTH = 10;
const CLEAR_LINE = "\r\u001B[K";

export function registerFinalize(contest: Command): void {
  withSharedOptions(contest.command("finalize"))
    .description(
      "declare the results final and sign the scoreboard; nothing may be open that could change a rank or a grade. Repeat it to include work that arrived later",
    )
    .option("--withhold-keys", "keep hidden tests and sources secret, as a class always does")
    .option("--skip-confirmations", "do not wait until your machines have confirmed the contestants' verdicts")
    .option(
      "--accept-times",
      "first accept the times that delayed submissions claim, if they arrived after the last finalization",
    )
    .option("--force", "do it despite open items, which the results then name, and machines that may have more")
    .action(finalize);
}

async function finalize(options: FinalizeOptions): Promise<void> {
  const { withholdKeys, skipConfirmations = false } = options;
  if (options.acceptTimes === true) await acceptTimes(options);
  const isAttended = options.json !== true && canAsk();
  const send = async (choice: { readonly skipConfirmations?: boolean }): Promise<void> =>
    await sendIrreversibleCommand(
      options,
      { type: "finalize", ...(withholdKeys && { withholdKeys }), ...choice },
      "the results are final; save them with dikast export --archive FILE",
      () => showProgress(options),
    );
  try {
    // Without a choice, the node only warns if its judges have stopped.
    await send(isAttended || skipConfirmations ? { skipConfirmations } : {});
  } catch (error) {
    if (!isAttended || (error as { readonly code?: string }).code !== "DIKAST_UNCONFIRMED") throw error;
    if ((await confirm(`${printable((error as Error).message)}.\nFinalize anyway?`)) !== true)
      throw new CommandError("DIKAST_UNCONFIRMED", "nothing was changed");
    await send({ skipConfirmations: true });
  }
  if (options.json === true) return;
  const progress = await progressAt(options);
  if (progress !== undefined && progress.verdicts > 0) print(confirmationsText(progress));
  const { life } = await ask(options, { type: "life" });
  if (life.frozenFrom !== null)
    print(hinted("participants cannot see the final scoreboard yet; reveal it with: dikast contest unfreeze"));
}

/** The claims that an earlier finalization passed over stay as they are. */
async function acceptTimes(options: SharedOptions): Promise<void> {
  const { delayed = [] } = (await ask(options, { type: "life" })).life;
  const undecided = delayed.filter(({ wasPassedOver }) => wasPassedOver !== true);
  for (const { submission, displayName, claimedAt: at } of undecided) {
    const done = `submission ${submission.slice(0, 8)} of ${printable(displayName)} counts at ${formatTime(at)}`;
    await sendAdminCommand(options, { type: "accept-time", submission, at, reason: "" }, done);
  }
}

/** Undefined if the node does not answer. */
async function progressAt(options: SharedOptions): Promise<Progress | undefined> {
  return await withApi(options, async (api) => await api.call("confirmations", {})).catch(
    warnUnknown("how many verdicts are confirmed"),
  );
}

/** Returns the function that stops it. */
function showProgress(options: SharedOptions): () => void {
  const { isTTY } = process.stderr;
  let state: "empty" | "drawn" | "stopped" = "empty";
  const draw = async (): Promise<void> => {
    const progress = await progressAt(options);
    if (state === "stopped" || progress === undefined) return;
    const line = lineFor(progress);
    if (line === undefined) return;
    if (state === "empty" && progress.checking === undefined)
      process.stderr.write("confirming the verdicts; to finalize without that, add --skip-confirmations\n");
    state = "drawn";
    process.stderr.write(isTTY ? CLEAR_LINE + fitted(line, columns() - 1) : `${line}\n`);
  };
  const timer = setInterval(() => void draw(), isTTY ? REDRAW_MS : LOG_LINE_MS);
  return () => {
    clearInterval(timer);
    if (state === "drawn" && isTTY) process.stderr.write(CLEAR_LINE);
    state = "stopped";
  };
}

/** Undefined if the node waits for nothing that can be counted. */
export function lineFor(progress: Progress): string | undefined {
  if (progress.checking === undefined) return progress.waiting === 0 ? undefined : progressLine(progress);
  const { done, total } = progress.checking;
  return `${barOf(done, total)} checking the final results: ${done} of ${counted(total, "team")}`;
}

export function progressLine(progress: ConfirmationProgress): string {
  const { confirmed, verdicts } = progress;
  return `${barOf(confirmed, verdicts)} ${confirmed} of ${verdicts}, ${waitText(progress)}`;
}

function barOf(done: number, total: number): string {
  return `[${"#".repeat(Math.floor((BAR_WIDTH * done) / Math.max(1, total))).padEnd(BAR_WIDTH, "-")}]`;
}

function waitText({ waitsFor, waiting, remainingMs }: ConfirmationProgress): string {
  const time = `about ${formatDuration(Math.max(1000, remainingMs))}`;
  if (waitsFor === "log") return `the contestants' machines have left; continuing alone in ${time}`;
  if (waitsFor === "sources") return `waiting for the sources of ${counted(waiting, "submission")}`;
  if (waitsFor === "other-machines") return `waiting for your other machines, ${time} left`;
  return `${time} left`;
}
