/** Stacks and priorities of threads. */
import { readdirSync, readFileSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";

/** Windows commits a thread's whole stack when it starts: three of a GiB are more than many laptops have to give. */
const WINDOWS_STACK_MIB_MAX = 256;

/**
 * How much stack to ask for. Where it is less than wanted, a program that goes deeper ends its thread, and this machine
 * abstains from the verdict: what others count is not changed.
 */
export function threadStackMib(wantedMib: number, platform: NodeJS.Platform = process.platform): number {
  return platform === "win32" ? Math.min(wantedMib, WINDOWS_STACK_MIB_MAX) : wantedMib;
}

/** Low, yet with a share of a busy machine. */
const BACKGROUND_NICENESS = 15;

/**
 * V8's background threads of this process give way to other work. Only Linux lets a thread be named as a process is.
 */
export function lowerBackgroundPriority(platform: NodeJS.Platform = process.platform): void {
  if (platform !== "linux") return;
  try {
    for (const thread of readdirSync("/proc/self/task")) {
      const name = readFileSync(`/proc/self/task/${thread}/comm`, "utf8");
      if (name.includes("V8Worker")) setPriority(Number(thread), BACKGROUND_NICENESS);
    }
  } catch {
    // No /proc, or the process is nicer already: only speed depends on it.
  }
}

/** Lets this whole process give way to the user's own programs. Threads that start later inherit the priority. */
export function lowerProcessPriority(platform: NodeJS.Platform = process.platform): void {
  const { PRIORITY_BELOW_NORMAL } = constants.priority;
  try {
    // On Linux each thread has its own priority.
    for (const id of platform === "linux" ? readdirSync("/proc/self/task").map(Number) : [0])
      if (getPriority(id) < PRIORITY_BELOW_NORMAL) setPriority(id, PRIORITY_BELOW_NORMAL);
  } catch {
    // Only speed depends on it.
  }
}
