/** What the driver asks of a store. The real one is Level; tests use one in memory (`test/compliance/store.ts`). */
import type { RecordRange, StoredRecord, StoreWrite } from "../../../protocol/model/index.ts";

export type { RecordRange } from "../../../protocol/model/index.ts";

export interface Store {
  /**
   * Writes atomically and in order, and is durable when the promise resolves. The last write of a key wins. @throws
   * StoreError
   */
  write(writes: readonly StoreWrite[]): Promise<void>;
  /** Returns records in bytewise key order, including all earlier writes. @throws StoreError */
  read(range: RecordRange): Promise<readonly StoredRecord[]>;
  /** Releases the memory that long reads have used. No read may be in progress, and writes wait. @throws StoreError */
  release(): Promise<void>;
  /** Removes all deleted and overwritten values from the files, if the store has any. @throws StoreError */
  purge?(): Promise<void>;
  /** Waits for pending writes. Idempotent. */
  close(): Promise<void>;
}

/** The store cannot work: full disk, damaged files, another process. `code` is stable. */
export class StoreError extends Error {
  override readonly name = "StoreError";
  readonly code: string;
  constructor(code: `DIKAST_STORE_${string}`, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Sorts after every key with an ASCII prefix. */
export const KEY_END = "\u007f";

/** A view of a store in which every key is prefixed with `prefix`. Closing it does not close the store. */
export function section(store: Store, prefix: string): Store {
  return {
    write: (writes) => store.write(writes.map(({ key, value }) => ({ key: prefix + key, value }))),
    read: async ({ from, to, ...bounds }) => {
      const records = await store.read({ from: prefix + from, to: prefix + to, ...bounds });
      return records.map(({ key, value }) => ({ key: key.slice(prefix.length), value }));
    },
    release: () => store.release(),
    purge: async () => await store.purge?.(),
    close: async () => {},
  };
}
