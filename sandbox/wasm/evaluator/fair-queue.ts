/** A bounded queue that serves its clients in turn, so that one with much work does not hold up the others. */
export class FairQueue<T> {
  readonly #perClientMax: number;
  /** In the order in which the clients are served next. */
  readonly #clients = new Map<string, T[]>();

  constructor(perClientMax: number) {
    this.#perClientMax = perClientMax;
  }

  get isEmpty(): boolean {
    return this.#clients.size === 0;
  }

  /** False when the client has too much waiting already. */
  push(client: string, item: T): boolean {
    const waiting = this.#clients.get(client);
    if (waiting === undefined) this.#clients.set(client, [item]);
    else if (waiting.length >= this.#perClientMax) return false;
    else waiting.push(item);
    return true;
  }

  /** Items that are not ready keep their place. */
  shift(isReady: (item: T) => boolean = () => true): T | undefined {
    for (const [client, waiting] of this.#clients) {
      const index = waiting.findIndex(isReady);
      if (index < 0) continue;
      const [item] = waiting.splice(index, 1);
      this.#clients.delete(client);
      // A client that was served moves to the back of the queue.
      if (waiting.length > 0) this.#clients.set(client, waiting);
      return item;
    }
    return undefined;
  }

  /** Takes out what `matches`. */
  remove(matches: (item: T) => boolean): T[] {
    const removed: T[] = [];
    for (const [client, waiting] of this.#clients) {
      removed.push(...waiting.filter(matches));
      const kept = waiting.filter((item) => !matches(item));
      if (kept.length > 0) this.#clients.set(client, kept);
      else this.#clients.delete(client);
    }
    return removed;
  }
}
