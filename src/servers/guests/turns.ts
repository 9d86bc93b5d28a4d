/**
 * Runs only a few requests in each turn of the event loop. A node handles one slice of messages and one write to its
 * disk in a turn, so hundreds of requests at once would keep it from finishing what it has accepted.
 */

/** Together they take about as long as the node's own slice. */
export const REQUESTS_PER_TURN = 8;
/** A flood of connections must not stop the requests. */
const SKIPPED_TURNS_MAX = 16;

export class Turns {
  /** The limits on connections and requests bound this. */
  readonly #waiting: (() => void)[] = [];
  readonly #preferred: (() => void)[] = [];
  #started = 0;
  #isAccepting = false;
  #skipped = 0;

  /**
   * Node accepts only one connection in a turn. If the turns stayed long, a crowd's connections would wait in the
   * kernel, where a submission cannot pass them. So the next turn runs no requests.
   */
  noteConnection(): void {
    this.#isAccepting = true;
  }

  /** Requests run in the order in which they came, but preferred ones get at least half of each turn. */
  async wait(isPreferred = false): Promise<void> {
    const queue = isPreferred ? this.#preferred : this.#waiting;
    if (this.#started === REQUESTS_PER_TURN) return await new Promise((resolve) => void queue.push(resolve));
    if (this.#started === 0) setImmediate(() => this.#nextTurn());
    this.#started += 1;
  }

  #nextTurn(): void {
    const skips = this.#isAccepting && this.#skipped < SKIPPED_TURNS_MAX;
    this.#isAccepting = false;
    this.#skipped = skips ? this.#skipped + 1 : 0;
    if (skips) return void setImmediate(() => this.#nextTurn());
    const next = this.#preferred.splice(0, REQUESTS_PER_TURN - Math.min(this.#waiting.length, REQUESTS_PER_TURN / 2));
    next.push(...this.#waiting.splice(0, REQUESTS_PER_TURN - next.length));
    this.#started = next.length;
    if (next.length > 0) setImmediate(() => this.#nextTurn());
    for (const start of next) start();
  }
}
