/** `dikast board`: the scoreboard. */
import process from "node:process";
import { type Command, Option } from "commander";
import { PART_ROWS_MAX } from "../../protocol/contest/index.ts";
import { ordinal } from "../../protocol/model/format.ts";
import { delay, setInterval } from "../../system/clock/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import { withApi, withReading } from "../support/api.ts";
import { concealmentAt } from "../support/hidden-board.ts";
import { boardText } from "../support/board.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, jsonText, print, printable, printNote } from "../support/output.ts";
import { checkAt, checkLine, listedDifferences } from "../support/result-check.ts";
import { boardStatusText, noteLines, notesAt } from "../support/results-age.ts";
import { IF_ORGANIZER_IS_LOST } from "../support/survival.ts";
import { warnUnknown } from "../support/unknown.ts";

interface BoardOptions extends SharedOptions {
  readonly watch?: true;
  readonly full?: true;
  readonly differences?: true;
  readonly ghosts?: true;
}

export function registerBoard(program: Command): void {
  withSharedOptions(program.command("board"))
    .description("show the scoreboard")
    .option("-w, --watch", "redraw it whenever it changes")
    .option("--full", "include results hidden by the freeze (organizers)")
    .addOption(new Option("--differences", "list what the organizers changed in the final results").conflicts("full"))
    .addOption(new Option("--ghosts", "include the teams of the real contest, if there is one").conflicts("json"))
    .addHelpText("after", "\nExamples:\n  dikast board\n  dikast board --watch\n")
    .action(async (options: BoardOptions) => {
      await (options.watch === true ? withApi : withReading)(options, async (api) => {
        if (options.watch === true) await watch(api, options);
        else show(await render(api, options), options);
      });
    });
}

/** The start of the freeze and an applied rejudging send no event, so the scoreboard is also polled. */
const POLL_INTERVAL_MS = 5_000;
/** Events within this time cause a single redraw. */
const DEBOUNCE_MS = 100;
const HOME_AND_CLEAR = "\u001b[H\u001b[2J\u001b[3J";

/** Redraws the scoreboard when it changes or the terminal is resized. In a pipe, each new version is appended. */
async function watch(api: ApiClient, options: BoardOptions): Promise<void> {
  const isScreen = process.stdout.isTTY && options.json !== true;
  let shown = "";
  let drawing: Promise<void> | undefined;
  const draw = (): Promise<void> =>
    (drawing ??= (async () => {
      await delay(DEBOUNCE_MS);
      drawing = undefined;
      const { text, age } = await render(api, options);
      // In a pipe, a later time alone is no new version.
      const version = isScreen ? text + age : text + age.replace(/, as of.*/, "");
      if (version === shown) return;
      shown = version;
      show({ text: isScreen ? `${HOME_AND_CLEAR}${text}` : text, age }, options);
    })());
  const fail = Promise.withResolvers<never>();
  const again = (): void => void draw().catch(fail.reject);
  const timer = setInterval(again, POLL_INTERVAL_MS);
  process.stdout.on("resize", again);
  again();
  try {
    await Promise.race([fail.promise, watchEvents(api, again)]);
  } finally {
    clearInterval(timer);
    process.stdout.removeListener("resize", again);
  }
}

const BOARD_EVENTS: ReadonlySet<string> = new Set([
  "board-changed",
  "submission-accepted",
  "dead-letter",
  "latecomer",
  "roster",
  "contest-changed",
  "contest-ended",
]);

async function watchEvents(api: ApiClient, onChange: () => void): Promise<void> {
  for await (const body of api.stream({ type: "subscribe" }))
    if (body.type === "notice" && BOARD_EVENTS.has(body.notice.type)) onChange();
}

interface Rendered {
  readonly text: string;
  /** Empty if there is no scoreboard. */
  readonly age: string;
}

function show({ text, age }: Rendered, { json }: BoardOptions): void {
  print(age === "" || json === true ? text : `${text}\n${age}`);
  if (age !== "" && json === true) printNote(`${age}\n`);
}

async function render(api: ApiClient, options: BoardOptions): Promise<Rendered> {
  const { json, full, differences, ghosts: withGhosts } = options;
  // The status comes first, so that the scoreboard is at least as recent as it claims.
  const { status } = await api.call("status", {});
  const check = await checkAt(api, status);
  if (differences === true) {
    if (json === true) return { text: jsonText({ type: "result-check", check }), age: "" };
    if (check !== null) return { text: [checkLine(check, false), ...listedDifferences(check)].join("\n"), age: "" };
    const text = status.final
      ? "this contest or its node is too old for that; use `dikast audit`"
      : "the results are not final yet";
    return { text, age: "" };
  }
  const checked = check === null ? [] : [checkLine(check)];
  const { board } = await api.request({ type: "board", full: full === true });
  // The node ignores `full` unless it is an organizer's.
  if (full === true && board?.frozen === true)
    throw new CommandError(
      "DIKAST_NOT_AN_ORGANIZER",
      `only organizers can see results hidden by the freeze; run \`dikast board\` without --full, or ${IF_ORGANIZER_IS_LOST}`,
    );
  const isEarlier = board?.frozen === true && (await api.call("node", {})).isEarlier === true;
  const age =
    board === null
      ? ""
      : [
          ...checked,
          ...noteLines(await notesAt(api, status)),
          boardStatusText(status, board.frozen, await concealmentAt(api, board.frozen), isEarlier),
        ].join("\n");
  if (json === true) return { text: jsonText({ type: "board", board }), age };
  if (board === null) return { text: "the scoreboard is not available yet", age };
  const request = { from: 0, count: withGhosts === true ? PART_ROWS_MAX : 0, full: full === true };
  const asked = api.call("ghost-board", request);
  const { ghosts = null, mayHaveGhosts } = (await (withGhosts ? asked : asked.catch(warnUnknown("the ghosts")))) ?? {};
  if (ghosts !== null) {
    const { name, rank, ranked, part } = ghosts;
    const place = `${rank === null ? "" : `you are ${ordinal(rank)} of `}${ranked}${rank === null ? " teams" : ""}`;
    const line = printable(`With the ghosts of ${name}: ${place}${withGhosts ? "" : "; --ghosts shows them"}`);
    return { text: boardText({ ...(withGhosts ? part.board : board), frozen: false }), age: `${line}\n${age}` };
  }
  if (withGhosts === true)
    throw new CommandError(
      "DIKAST_STANDINGS",
      mayHaveGhosts ? "ghosts come from the organizer's machines, and none answers" : "this contest has no ghosts",
    );
  return { text: boardText({ ...board, frozen: false }), age };
}
