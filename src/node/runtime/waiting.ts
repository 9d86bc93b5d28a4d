/** Waits that can end early. */
import { setTimeout } from "../../../system/clock/index.ts";
import { scheduledWaitMs } from "../../../protocol/model/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";

/** The delay before retrying a fetch that no peer could serve, or that did not fit on the disk. */
const RETRIES = { firstMs: 100, limitMs: 5_000 };

export function backOff(failures: number): number {
  return scheduledWaitMs(RETRIES, failures, 1);
}

/** Pauses that all end when something happens that they may be waiting for. */
export class Pauses {
  readonly #wakeups = new Set<() => void>();

  async wait(ms: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, ms);
    this.#wakeups.add(resolve);
    await promise;
    clearTimeout(timer);
    this.#wakeups.delete(resolve);
  }

  endAll(): void {
    for (const resolve of this.#wakeups) resolve();
  }
}

export async function withSignal<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  // The work continues without this caller, and its failure must not end the process as an unhandled rejection.
  if (signal.aborted) work.catch(logRoutine(NETWORK_ERRORS, "finish work that was cancelled"));
  signal.throwIfAborted();
  const { promise, reject } = Promise.withResolvers<never>();
  const onAbort = (): void => reject(signal.reason as Error);
  signal.addEventListener("abort", onAbort, { once: true });
  try {
    return await Promise.race([work, promise]);
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}
