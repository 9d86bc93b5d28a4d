/** Names the limits about which a contest's list of problems and a package disagree. */
import type { ProblemEntry } from "./contest-yaml/index.ts";
import type { Warning } from "./errors.ts";

/** `own` has the package's limits. Its `timeMs` is null if it states none. */
export function limitConflicts(
  { id, timeLimitMs, memoryMiB, position }: ProblemEntry,
  own: { readonly timeMs: number | null; readonly memoryMiB: number },
): Warning[] {
  const conflicts: string[] = [];
  if (timeLimitMs !== undefined && own.timeMs !== null && timeLimitMs !== own.timeMs)
    conflicts.push(
      `time limit of ${timeLimitMs / 1000} s applies to "${id}", whose package has ${own.timeMs / 1000} s`,
    );
  if (memoryMiB !== undefined && memoryMiB !== own.memoryMiB)
    conflicts.push(`memory limit of ${memoryMiB} MiB applies to "${id}", whose package has ${own.memoryMiB} MiB`);
  return conflicts.map((conflict) => ({ ...position, message: `this ${conflict}` }));
}
