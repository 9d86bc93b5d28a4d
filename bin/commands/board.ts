/** `dikast board`: the scoreboard, as this node has it. */
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import type { Command } from "commander";
import type { ApiClient } from "../../src/api/client/index.ts";
import { withApi } from "../support/api.ts";
import { boardText } from "../support/board.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, jsonText, print } from "../support/output.ts";

interface BoardOptions extends SharedOptions {
  readonly watch?: true;
  readonly full?: true;
}

export function registerBoard(program: Command): void {
  withSharedOptions(program.command("board"))
    .description("show the scoreboard, folded from the committed log that this node has")
    .option("-w, --watch", "show it again whenever it changes")
    .option("--full", "behind the freeze; for the organizer and the sages only")
    .addHelpText("after", "\nExamples:\n  dikast board\n  dikast board --watch\n")
    .action(async (options: BoardOptions) => {
      await withApi(options, async (api) => {
        if (options.watch === true) await watch(api, options);
        else print(await look(api, options));
      });
    });
}

/** The freeze, and a rejudging that is applied, come without news of their own. */
const LOOK_MS = 5_000;
/** News that come together are one change. */
const TOGETHER_MS = 100;
const HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";

/** Draws the board anew in its place whenever it changes, or the terminal does; elsewhere the new one follows the last. */
async function watch(api: ApiClient, options: BoardOptions): Promise<void> {
  const isScreen = process.stdout.isTTY && options.json !== true;
  let shown = "";
  let drawing: Promise<void> | undefined;
  const draw = (): Promise<void> =>
    (drawing ??= (async () => {
      await delay(TOGETHER_MS);
      drawing = undefined;
      const text = await look(api, options);
      if (text === shown) return;
      shown = text;
      print(isScreen ? `${HOME_AND_CLEAR}${text}` : text);
    })());
  const fail = Promise.withResolvers<never>();
  const again = (): void => void draw().catch(fail.reject);
  const timer = setInterval(again, LOOK_MS);
  process.stdout.on("resize", again);
  again();
  try {
    await Promise.race([fail.promise, newsOf(api, again)]);
  } finally {
    clearInterval(timer);
    process.stdout.removeListener("resize", again);
  }
}

const NEWS: ReadonlySet<string> = new Set([
  "board-changed",
  "submission-accepted",
  "dead-letter",
  "latecomer",
  "roster",
  "contest-changed",
  "contest-ended",
]);

async function newsOf(api: ApiClient, onNews: () => void): Promise<void> {
  for await (const body of api.stream({ type: "subscribe" }))
    if (body.type === "notice" && NEWS.has(body.notice.type)) onNews();
}

async function look(api: ApiClient, { json, full }: BoardOptions): Promise<string> {
  const { board } = await api.request({ type: "board", full: full === true });
  // What an organizer sees is not frozen.
  if (full === true && board?.frozen === true)
    throw new CommandError(
      "DIKAST_NOT_AN_ORGANIZER",
      "only the organizer and the sages may look behind the freeze; `dikast board` shows what everybody sees",
    );
  if (json === true) return jsonText({ type: "board", board });
  return board === null ? "the contest has no board yet" : boardText(board);
}
