/** Prepared runtimes, which the host keeps by key. Keys have the form `kind-hash`. */
import { derived, later, readCached, writeCached } from "../host/index.ts";

/** Long enough for the job that needed the entry to finish first. */
const WRITE_DELAY_MS = 3_000;

export class DiskCache {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Undefined when absent or damaged. */
  read(key: string): Uint8Array | undefined {
    return readCached(this.#directory, key);
  }

  /** Failing to store (a full disk) costs time only, so it is not an error. */
  write(key: string, content: Uint8Array): void {
    writeCached(this.#directory, key, content);
  }

  readOrMake(key: string, make: () => Uint8Array): Uint8Array {
    return this.#readOr(key, make, (made) => this.write(key, made));
  }

  /** For large entries that are quick to make: no one waits for the write, and a short-lived process skips it. */
  readOrMakeQuickly(key: string, make: () => Uint8Array): Uint8Array {
    return this.#readOr(key, make, (made) => later(() => this.write(key, made), WRITE_DELAY_MS));
  }

  #readOr(key: string, make: () => Uint8Array, keep: (made: Uint8Array) => void): Uint8Array {
    return derived(key, () => {
      const found = this.read(key);
      if (found !== undefined) return found;
      const made = make();
      keep(made);
      return made;
    });
  }
}
