/**
 * How a machine gets its stored records back: it asks for one range after the other, so that a driver reads a long
 * contest in pieces and never holds all of it.
 */
import type { StoredRecord } from "./machine.ts";

/** In key order. */
export interface RecordRange {
  /** First key, inclusive. */
  readonly from: string;
  /** End, exclusive. */
  readonly to: string;
  readonly countMax?: number;
  /** Stops after the record with which this is reached. */
  readonly bytesMax?: number;
  /** Values are not read: they are empty. */
  readonly keysOnly?: true;
}

/** Yields what it wants to read, is handed the records, and returns what it made of them. */
export type Restoring<T> = Generator<RecordRange, T, readonly StoredRecord[]>;

/** After every key that begins with an ASCII prefix. */
const KEY_END = "\u007f";
const PIECE = { bytesMax: 256 * 1024 } as const;
/** As many as take little memory without their values. */
const PIECE_OF_KEYS = { countMax: 4096, keysOnly: true } as const;

/** All records whose keys begin so, in pieces. */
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
    // The key that follows it, whatever else there is.
    from = `${last.key}\u0000`;
  }
}

/** For who holds all records: tests, and simulated disks. */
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
