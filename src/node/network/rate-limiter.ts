/** Spreads bytes over time. Callers are served in the order in which they ask. */
import { delay, monotonicTime } from "../../../system/clock/index.ts";

/** Traffic below the limit is never delayed, as long as its bursts are shorter than this. */
const BURST_MS = 100;

export class RateLimiter {
  readonly #bytesPerMs: number;
  #busyUntilMs = 0;

  constructor(megabitsPerSecond: number) {
    this.#bytesPerMs = megabitsPerSecond * 125;
  }

  /** Resolves when `bytes` may be sent. */
  async take(bytes: number): Promise<void> {
    const nowMs = monotonicTime();
    this.#busyUntilMs = Math.max(this.#busyUntilMs, nowMs - BURST_MS) + bytes / this.#bytesPerMs;
    if (this.#busyUntilMs - nowMs >= 1) await delay(this.#busyUntilMs - nowMs, undefined, { ref: false });
  }
}
