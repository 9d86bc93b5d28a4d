/** Lays the screen out. It needs no colours: the selection has a mark, and every state has a word. */
import { SLOW_LINE_TEXT } from "../support/slow-line.ts";
import { rankText } from "../../protocol/contest/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { decisionText, isDisqualification } from "../../protocol/contest/index.ts";
import { statusLineOf } from "../../protocol/model/status-line.ts";
import type { Status } from "../../sessions/index.ts";
import { counted, printable, styled } from "../support/output.ts";
import { problemTitle } from "../support/problem-names.ts";
import { fitted, padded, widthOf, wrapText } from "../support/text-width.ts";
import { type ContestData, undeliveredIn } from "./contest-feed.ts";
import { messagesOf } from "./messages.ts";
import { type Pane, paneOf } from "./panes.ts";
import { ownRowIndex, sideLines, spread } from "./side.ts";
import type { Frame, Size } from "./terminal.ts";
import { type Dialog, oneLine, TABS, timeOfDay, type View } from "./view.ts";

const SMALLEST: Size = { columns: 40, rows: 14 };
/** On a narrower screen, the main pane takes the whole width. */
const SIDE_FROM_COLUMNS = 70;
const BORDER = " │ ";
const DIALOG_ROWS_MAX = 4;

export interface Layout {
  readonly frame: Frame;
  /** What scrolling needs to know. */
  readonly pane: Pane & { readonly rows: number };
}

export function layOut(view: View, size: Size): Layout {
  const { columns } = size;
  if (columns < SMALLEST.columns || size.rows < SMALLEST.rows) {
    const top = wrapText(
      `Enlarge the window to at least ${SMALLEST.columns}×${SMALLEST.rows + 1}, or press q to quit.`,
      columns,
    );
    const frame = { top: top.slice(0, size.rows), side: [], sideColumns: 0, main: [], bottom: [] };
    return { frame, pane: { lines: [], first: 0, total: 0, rows: 0 } };
  }
  const top = [headerLine(view, columns), tabsLine(view, columns)];
  const footer = view.dialog === undefined ? footerLines(view, columns) : dialogLines(view.dialog, columns);
  const rows = size.rows - top.length - footer.length - 1;
  const hasSide = columns >= SIDE_FROM_COLUMNS && view.tab !== "Scoreboard" && !view.showsHelp;
  const sideWidth = Math.min(36, Math.floor(columns * 0.32));
  const sideColumns = hasSide ? sideWidth + BORDER.length : 0;
  const pane = paneOf(view, columns - sideColumns, rows);
  const side = hasSide ? sideLines(view, sideWidth, rows).map((line) => padded(line, sideWidth) + BORDER) : [];
  const position = pane.total > rows ? ` ${pane.first + 1}-${pane.first + rows} of ${pane.total} ─` : "";
  const bottom = ["─".repeat(columns - position.length) + position, ...footer];
  const safe = (lines: readonly string[], width = columns): string[] =>
    lines.map((line) => fitted(harmless(line), width));
  const main = safe(pane.lines, columns - sideColumns);
  return {
    frame: { top: safe(top), side: safe(side), sideColumns, main, bottom: safe(bottom) },
    pane: { ...pane, rows },
  };
}

