/** The start, the end and the freeze, each of which can be written in several ways. */
import { CONTEST_DURATION_MAX_MS, CONTEST_SETTINGS } from "../../../protocol/contest/settings/index.ts";
import { formatDurationText, parseDurationMs } from "../../../protocol/model/duration-text.ts";
import type { ContestStart } from "../contest-model.ts";
import type { Warn } from "../errors.ts";
import type { YamlMap, YamlValue } from "../yaml.ts";
import { readDuration, readInstant, TIME_EXAMPLE, warnIfNoUnit } from "./values.ts";

export function readStart(value: YamlValue | undefined): ContestStart {
  if (value === undefined) return { type: "unset" };
  const delay = /^(?:\+|in )(.*)$/i.exec(value.string())?.[1];
  const inMs = delay === undefined ? undefined : parseDurationMs(delay);
  if (inMs !== undefined && inMs <= CONTEST_DURATION_MAX_MS) return { type: "relative", inMs };
  return { type: "absolute", epochMs: readInstant(value, `${TIME_EXAMPLE}, or a delay such as "+30s"`) };
}

/** The duration that `end_time` implies. */
export function readEnd(value: YamlValue | undefined, start: ContestStart, warn: Warn): number | undefined {
  if (value === undefined) return undefined;
  const ms = sinceStart(value, start, warn);
  if (ms >= 1_000 && ms <= CONTEST_DURATION_MAX_MS) return ms;
  return value.expected(`after the start, by at most ${formatDurationText(CONTEST_DURATION_MAX_MS)}`);
}

/** How long before the end the scoreboard freezes. */
export function readFreeze(map: YamlMap, contestMs: number, start: ContestStart, warn: Warn): number | undefined {
  const within = (value: YamlValue, ms: number): number => {
    if (ms < 0) return value.fail(`"${value.path}" is before the start`);
    if (ms <= contestMs) return ms;
    const [freeze, contest] = [ms, contestMs].map(formatDurationText);
    return value.fail(
      `"${value.path}" (${freeze}) is longer than the contest (${contest}); shorten it, or write ` +
        '"scoreboard_freeze_duration: 20%" to freeze the last fifth',
    );
  };
  const length = map.get(...CONTEST_SETTINGS.freezeDuration.keys);
  if (length !== undefined) return within(length, freezeLength(length, contestMs, warn));
  const at = map.get(...CONTEST_SETTINGS.freezeTime.keys);
  return at === undefined ? undefined : contestMs - within(at, sinceStart(at, start, warn));
}

function freezeLength(value: YamlValue, contestMs: number, warn: Warn): number {
  const percent = /^(\d{1,3}(?:\.\d{1,3})?) ?%$/.exec(value.string().trim())?.[1];
  if (percent !== undefined) return Math.floor((contestMs * Number(percent)) / 100 / 1000) * 1000;
  return readDuration(value, { minMs: 0, maxMs: CONTEST_DURATION_MAX_MS }, warn);
}

/** Reads `+4:00` (hours first, as in DOMjudge), a duration, or a date and time. */
function sinceStart(value: YamlValue, start: ContestStart, warn: Warn): number {
  const [, sign, rest = ""] = /^([+-]?)(.*)$/s.exec(value.string().trim()) ?? [];
  const ms = parseDurationMs(/^\d+:\d\d$/.test(rest) ? `${rest}:00` : rest);
  if (ms !== undefined) {
    warnIfNoUnit(value, warn);
    return sign === "-" ? -ms : ms;
  }
  const at = readInstant(value, `a duration since the start such as 4:00:00, or ${TIME_EXAMPLE}`);
  if (start.type === "absolute") return at - start.epochMs;
  return value.fail(
    `"${value.path}" is a date, but "start_time" is not; give the time since the start, such as 4:00:00`,
  );
}
