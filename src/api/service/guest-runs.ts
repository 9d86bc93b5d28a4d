/**
 * Queues guests' test runs. The host runs one at a time, each guest can have one waiting or running, and runs wait for
 * a limited time while the node is judging.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../client/errors.ts";

/** After this time a run starts even if the node is still judging. */
const WAIT_MS_MAX = 20_000;
const POLL_INTERVAL_MS = 100;
const WAITING_MAX = 500;

interface Waiting {
  readonly guest: NodeId;
  readonly sinceMs: number;
  readonly begin: () => void;
}

export class GuestRuns {
  readonly #isBusy: () => boolean;
  /** First in, first out. */
  readonly #waiting: Waiting[] = [];
  readonly #guests = new Set<NodeId>();
  #running = 0;
  #isPolling = false;

  constructor(isBusy: () => boolean) {
    this.#isBusy = isBusy;
  }

  /** @throws ApiError if the guest already has a run; the signal's reason */
  async run<T>(guest: NodeId, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    if (this.#guests.has(guest))
      throw new ApiError("DIKAST_GUEST_RUNNING", "your previous run has not finished; stop it or wait for it");
    if (this.#guests.size >= WAITING_MAX)
      throw new ApiError("DIKAST_API_BUSY", "too many runs are waiting; try again in a moment");
    this.#guests.add(guest);
    try {
      await this.#turn(guest, signal);
      this.#running += 1;
      try {
        return await work();
      } finally {
        this.#running -= 1;
      }
    } finally {
      this.#guests.delete(guest);
      this.#startNext();
    }
  }

  async #turn(guest: NodeId, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const waiting = { guest, sinceMs: performance.now(), begin: resolve };
    const cancel = (): void => {
      const at = this.#waiting.indexOf(waiting);
      if (at >= 0) this.#waiting.splice(at, 1);
      reject(signal.reason as Error);
    };
    signal.addEventListener("abort", cancel, { once: true });
    this.#waiting.push(waiting);
    this.#startNext();
    await promise.finally(() => signal.removeEventListener("abort", cancel));
  }

  #startNext(): void {
    const [first] = this.#waiting;
    if (first === undefined || this.#running > 0) return;
    if (this.#isBusy() && performance.now() - first.sinceMs < WAIT_MS_MAX) {
      if (this.#isPolling) return;
      this.#isPolling = true;
      setTimeout(() => {
        this.#isPolling = false;
        this.#startNext();
      }, POLL_INTERVAL_MS).unref();
      return;
    }
    this.#waiting.shift();
    first.begin();
  }
}
