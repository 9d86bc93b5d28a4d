/** Durations on the command line, in milliseconds. */
import { InvalidArgumentError } from "commander";
import { expectedDuration, numberWithoutUnit, parseDurationMs } from "../../protocol/model/duration-text.ts";
import { usageError } from "./output.ts";

/** For options where a plain number means seconds. */
export function secondsOrDuration(text: string): number {
  const ms = parseDurationMs(text);
  if (ms === undefined) throw new InvalidArgumentError(`It must be a number of seconds or ${expectedDuration(text)}.`);
  return ms;
}

/** For options that need a unit, and more than zero. */
export function positiveDuration(text: string): number {
  const ms = withUnit(text) ?? 0;
  if (ms <= 0) throw new InvalidArgumentError(`It must be ${expectedDuration(text)}.`);
  return ms;
}

/** For arguments that need a unit and may be negative, such as `-5m`. */
export function signedDuration(text: string): number {
  const [, sign, rest = ""] = /^([-+]?)(.*)$/s.exec(text.trim()) ?? [];
  const ms = withUnit(rest);
  if (ms === undefined) throw usageError(`"${text}" is not ${expectedDuration(rest)}`);
  return sign === "-" ? -ms : ms;
}

function withUnit(text: string): number | undefined {
  return numberWithoutUnit(text) === undefined ? parseDurationMs(text) : undefined;
}
