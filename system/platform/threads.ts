/** Stacks and priorities of threads. */
import { readdirSync, readFileSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { expectSystemError } from "../errors/index.ts";

/** Windows commits a thread's whole stack at its start, and many laptops cannot spare three stacks of a GiB. */
const WINDOWS_STACK_MIB_MAX = 256;

/** Tells a process of the evaluator how much stack each of its threads may have, in MiB. */
export const STACK_VARIABLE = "DIKAST_THREAD_STACK_MIB";

/**
 * The most stack that a long-lived thread gets, or undefined for no limit. A job that needs more is repeated in a
 * temporary process with the full stack, so verdicts do not depend on it.
 */
export function usualStackMib(platform: NodeJS.Platform = process.platform): number | undefined {
  return platform === "win32" ? WINDOWS_STACK_MIB_MAX : undefined;
}

/** The stack size to request in this process. */
export function threadStackMib(wantedMib: number, limit: string | undefined = process.env[STACK_VARIABLE]): number {
  return Math.min(wantedMib, Number(limit) || Infinity);
}

/** Low, but still with some share of a busy machine. */
const BACKGROUND_NICENESS = 15;

/** Lowers the priority of this process's V8 background threads. Only Linux allows that for single threads. */
export function lowerBackgroundPriority(platform: NodeJS.Platform = process.platform): void {
  if (platform !== "linux") return;
  try {
    for (const thread of readdirSync("/proc/self/task")) {
      const name = readFileSync(`/proc/self/task/${thread}/comm`, "utf8");
      if (name.includes("V8Worker")) setPriority(Number(thread), BACKGROUND_NICENESS);
    }
  } catch (error) {
    // There is no /proc, or the priority is already lower. Only speed is affected.
    expectSystemError(error);
  }
}

/** Lets this whole process give way to the user's own programs. Threads that start later inherit the priority. */
export function lowerProcessPriority(platform: NodeJS.Platform = process.platform): void {
  const { PRIORITY_BELOW_NORMAL } = constants.priority;
  try {
    // On Linux each thread has its own priority.
    for (const id of platform === "linux" ? readdirSync("/proc/self/task").map(Number) : [0])
      if (getPriority(id) < PRIORITY_BELOW_NORMAL) setPriority(id, PRIORITY_BELOW_NORMAL);
  } catch (error) {
    // Only speed depends on it.
    expectSystemError(error);
  }
}