/** The last defence: nothing but a change of colour reaches the terminal, even if a field was not made printable. */
function harmless(line: string): string {
  // eslint-disable-next-line no-control-regex -- it finds our own colours
  const parts = line.split(/(\u001b\[\d{1,2}m)/);
  return parts
    .map((part, index) => (index % 2 === 1 ? part : printable(part.replaceAll(/[\t\n\u2028\u2029]/g, " "))))
    .join("");
}

function headerLine({ data, nowMs }: View, columns: number): string {
  const { status, info, board } = data;
  const own = board?.rows[ownRowIndex(data)];
  const rivals = board?.rows.filter(({ division }) => division === own?.division);
  const rank = own === undefined || own.rank === 0 ? "" : `rank ${rankText(own)} of ${rivals?.length}   `;
  const names = oneLine(`${status.name ?? "dikast"}${info.displayName ? ` - ${info.displayName}` : ""}`);
  return styled("inverse", ` ${spread(names, `${rank}${clockText(status, nowMs)}`, columns - 2)} `);
}

/** Seconds are shown only when they matter, so that an idle screen is rarely redrawn. */
const SECONDS_FROM_MS = 10 * 60_000;
const DAY_MS = 24 * 3_600_000;

function remaining(ms: number): string {
  if (ms >= 2 * DAY_MS) return `${Math.floor(ms / DAY_MS)} days`;
  if (ms >= SECONDS_FROM_MS) return formatDuration(ms - (ms % 60_000));
  const seconds = Math.max(0, Math.floor(ms / 1000));
  return `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, "0")}`;
}

function clockText(status: Status, machineNowMs: number): string {
  const { startsAt, endsAt, window, clock } = status;
  const { stage } = statusLineOf(status);
  const nowMs = machineNowMs + clock.offsetMs;
  if (stage === "final") return "results final";
  if (stage === "over") return "contest over";
  if (stage === "paused") return "paused";
  if (window?.mayStart === true) return "not begun";
  if (stage === "running") return endsAt === null ? "running" : `${remaining(endsAt - nowMs)} left`;
  return startsAt === null ? "not started" : `starts in ${remaining(startsAt - nowMs)}`;
}

function tabsLine({ tab, unread }: View, columns: number): string {
  const line = (isShort: boolean): string =>
    TABS.map((each, index) => {
      const name = isShort && each !== tab ? "" : ` ${each}`;
      const text = `${index + 1}${name}${each === "Messages" && unread > 0 ? ` (${unread} new)` : ""}`;
      return each === tab ? styled("bold", `[${text}]`) : ` ${text} `;
    }).join(isShort ? "" : " ");
  return widthOf(line(false)) <= columns ? line(false) : line(true);
}

function footerLines({ data, works, note, unread }: View, columns: number): readonly string[] {
  const latest = messagesOf({ data, works }).find(({ isFromJury }) => isFromJury);
  const message = latest === undefined ? "" : oneLine(`${timeOfDay(latest.at)} ${latest.heading}: ${latest.text}`);
  const actions = data.status.window?.mayStart === true ? ["b begin"] : ["e edit", "t test", "s submit"];
  const keys = ["←→ problem", "1-5 view", ...actions, "a ask", "? help", "q quit"];
  // A key and its meaning stay on one line.
  const keyLines = wrapText(keys.map((key) => key.replace(" ", "_")).join("  "), columns);
  return [
    unread > 0 ? styled(["bold", "yellow"], message) : message,
    ...wrapText(note === "" ? nodeText(data) : oneLine(note), columns, { splitsWords: true }).slice(0, DIALOG_ROWS_MAX),
    ...keyLines.map((line) => styled("dim", line.replaceAll("_", " "))),
  ];
}

function nodeText(data: ContestData): string {
  const { isConnected, status, info } = data;
  const count = undeliveredIn(data);
  const undelivered = count === 0 ? "" : `${counted(count, "submission is", "submissions are")} not delivered yet. `;
  const slow = status.isConnectionSlow && SLOW_LINE_TEXT;
  const disqualification = data.decisions?.find(isDisqualification);
  const { alert } = statusLineOf<string>(status, {
    offline:
      !isConnected &&
      `${undelivered}Your node is not running. Start it with \`dikast join\`, and this screen continues.`,
    disqualified: disqualification && decisionText(disqualification, String),
    undelivered: count > 0 && `${undelivered}Keep your node running. ${slow ?? ""}`.trimEnd(),
    machine: info.batteryWarning ?? info.diskWarning ?? info.versionWarning,
    slow,
    waiting: status.waits,
  });
  if (alert !== null) return styled(isConnected ? "yellow" : "red", oneLine(alert));
  if (status.evaluating + status.queued === 0) return "Your node is idle.";
  const waiting = status.queued === 0 ? "" : `, and has ${status.queued} more waiting`;
  return `Your node is judging ${counted(status.evaluating, "submission")}${waiting}.`;
}

function dialogLines(dialog: Dialog, columns: number): readonly string[] {
  const lines = (text: string): string[] => wrapText(printable(text), columns, { splitsWords: true });
  if (dialog.type === "confirm")
    return [
      ...lines(dialog.question)
        .slice(0, DIALOG_ROWS_MAX)
        .map((line) => styled("bold", line)),
      "y yes  n no",
    ];
  const about = dialog.problem === undefined ? "the contest" : problemTitle(dialog.problem);
  return [
    styled("bold", `Ask the organizers about ${oneLine(about)}:`),
    ...lines(`${dialog.text}_`).slice(-DIALOG_ROWS_MAX),
    "Enter send  Tab other topic  Esc cancel",
  ];
}
