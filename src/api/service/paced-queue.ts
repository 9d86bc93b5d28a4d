/** Visits the items that are due in order, at a bounded rate. An item that is added while it waits keeps its place. */
import { monotonicTime, setTimeout } from "../../../system/clock/index.ts";

export interface QueueRate {
  /** The cost that is allowed in a second, and at once. */
  readonly perSecond: number;
  readonly burst: number;
  /** How long the first item waits, so that several changes lead to one visit. */
  readonly delayMs: number;
}

const TURN_MS = 100;
/** A receipt takes several turns of the event loop, so none of them may be long. */
const WORK_MS_MAX = 15;

export class PacedQueue<Item> {
  readonly #rate: QueueRate;
  readonly #visit: (item: Item) => Promise<number>;
  readonly #due = new Set<Item>();
  #tokens = 0;
  #refilledMs = Number.NEGATIVE_INFINITY;
  #isScheduled = false;

  /** `visit` returns its cost, and must not throw. */
  constructor(rate: QueueRate, visit: (item: Item) => Promise<number>) {
    this.#rate = rate;
    this.#visit = visit;
  }

  add(item: Item): void {
    this.#due.add(item);
    this.#schedule(this.#rate.delayMs);
  }

  #schedule(inMs: number): void {
    if (this.#isScheduled || this.#due.size === 0) return;
    this.#isScheduled = true;
    setTimeout(() => void this.#takeTurn(), inMs).unref();
  }

  async #takeTurn(): Promise<void> {
    const { perSecond, burst } = this.#rate;
    const nowMs = monotonicTime();
    this.#tokens = Math.min(burst, this.#tokens + (perSecond * (nowMs - this.#refilledMs)) / 1000);
    this.#refilledMs = nowMs;
    for (const item of this.#due) {
      if (this.#tokens <= 0 || monotonicTime() - nowMs > WORK_MS_MAX) break;
      this.#due.delete(item);
      this.#tokens -= await this.#visit(item);
    }
    this.#isScheduled = false;
    this.#schedule(this.#tokens > 0 ? WORK_MS_MAX : TURN_MS);
  }
}
