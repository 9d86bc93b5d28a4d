/** What the checks that compile a package's programs share. */
import type { Warning } from "../errors.ts";

const LOG_CHARACTERS_MAX = 1_000;
/** Only the compiler's result matters, so the run is stopped at once. */
export const NO_RUN = {
  args: [],
  files: {},
  writesFiles: true,
  stdin: new Uint8Array(0),
  timeLimitMs: 1,
  memoryLimitMiB: 256,
  outputLimitMiB: 1,
} as const;

export interface CompileFinding extends Warning {
  /** It is a warning if this machine could not try. */
  readonly severity: "error" | "warning";
}

export function firstError(log: string): string {
  const line = log.split("\n").find((each) => each.includes("error: "));
  return (line ?? log).slice(0, LOG_CHARACTERS_MAX).trim().toWellFormed();
}
