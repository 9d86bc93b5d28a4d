/** Waits for a condition with a deadline: no sleep-and-hope, a clear message when it never holds. */
import assert from "node:assert/strict";
import { atDeadline, deadline } from "./deadline.ts";
import { virtualWorld } from "./world/current.ts";

const PAUSE_MS = { min: 20, patient: 250, max: 1_000 };

export async function eventually(
  what: string,
  condition: () => boolean | Promise<boolean>,
  timeoutMs = 20_000,
): Promise<void> {
  const world = virtualWorld();
  if (world !== undefined) return void (await world.until(what, condition, timeoutMs));
  const [hasPassed, startedMs] = [deadline(timeoutMs), Date.now()];
  while (!hasPassed()) {
    const askedMs = Date.now();
    if (await condition()) return;
    // What has taken seconds need not be noticed within milliseconds.
    const leastMs = Math.min(PAUSE_MS.patient, Math.max(PAUSE_MS.min, (askedMs - startedMs) / 10));
    // A costly question, such as a command, would otherwise take the processor from the work that it waits for.
    const pauseMs = Math.min(PAUSE_MS.max, Math.max(leastMs, 4 * (Date.now() - askedMs)));
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  assert.fail(`not within ${timeoutMs} ms: ${what}`);
}

/** A reply that never comes fails the test, with the explanation from `state`. */
export async function within<T>(
  what: string,
  answer: Promise<T>,
  timeoutMs: number,
  state: () => string = () => "",
): Promise<T> {
  let cancel: (() => void) | undefined;
  const late = new Promise<never>((_, reject) => {
    cancel = atDeadline(timeoutMs, () =>
      reject(new assert.AssertionError({ message: `not within ${timeoutMs} ms: ${what} ${state()}`.trimEnd() })),
    );
  });
  try {
    return await Promise.race([answer, late]);
  } finally {
    cancel?.();
  }
}
