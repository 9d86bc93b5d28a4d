/** Fails a test that sleeps in a world, or polls with pauses of its own, whether in its file or in a helper. */
import path from "node:path";
import timers from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { getCallSites } from "node:util";
import { virtualWorld } from "./current.ts";

const TESTS = path.resolve(import.meta.dirname, "../..") + path.sep;
const MESSAGE =
  "A test in a world does not sleep. Wait with world.settled or world.until, or move the time with world.pass. " +
  "A fake that is slow takes its delay from system/clock.";

/** A promise's own `resolve`, as in `new Promise((resolve) => setTimeout(resolve, 50))`. */
const isResolver = (work) => work?.name === "" && String(work).includes("[native code]");

function refuse(ms) {
  if (!(ms > 0) || virtualWorld() === undefined) return;
  const files = getCallSites(5).map(({ scriptName: name }) => (name.startsWith("file:") ? fileURLToPath(name) : name));
  if (files.find((file) => !file.startsWith(import.meta.dirname))?.startsWith(TESTS)) throw new Error(MESSAGE);
}

export function forbidSleeping(patches) {
  patches.wrap(timers, "setTimeout", (sleep, ms, ...args) => {
    refuse(ms);
    return sleep(ms, ...args);
  });
  patches.wrap(globalThis, "setTimeout", (schedule, work, ms, ...args) => {
    if (isResolver(work)) refuse(ms);
    return schedule(work, ms, ...args);
  });
}
