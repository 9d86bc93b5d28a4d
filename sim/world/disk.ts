/** A node's disk. Synced writes survive a crash, and so does a random prefix of the pending ones. */
import type { StoredRecord, StoreWrite } from "../../protocol/model/index.ts";
import type { RandomStream } from "../engine/random.ts";
import { byKey, type CommonRecords, Records } from "./records.ts";

export interface DiskOptions {
  /** Microseconds until a write is durable; 0 is immediate. A laptop's SSD syncs in 200–2,000, a bad disk in 50,000. */
  readonly syncMicros: number;
  /** One write in this many takes `stallMicros`. Zero disables stalls. */
  readonly stallEvery: number;
  readonly stallMicros: number;
}

export const INSTANT_DISK: DiskOptions = { syncMicros: 0, stallEvery: 0, stallMicros: 0 };

const NO_WRITES: readonly (readonly StoreWrite[])[] = [];

export class VirtualDisk {
  readonly options: DiskOptions;
  readonly #random: RandomStream;
  readonly #records: Records;
  /** Handed over, not yet durable, in order; one element is one atomic write. */
  #pending = NO_WRITES;
  /** Added to every write while a fault lasts. */
  slowdownMicros = 0;
  /** How many atomic writes became durable. */
  syncs = 0;

  /** @param common storage that the disks of one world share for identical records */
  constructor(options: DiskOptions, random: RandomStream, common?: CommonRecords) {
    this.options = options;
    this.#random = random;
    this.#records = new Records(common);
  }

  /** How long the next write takes, in microseconds. */
  drawSyncMicros(): number {
    const { syncMicros, stallEvery, stallMicros } = this.options;
    const slowdown = this.slowdownMicros;
    if (syncMicros === 0) return slowdown;
    if (stallEvery > 0 && this.#random.integer(stallEvery) === 0) return slowdown + stallMicros;
    return slowdown + Math.max(1, Math.round(syncMicros * (0.5 + this.#random.exponential() / 2)));
  }

  write(writes: readonly StoreWrite[]): void {
    this.#pending = [...this.#pending, writes];
  }

  /** The oldest `count` pending writes are durable now. */
  sync(count: number): void {
    const pending = this.#pending;
    this.#pending = count < pending.length ? pending.slice(count) : NO_WRITES;
    for (const writes of pending.slice(0, count)) this.#apply(writes);
  }

  /**
   * Simulates a power cut, in which a random prefix of the pending writes survives. Returns the number of lost writes.
   */
  crash(): number {
    const kept = this.#pending.length === 0 ? 0 : this.#random.integer(this.#pending.length + 1);
    const lost = this.#pending.length - kept;
    for (const writes of this.#pending.slice(0, kept)) this.#apply(writes);
    this.#pending = [];
    return lost;
  }

  /** Everything is gone. */
  wipe(): void {
    this.#pending = [];
    this.#records.clear();
  }

  /** What a restarting node reads, in order of keys. Bytes are never changed once made, so that nothing is copied. */
  read(): (readonly [string, Uint8Array])[] {
    return [...this.#records.entries()].sort(byKey);
  }

  /** Records with from ≤ key < to, at most `countMax` and about `bytesMax` bytes, at least one if there is any. */
  range(from: string, to: string, countMax: number, bytesMax: number): StoredRecord[] {
    const found: StoredRecord[] = [];
    let bytes = 0;
    for (const [key, value] of this.#records.range(from, to)) {
      if (found.length >= countMax || bytes >= bytesMax) break;
      bytes += value.length;
      found.push({ key, value });
    }
    return found;
  }

  /** Whether a record is durable. */
  has(key: string): boolean {
    return this.#records.has(key);
  }

  get recordCount(): number {
    return this.#records.size;
  }

  get recordBytes(): number {
    let bytes = 0;
    for (const [key, value] of this.#records.entries()) bytes += key.length + value.length;
    return bytes;
  }

  #apply(writes: readonly StoreWrite[]): void {
    this.syncs += 1;
    for (const { key, value } of writes) {
      if (value === undefined) this.#records.delete(key);
      else this.#records.set(key, value);
    }
  }
}
