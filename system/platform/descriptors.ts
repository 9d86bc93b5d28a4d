/** Finds the file descriptors that a child process would inherit unasked. */
import { readdirSync, readFileSync } from "node:fs";
import process from "node:process";
import { expectSystemError } from "../errors/index.ts";

const O_CLOEXEC = 0o2_000_000;

/** Node closes its own descriptors on exec, but native libraries may not. Only Linux can list them. */
export function inheritedDescriptors(platform: NodeJS.Platform = process.platform): number[] {
  if (platform !== "linux") return [];
  return readdirSync("/proc/self/fdinfo").filter(isInherited).map(Number);
}

function isInherited(descriptor: string): boolean {
  try {
    const [, flags = "0"] = /^flags:\s+(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, "latin1")) ?? [];
    return (Number.parseInt(flags, 8) & O_CLOEXEC) === 0;
  } catch (error) {
    // It has been closed since it was listed.
    expectSystemError(error);
    return false;
  }
}
