/** What an idle evaluator keeps loaded. A compiler holds about 600 MiB, and a run process with its interpreters 200. */
import { isMemoryRunningOut, isMemoryShort, type MemoryReading } from "../../../system/platform/index.ts";

/** How long the evaluator must be idle before it considers giving memory back, and how often it looks again. */
export const RELEASE_CHECK_MS = 2 * 60_000;
/** Someone who upsolves a problem should not wait for the compiler after each short pause. */
const UNEXPECTED_WORK_MS = 5 * 60_000;

export function keptWhileIdle(
  idleMs: number,
  isWorkExpected: boolean,
  memory: MemoryReading,
  platform?: NodeJS.Platform,
): "everything" | "interpreters" | "nothing" {
  if (isMemoryShort(memory, platform))
    return isWorkExpected && !isMemoryRunningOut(memory, platform) ? "interpreters" : "nothing";
  return isWorkExpected || idleMs < UNEXPECTED_WORK_MS ? "everything" : "nothing";
}
