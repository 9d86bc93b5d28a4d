/**
 * Sorted keys, stored in short runs so that an insertion moves only one run. Sources are keyed by hash, and so arrive
 * in random order.
 */

const RUN_MAX = 512;

export class SortedKeys {
  /** None is empty. */
  readonly #runs: string[][] = [];

  /** @param key must not be present */
  add(key: string): void {
    const index = Math.min(this.#runOf(key), this.#runs.length - 1);
    const run = this.#runs[index];
    if (run === undefined) {
      this.#runs.push([key]);
      return;
    }
    run.splice(placeIn(run, key), 0, key);
    if (run.length > RUN_MAX) this.#runs.splice(index + 1, 0, run.splice(RUN_MAX / 2));
  }

  /** @param key must be present */
  delete(key: string): void {
    const index = this.#runOf(key);
    const run = this.#runs[index] as string[];
    run.splice(placeIn(run, key), 1);
    if (run.length === 0) this.#runs.splice(index, 1);
  }

  /** Those that are not below `first`, in order. */
  *from(first: string): Generator<string> {
    for (let index = this.#runOf(first); index < this.#runs.length; index += 1) {
      const run = this.#runs[index] as string[];
      for (let place = placeIn(run, first); place < run.length; place += 1) yield run[place] as string;
    }
  }

  /** The first one that does not end below the key. */
  #runOf(key: string): number {
    return countBelow(this.#runs, (run) => (run.at(-1) as string) < key);
  }
}

function placeIn(run: readonly string[], key: string): number {
  return countBelow(run, (each) => each < key);
}

function countBelow<T>(sorted: readonly T[], isBelow: (item: T) => boolean): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBelow(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
