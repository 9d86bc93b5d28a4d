/** LevelDB's log format (db/log_reader.cc), which holds the recent writes, and the list of tables in a MANIFEST. */
import { correctBit, matches } from "./checksum.ts";
import { type Condition, Cursor, type Write } from "./cursor.ts";

const BLOCK_BYTES = 32 * 1024;
/** A checksum of four bytes, a length of two, and the type. */
const HEADER_BYTES = 7;
const [FULL, FIRST, LAST] = [1, 2, 4];

/** Bad bytes at the very end are no damage, because a crash during a write leaves them too. */
export function readLogFile(bytes: Buffer): { readonly records: readonly Buffer[]; readonly condition: Condition } {
  const records: Buffer[] = [];
  let [isCorrected, hasSkipped, hasGap] = [false, false, false];
  let parts: Buffer[] | undefined;
  for (let start = 0; start < bytes.length; start += BLOCK_BYTES) {
    for (let rest = bytes.subarray(start, start + BLOCK_BYTES); rest.length >= HEADER_BYTES; ) {
      const isIntact = holds(rest, rest.readUInt16LE(4), matches);
      const isUsable = isIntact || correctFragment(rest);
      const [type, end] = [rest[6], HEADER_BYTES + rest.readUInt16LE(4)];
      isCorrected ||= isUsable && !isIntact;
      hasSkipped ||= !isUsable;
      if (!isUsable) parts = undefined;
      else if (type === FULL || type === FIRST) parts = [];
      parts?.push(rest.subarray(HEADER_BYTES, end));
      if (parts !== undefined && (type === FULL || type === LAST)) {
        records.push(Buffer.concat(parts));
        hasGap ||= hasSkipped;
        parts = undefined;
      }
      // Searching for the next header instead could find one that a contestant has put into a submission.
      rest = rest.subarray(end);
    }
  }
  return { records, condition: hasGap ? "lossy" : isCorrected ? "corrected" : "intact" };
}

function holds(fragment: Buffer, length: number, check: typeof matches): boolean {
  const end = HEADER_BYTES + length;
  return end <= fragment.length && check(fragment.subarray(HEADER_BYTES - 1, end), fragment.readUInt32LE(0));
}

/** The checksum does not cover the length, so each of its bits is tried. */
function correctFragment(fragment: Buffer): boolean {
  if (fragment.readUInt32LE(0) === 0) return false;
  const given = fragment.readUInt16LE(4);
  const lengths = Array.from({ length: 16 }, (_, bit) => given ^ (1 << bit));
  const length = lengths.find((each) => holds(fragment, each, matches));
  if (length !== undefined) fragment.writeUInt16LE(length, 4);
  return length !== undefined || holds(fragment, given, correctBit);
}

/** db/write_batch.cc */
export function writesIn(record: Buffer): readonly Write[] {
  const cursor = new Cursor(record);
  const first = cursor.fixed(8);
  const writes: Write[] = [];
  for (const count = cursor.fixed(4); writes.length < count; ) {
    const isPut = cursor.fixed(1) === 1;
    const key = cursor.prefixed().toString();
    writes.push({ key, value: isPut ? cursor.prefixed() : undefined, sequence: first + writes.length });
  }
  return writes;
}

export interface Version {
  /** The number of the oldest log whose writes are not in a table yet. */
  readonly log: number;
  readonly sequence: number;
  readonly tables: ReadonlySet<number>;
}

const TAG = { comparator: 1, log: 2, sequence: 4, compactPointer: 5, deletedTable: 6, newTable: 7 } as const;

/** Applies the records of a MANIFEST (db/version_edit.cc). Undefined if they end too early to name a log. */
export function versionOf(records: readonly Buffer[]): Version | undefined {
  const numbers = new Map<number, number>();
  const tables = new Set<number>();
  for (const cursor = new Cursor(Buffer.concat(records)); !cursor.isDone; ) {
    const [tag, value] = [cursor.varint(), cursor.varint()];
    if (tag === TAG.comparator) cursor.take(value);
    else if (tag === TAG.compactPointer) cursor.prefixed();
    else if (tag === TAG.deletedTable) tables.delete(cursor.varint());
    else if (tag === TAG.newTable) {
      tables.add(cursor.varint());
      // Its size, and its first and last key.
      cursor.varint();
      cursor.prefixed();
      cursor.prefixed();
    } else numbers.set(tag, value);
  }
  const [log, sequence] = [numbers.get(TAG.log), numbers.get(TAG.sequence)];
  return log === undefined || sequence === undefined ? undefined : { log, sequence, tables };
}
