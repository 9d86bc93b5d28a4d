/** A clock that a test moves, for code that waits with timers and reads `Date.now()` or `performance.now()`. */
import { rm } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { setImmediate } from "node:timers/promises";

const STEP_MS = 20;
const STEPS_MAX = 10_000;

// `rm` keeps the `setTimeout` that it finds at its first use. With a test's, its retries would hang in all later tests.
await rm(new URL("no such file", import.meta.url), { recursive: true, force: true });

export function virtualTime(t, startMs = Date.now()) {
  const elapsedMs = () => Date.now() - startMs;
  t.mock.timers.enable({ apis: ["Date", "setTimeout", "setInterval"], now: startMs });
  // A mock would record a stack trace at each call.
  performance.now = elapsedMs;
  // Named imports from node:timers/promises follow only after this.
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.reset();
    delete performance.now;
    syncBuiltinESMExports();
  });
  async function pass(ms) {
    t.mock.timers.tick(ms);
    await setImmediate();
  }
  /** Moves the clock in small steps until the promise has settled. It must wait for nothing but timers. */
  async function until(promise) {
    const pending = new Set([promise]);
    void Promise.allSettled(pending).then(() => pending.clear());
    await setImmediate();
    for (let step = 0; pending.size > 0; step += 1) {
      if (step === STEPS_MAX) throw new Error(`still pending after ${elapsedMs()} ms of virtual time`);
      await pass(STEP_MS);
    }
    return await promise;
  }
  return { elapsedMs, pass, until };
}
