/**
 * Guests' sample runs, in turn: one at a time at this host, one of each guest waiting or running, and none while this node evaluates for the
 * contest or for its owner, up to a bound. The sandbox itself lets evaluations pass.
 */
import type { NodeId } from "../../model/index.ts";
import { OperationError } from "../answers.ts";

/** A guest that has waited so long runs beside the contest's work. */
const PATIENCE_MS = 20_000;
const LOOK_MS = 100;
const WAITING_MAX = 500;

interface Waiting {
  readonly guest: NodeId;
  readonly sinceMs: number;
  readonly begin: () => void;
}

export class GuestTrials {
  readonly #isBusy: () => boolean;
  /** In the order of coming; who ran last comes last. */
  readonly #waiting: Waiting[] = [];
  readonly #guests = new Set<NodeId>();
  #running = 0;
  #looksAgain = false;

  constructor(isBusy: () => boolean) {
    this.#isBusy = isBusy;
  }

  /** @throws OperationError when the guest has one under way; the signal's reason */
  async run<T>(guest: NodeId, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    if (this.#guests.has(guest))
      throw new OperationError("DIKAST_GUEST_RUNNING", "your last run is still under way: stop it, or wait for it");
    if (this.#guests.size >= WAITING_MAX) throw new OperationError("DIKAST_API_BUSY", "too many runs wait already");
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
      this.#look();
    }
  }

  async #turn(guest: NodeId, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const waiting = { guest, sinceMs: performance.now(), begin: resolve };
    const leave = (): void => {
      const at = this.#waiting.indexOf(waiting);
      if (at >= 0) this.#waiting.splice(at, 1);
      reject(signal.reason as Error);
    };
    signal.addEventListener("abort", leave, { once: true });
    this.#waiting.push(waiting);
    this.#look();
    await promise.finally(() => signal.removeEventListener("abort", leave));
  }

  #look(): void {
    const [first] = this.#waiting;
    if (first === undefined || this.#running > 0) return;
    if (this.#isBusy() && performance.now() - first.sinceMs < PATIENCE_MS) {
      if (this.#looksAgain) return;
      this.#looksAgain = true;
      setTimeout(() => {
        this.#looksAgain = false;
        this.#look();
      }, LOOK_MS).unref();
      return;
    }
    this.#waiting.shift();
    first.begin();
  }
}
