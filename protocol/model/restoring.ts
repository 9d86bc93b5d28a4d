/**
 * How a machine reads its stored records back. It requests one range at a time, so that a driver never holds a long
 * contest in memory at once.
 */
import type { StoredRecord } from "./machine.ts";

/** In key order. */
export interface RecordRange {
  /** First key, inclusive. */
  readonly from: string;
  /** End, exclusive. */
  readonly to: string;
  readonly countMax?: number;
  /** Stops after the record that reaches this size. */
  readonly bytesMax?: number;
  /** Returns empty values. */
  readonly keysOnly?: true;
}

/** Yields the ranges that it wants, receives their records, and returns the restored state. */
export type Restoring<T> = Generator<RecordRange, T, readonly StoredRecord[]>;

/** Sorts after every key with an ASCII prefix. */
const KEY_END = "\u007f";
const PIECE = { bytesMax: 256 * 1024 } as const;
/** Without their values, this many records take little memory. */
const PIECE_OF_KEYS = { countMax: 4096, keysOnly: true } as const;

/** Reads all records with this prefix, in pieces. */
export function* recordsBelow(
  prefix: string,
  take: (records: readonly StoredRecord[]) => void,
  keysOnly = false,
): Generator<RecordRange, void, readonly StoredRecord[]> {
  const to = prefix + KEY_END;
  for (let from = prefix; ; ) {
    const records = yield { from, to, ...(keysOnly ? PIECE_OF_KEYS : PIECE) };
    const last = records.at(-1);
    if (last === undefined) return;
    take(records);
    // The smallest key after the last one.
    from = `${last.key}\u0000`;
  }
}

/** For callers that have all records in memory: tests and simulated disks. */
export function restoredFrom<T>(restoring: Restoring<T>, records: Iterable<StoredRecord>): T {
  const all = [...records].sort((a, b) => (a.key < b.key ? -1 : 1));
  for (let next = restoring.next(); ; ) {
    if (next.done === true) return next.value;
    const { from, to } = next.value;
    next = restoring.next(all.slice(firstNotBelow(all, from), firstNotBelow(all, to)));
  }
}

function firstNotBelow(records: readonly StoredRecord[], wanted: string): number {
  let low = 0;
  let high = records.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((records[middle] as StoredRecord).key < wanted) low = middle + 1;
    else high = middle;
  }
  return low;
}
