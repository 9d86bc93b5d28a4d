/** Contest milestones. They are found by comparing two readings of the clock, because most of them send no message. */
import { formatDuration } from "../../../protocol/model/format.ts";
import type { Status } from "../../../sessions/index.ts";
import type { Concealment } from "../hidden-board.ts";
import { styled } from "../output.ts";
import { formatTime, formatTimeOfDay } from "../../../system/platform/index.ts";
import { hinted } from "../command-scope.ts";

export type ClockStatus = Pick<
  Status,
  "name" | "phase" | "startsAt" | "endsAt" | "durationMs" | "hasLobby" | "paused" | "frozen" | "final" | "registered"
>;

/** One reading of the contest clock. */
export interface ClockReading {
  readonly status: ClockStatus;
  readonly atMs: number;
  readonly concealment?: Concealment;
}

const MINUTE_MS = 60_000;
const DATED_FROM_MS = 12 * 60 * MINUTE_MS;
const LEFT_MINUTES = [60, 30, 10, 5, 1];

/** Lines for what has happened since `last`, which is undefined on the first reading. */
export function milestones(
  last: ClockReading | undefined,
  { status: now, atMs, concealment = "frozen" }: ClockReading,
): readonly string[] {
  const before = last?.status;
  const lines: string[] = [];
  const name = now.name ?? "the contest";
  if (now.phase === "waiting" && now.startsAt !== null && now.startsAt !== before?.startsAt && atMs < now.startsAt)
    lines.push(`${name} starts at ${clock(now.startsAt, atMs)}, in ${formatDuration(now.startsAt - atMs)}`);
  // A returning contestant's first reading may already have a new length.
  const knownMs = before?.hasLobby === true ? before.durationMs : null;
  if (now.hasLobby === true && now.durationMs !== null && now.durationMs !== knownMs)
    lines.push(`${name} ${knownMs === null ? "lasts" : "now lasts"} ${formatDuration(now.durationMs)}`);
  const begins = now.phase === "running" && before?.phase !== "running";
  const change = before?.phase === "ended" ? "has been extended" : "has started";
  if (begins) lines.push(styled("bold", `${name} ${before === undefined ? "is running" : change}${until(now, atMs)}`));
  if (before !== undefined && !begins && now.phase === "running") {
    if (now.paused !== before.paused)
      lines.push(styled("yellow", now.paused ? "the contest is paused" : `the contest has resumed${until(now, atMs)}`));
    else if (now.endsAt !== before.endsAt && now.endsAt !== null && before.endsAt !== null)
      lines.push(styled("bold", `the schedule has changed${until(now, atMs)}`));
  }
  if (now.frozen && before?.frozen !== true)
    lines.push(styled("cyan", `the scoreboard is ${concealment}; you still see your own verdicts here`));
  if (!now.frozen && before?.frozen === true)
    lines.push(styled("cyan", `the scoreboard is ${concealment === "frozen" ? "unfrozen" : "revealed"}`));
  if (last !== undefined && !begins) lines.push(...timeLeft(last, now, atMs));
  if (now.phase === "ended" && before?.phase !== "ended")
    lines.push(styled("bold", `${name} is over; new submissions count as practice`));
  if (now.final && before?.final !== true) lines.push(styled("bold", hinted("the results are final: dikast board")));
  return lines;
}

/** Reports each mark once, however long ago the last reading was. */
function timeLeft(last: ClockReading, now: ClockStatus, atMs: number): readonly string[] {
  const { endsAt } = now;
  if (now.phase !== "running" || now.paused || endsAt === null || endsAt !== last.status.endsAt) return [];
  const passed = LEFT_MINUTES.map((minutes) => minutes * MINUTE_MS).filter(
    (mark) => endsAt - last.atMs > mark && endsAt - atMs <= mark,
  );
  // A laptop that was asleep may be far past the mark, so the line has the real time.
  return passed.length === 0 || endsAt <= atMs ? [] : [`${formatDuration(endsAt - atMs)} left`];
}

function until({ endsAt }: ClockStatus, atMs: number): string {
  return endsAt === null ? "" : `; it ends at ${clock(endsAt, atMs)} (${formatDuration(endsAt - atMs)} left)`;
}

/** A time that is far away gets its date. */
function clock(at: number, nowMs: number): string {
  return at - nowMs < DATED_FROM_MS ? formatTimeOfDay(at, at).slice(0, 5) : formatTime(at);
}
