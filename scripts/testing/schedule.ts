/** Divides the integration tests into CI's rotating shares, and orders the files of a run. */
import { execFileSync } from "node:child_process";
import { crc32 } from "node:zlib";
import type { Cost, Costs } from "./costs.ts";

/** About half of a test's time goes into waiting for timers and networks, so four files fill two cores. */
export const FILES_AT_ONCE = 4;
const CORES = 2;

export function isLong(file: string): boolean {
  return file.endsWith(".long.test.ts");
}

function costOf(file: string, costs: Costs): Cost {
  return costs.get(file) ?? (isLong(file) ? { processor: 30, elapsed: 60 } : { processor: 0.2, elapsed: 0.4 });
}

/** How long the files take on two cores, where either the cores or the places for files run out. */
export function secondsFor(files: readonly string[], costs: Costs): number {
  const sum = (kind: "processor" | "elapsed"): number =>
    files.reduce((total, file) => total + costOf(file, costs)[kind], 0);
  return Math.max(sum("processor") / CORES, sum("elapsed") / FILES_AT_ONCE);
}

/** A slow file that started late would keep the run going alone. */
export function slowestFirst(files: readonly string[], costs: Costs): readonly string[] {
  return files.toSorted().sort((a, b) => costOf(b, costs).elapsed - costOf(a, costs).elapsed);
}

/**
 * Makes even shares of about `seconds` at most. A file that is not in the table of costs goes where its name says, so
 * that adding a test moves no other file out of its turn.
 */
export function divide(files: readonly string[], costs: Costs, seconds: number): readonly (readonly string[])[] {
  if (seconds <= 0) throw new RangeError("The core in .ci/tiers.ts leaves no time for the other integration tests.");
  const known = files.filter((file) => costs.has(file));
  const count = Math.max(1, Math.ceil(secondsFor(known, costs) / seconds));
  const shares = Array.from({ length: count }, (): string[] => []);
  for (const file of slowestFirst(known, costs))
    shares.reduce((a, b) => (secondsFor(b, costs) < secondsFor(a, costs) ? b : a)).push(file);
  for (const file of files) if (!costs.has(file)) shares[crc32(file) % count]?.push(file);
  return shares;
}

/** Consecutive commits take the shares in turn, from 1. A shallow clone cannot count its commits, and uses the hash. */
export function shareOfCommit(count: number): number {
  try {
    const isShallow = git("rev-parse", "--is-shallow-repository") === "true";
    const turn = isShallow ? crc32(git("rev-parse", "HEAD")) : git("rev-list", "--count", "--first-parent", "HEAD");
    return (Number(turn) % count) + 1;
  } catch {
    console.log("Git cannot name this checkout's commit, so the first share runs.");
    return 1;
  }
}

function git(...args: readonly string[]): string {
  return execFileSync("git", args, { encoding: "utf8", stdio: "pipe" }).trim();
}
