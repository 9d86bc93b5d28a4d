/** What an organizer's machine last said about something that every visitor's first page needs. */
import { monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";

/** A crowd that arrives together causes one question. */
const FRESH_MS = 2_000;
/**
 * Opening the page must not wait long for an organizer's machine that is off. But without any answer the page may show
 * the wrong form, so the first question gets nearly all the time that a page gives a host before it tries the next.
 */
const WAIT_MS = { first: 2_500, later: 500 };

export class LastAnswer<T> {
  readonly #ask: () => Promise<T | undefined>;
  #value: T;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #isAsking = false;
  /** Undefined until the first question. */
  #waiting: Promise<void> | undefined;

  /** `ask` returns undefined if no one answers. Until someone does, the answer is `assumed`. */
  constructor(assumed: T, ask: () => Promise<T | undefined>) {
    this.#value = assumed;
    this.#ask = ask;
  }

  async read(): Promise<T> {
    if (!this.#isAsking && monotonicTime() - this.#askedAtMs > FRESH_MS) this.#refresh();
    await this.#waiting;
    return this.#value;
  }

  /** The question outlasts the wait. Otherwise a host on a slow link would never get an answer. */
  #refresh(): void {
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, this.#waiting === undefined ? WAIT_MS.first : WAIT_MS.later);
    [this.#waiting, this.#askedAtMs, this.#isAsking] = [promise, monotonicTime(), true];
    void this.#ask()
      .then((answer) => void (this.#value = answer ?? this.#value), logFailure("ask an organizer's machine"))
      .finally(() => {
        this.#isAsking = false;
        clearTimeout(timer);
        resolve();
      });
  }
}
