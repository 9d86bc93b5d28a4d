/** In a seeded world, no thread decides when these calls end. That makes a replay closer, and saves the hand-offs. */
import fs from "node:fs";
import { setImmediate } from "node:timers/promises";

const NAMES = ["stat", "lstat", "readdir", "readFile", "mkdir", "rename", "chmod", "unlink", "access"];

export function installFiles(patches) {
  for (const name of NAMES) {
    const callSync = fs[`${name}Sync`];
    patches.wrap(fs.promises, name, async (call, file, ...args) => {
      if (typeof file !== "string") return await call(file, ...args);
      await setImmediate();
      return callSync(file, ...args);
    });
  }
}
