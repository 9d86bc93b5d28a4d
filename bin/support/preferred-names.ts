/** Commands that have two names. */
import type { Command } from "commander";

/** Released commands that are also available under a name that is easier to guess. The help describes only that one. */
export const PREFERRED_NAMES: ReadonlyMap<string, string> = new Map([
  ["open", "contest start"],
  ["roster", "team"],
  ["class create", "class new"],
  ["registration ban", "team ban"],
  ["contest disqualify", "team disqualify"],
  ["contest extra-time", "team extra-time"],
  ["contest restart-window", "team restart-window"],
]);

/** `dikast decide` does what these subcommands of `contest` did. They keep working, and have their own help. */
export const REPLACED_BY_DECIDE: readonly string[] = [
  "state",
  "settle",
  "held",
  "times",
  "outage",
  "clock",
  "accept-time",
];

export function preferredNameOf(command: Command): string | undefined {
  return PREFERRED_NAMES.get(`${command.parent?.name()} ${command.name()}`.replace(/^dikast /, ""));
}
