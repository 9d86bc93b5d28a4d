/**
 * A copy of the escrow, as nodes hold it. It has one encrypted record for each entry of the desk, and one, the head,
 * for everything else. A node can replace a record with a newer version of it, but cannot tell what it is about.
 *
 * The journal says which records have changed. Buckets group the records, and their digests show where two copies
 * differ.
 */
import { codec, type Hash } from "../../../protocol/model/index.ts";
import { Buckets } from "../desk/buckets.ts";
import { Journal } from "../desk/journal.ts";
import { LWW_ENTRIES_MAX } from "../desk/entry.ts";

/** The appearance, which may hold a logo, makes the head the largest record. */
export const RECORD_BYTES_MAX = 9 * 1024 * 1024;
/** What a full desk takes, with a margin. */
export const COPY_BYTES_MAX = 256 * 1024 * 1024;
/** An upper bound for a record's slot, version and framing. */
const OVERHEAD_BYTES = 64;

export const recordShape = codec.struct({
  /** The record's name, which reveals nothing about the entry's key. */
  slot: codec.text(32, /^[0-9a-f]{32}$/),
  version: codec.integer(0, Number.MAX_SAFE_INTEGER),
  /** The encrypted content. */
  box: codec.bytes(RECORD_BYTES_MAX),
});
export type EscrowRecord = codec.ShapeOf<typeof recordShape>;
export const recordsShape = codec.list(recordShape, LWW_ENTRIES_MAX + 1);

/** An upper bound for what the records take in a message. */
export function bytesOf(records: readonly EscrowRecord[]): number {
  return records.reduce((sum, { box }) => sum + box.length + OVERHEAD_BYTES, 0);
}

export class Records {
  /** Names the key that opens them. */
  readonly keyId: Hash;
  readonly journal = new Journal();
  readonly #bySlot = new Map<string, EscrowRecord>();
  readonly buckets = new Buckets(this.journal, (slot) => codec.encode(recordShape, this.get(slot) as EscrowRecord));
  #bytes = 0;

  constructor(keyId: Hash) {
    this.keyId = keyId;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get(slot: string): EscrowRecord | undefined {
    return this.#bySlot.get(slot);
  }

  /** `source` is the machine that has it already. */
  set(record: EscrowRecord, source?: string): void {
    const before = this.get(record.slot);
    this.#bytes += bytesOf([record]) - bytesOf(before === undefined ? [] : [before]);
    this.#bySlot.set(record.slot, record);
    this.journal.note(record.slot, source);
  }

  slots(): Iterable<string> {
    return this.#bySlot.keys();
  }

  in(bucket: number): readonly EscrowRecord[] {
    return Array.from(this.buckets.keysIn(bucket), (slot) => this.get(slot) as EscrowRecord);
  }
}
