/**
 * Says which keys of a map have changed since some revision. It names each key once, however often that has changed.
 */

export interface Change {
  readonly key: string;
  /** Counts all changes of the map, from 1. */
  readonly revision: number;
  /** The machine that the change came from, which does not need it back. */
  readonly source: string | undefined;
}

export class Journal {
  /** The last change of each key. */
  readonly #latest = new Map<string, Change>();
  /** In order. A change that is no longer its key's latest stays until the list has doubled. */
  #changes: Change[] = [];
  #revision = 0;

  get revision(): number {
    return this.#revision;
  }

  note(key: string, source?: string): void {
    this.#revision += 1;
    const change = { key, revision: this.#revision, source };
    this.#latest.set(key, change);
    this.#changes.push(change);
    if (this.#changes.length > 2 * this.#latest.size) this.#changes = [...this.since(0)];
  }

  /** The latest change of each key that has changed after this revision, oldest first. */
  *since(revision: number): Generator<Change> {
    // A binary search finds the first change after the revision.
    const changes = this.#changes;
    let [low, high] = [0, changes.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((changes[middle] as Change).revision <= revision) low = middle + 1;
      else high = middle;
    }

    for (let index = low; index < changes.length; index += 1) {
      const change = changes[index] as Change;
      if (this.#latest.get(change.key) === change) yield change;
    }
  }
}
