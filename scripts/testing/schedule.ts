/** Orders the files of a run. */
import type { Cost, Costs } from "./costs.ts";

/** About half of a test's time goes into waiting for timers and networks, so four files fill two cores. */
export const FILES_AT_ONCE = 4;
/** A longer file starts first, because it could not finish in time if it started last. */
const LATE_FILE_SECONDS_MAX = 10 * 60;

export function isLong(file: string): boolean {
  return file.endsWith(".long.test.ts");
}

function costOf(file: string, costs: Costs): Cost {
  return costs.get(file) ?? (isLong(file) ? { processor: 30, elapsed: 60 } : { processor: 0.2, elapsed: 0.4 });
}

/** A slow file that started late would keep the run going alone. */
export function slowestFirst(files: readonly string[], costs: Costs): readonly string[] {
  return files.toSorted().sort((a, b) => costOf(b, costs).elapsed - costOf(a, costs).elapsed);
}

/** For a run that time may cut short. Within each group, it then leaves out as few files as it can. */
export function orderForDeadline(groups: readonly (readonly string[])[], costs: Costs): readonly string[] {
  const ordered = groups.flatMap((group) => slowestFirst(group, costs).toReversed());
  const longest = ordered.filter((file) => costOf(file, costs).elapsed > LATE_FILE_SECONDS_MAX);
  return [...new Set([...longest, ...ordered])];
}
