/** Puts idle workers to work on the tests of running jobs, and takes them back when other jobs arrive. */
import type { SharedTests } from "./shared-tests.ts";

/** A worker counts as idle after this long. A busy node sends its next job sooner. */
const IDLE_AFTER_MS = 50;
/** Killing a process costs a new one, so it gets this long to finish a test that is in the way. */
export const GRACE_MS = 1_000;

/** Runs one helper to its end. Returns false if it failed. */
export type Help = (signal: AbortSignal) => Promise<boolean>;

export interface Workers {
  /** Those that neither have a job nor help. */
  readonly idleCount: () => number;
  /** Whether a job is waiting only because of helpers. */
  readonly isJobBlocked: () => boolean;
  readonly onHelperEnded: () => void;
}

export class Helpers {
  readonly #workers: Workers;
  readonly #offers = new Map<SharedTests, Help>();
  readonly #running = new Map<AbortController, SharedTests>();
  #recruitTimer: NodeJS.Timeout | undefined;
  #evictTimer: NodeJS.Timeout | undefined;

  constructor(workers: Workers) {
    this.#workers = workers;
  }

  get count(): number {
    return this.#running.size;
  }

  offer(tests: SharedTests, help: Help): void {
    this.#offers.set(tests, help);
  }

  /** The job has ended. */
  withdraw(tests: SharedTests): void {
    this.#offers.delete(tests);
    for (const helper of this.#helpersOf(tests)) setTimeout(() => helper.abort(), GRACE_MS).unref();
  }

  /** Call this whenever jobs, workers or tests have changed. */
  review(): void {
    if (this.#offers.size > 0 && this.#workers.idleCount() > 0) {
      this.#recruitTimer ??= setTimeout(() => this.#recruit(), IDLE_AFTER_MS).unref();
    } else {
      clearTimeout(this.#recruitTimer);
      this.#recruitTimer = undefined;
    }
    if (this.count > 0 && this.#workers.isJobBlocked()) {
      this.#evictTimer ??= setTimeout(() => this.#evict(), GRACE_MS).unref();
    } else {
      clearTimeout(this.#evictTimer);
      this.#evictTimer = undefined;
    }
  }

  #helpersOf(tests: SharedTests): readonly AbortController[] {
    return [...this.#running.keys()].filter((helper) => this.#running.get(helper) === tests);
  }

  #recruit(): void {
    this.#recruitTimer = undefined;
    for (const [tests, help] of this.#offers) {
      const wanted = Math.min(this.#workers.idleCount(), tests.spareCount - this.#helpersOf(tests).length);
      for (let count = 0; count < wanted; count++) void this.#run(tests, help);
    }
  }

  async #run(tests: SharedTests, help: Help): Promise<void> {
    const helper = new AbortController();
    this.#running.set(helper, tests);
    if (!(await help(helper.signal))) this.#offers.delete(tests);
    this.#running.delete(helper);
    this.#workers.onHelperEnded();
  }

  #evict(): void {
    this.#evictTimer = undefined;
    [...this.#running.keys()].at(-1)?.abort();
  }
}
