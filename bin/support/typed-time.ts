/** Times on the command line. */
import { existsSync, realpathSync } from "node:fs";
import { currentTime } from "../../system/clock/index.ts";
import { parseTypedInstant } from "../../problems/packages/index.ts";
import { printable, usageError } from "./output.ts";

export const TIME_EXAMPLES = "18:30, tomorrow 6pm or 2027-03-14 18:00";

/** A time without a zone is in this machine's. @throws CommandError with the cause */
export function typedTime(text: string, { looksBack = false } = {}): number {
  const parsed = parseTypedInstant(text, currentTime(), ownTimeZone(), looksBack);
  if (parsed.type === "instant") return parsed.epochMs;
  const reason = parsed.reason === undefined ? ` is not a time such as ${TIME_EXAMPLES}` : `: ${parsed.reason}`;
  throw usageError(printable(`"${text}"${reason}`));
}

/** Node does not know the zone's name if TZ names a file, as in `TZ=:/etc/localtime`. */
function ownTimeZone(): string {
  const file = /^:?(\/.+)/.exec(process.env["TZ"] ?? "")?.[1];
  const target = file !== undefined && existsSync(file) ? realpathSync(file) : "";
  return /\/zoneinfo\/(?:posix\/)?(.+)/.exec(target)?.[1] ?? new Intl.DateTimeFormat().resolvedOptions().timeZone;
}
