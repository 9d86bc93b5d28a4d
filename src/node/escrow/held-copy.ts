/**
 * The escrow as a node without the recovery key stores it.
 *
 * - It consists of records, each with a slot (its opaque name), a version and a `box` (its encrypted bytes). `keyId`
 *   names the key that opens them.
 * - The records are spread over buckets, whose digests show where two copies differ.
 * - A whole copy is the same in one box, as releases up to 0.10.0 delivered it.
 * - The copy comes from a sage or its standby. Neighbours, which are other nodes, can supply parts of it.
 */
import type { Connection } from "@libp2p/interface";
import Mutex from "p-mutex";
import { codec, equalBytes, type Hash, hashOf, type StoreWrite } from "../../../protocol/model/index.ts";
import { differingBuckets } from "../desk/buckets.ts";
import { KEY_END, type Store } from "../store/index.ts";
import { readFromNeighbour } from "./neighbours.ts";
import { readBuckets, requestSummary } from "./record-exchange.ts";
import { bytesOf, COPY_BYTES_MAX, type EscrowRecord, RECORD_BYTES_MAX, Records, recordShape } from "./records.ts";

/** The keys in the store: of the whole copy, of the key's id, and of the records. */
const BOX = "box";
const KEY_ID = "key";
const RECORD_PREFIX = "record/";

interface WholeCopy {
  readonly box: Uint8Array;
  readonly digest: Hash;
}

export class HeldCopy {
  readonly #store: Store;
  readonly #writeLock = new Mutex();
  #records: Records | undefined;
  #whole: WholeCopy | undefined;
  #isPulling = false;

  constructor(store: Store) {
    this.#store = store;
  }

  get records(): Records | undefined {
    return this.#records;
  }

  /** What a machine of an earlier release has delivered. It stays until a newer machine has merged it. */
  get whole(): WholeCopy | undefined {
    return this.#whole;
  }

  async load(): Promise<void> {
    // The records' keys sort after the other two.
    for (const { key, value } of await this.#store.read({ from: "", to: KEY_END })) {
      if (key === BOX) this.#whole = { box: value, digest: hashOf(value) };
      else if (key === KEY_ID) this.#records = new Records(new TextDecoder().decode(value) as Hash);
      else {
        const record = codec.decode(recordShape, value, 2 * RECORD_BYTES_MAX);
        if (record !== undefined) this.#records?.set(record);
      }
    }
  }

  /** Returns false unless this node has a copy with that key, because changes alone recover nothing. */
  async takeChanges(keyId: Hash, records: readonly EscrowRecord[]): Promise<boolean> {
    return await this.#writeLock.withLock(async () => {
      if (this.#records?.keyId !== keyId || this.#records.bytes + bytesOf(records) > COPY_BYTES_MAX) return false;
      await this.#keep(keyId, records, null);
      return true;
    });
  }

  /**
   * Fetches the buckets in which the sage's copy differs, and stores all of them or nothing. Returns whether it has
   * stored them. `mergedBox` is the digest of a whole copy that the sage has merged, and that can therefore go.
   */
  async pull(sage: Connection, neighbours: readonly Connection[], mergedBox: Hash | null): Promise<boolean> {
    if (this.#isPulling) return false;
    this.#isPulling = true;
    try {
      const offered = await requestSummary(sage);
      if (offered === undefined || offered.keyId === null) return false;
      const { keyId, digests } = offered;
      const heldDigests = this.#records?.keyId === keyId ? this.#records.buckets.digests() : new Map<number, string>();
      const differing = differingBuckets(digests, heldDigests);

      // Neighbours are asked first, to spare the sage. It sends the buckets that they have not delivered.
      const pages = await readFromNeighbour(neighbours, keyId, differing, digests);
      const buckets = differing.filter((bucket) => !pages.has(bucket));
      const fetched = [...pages.values()];
      let bytes = 0;
      const isComplete = await readBuckets(sage, { keyId, buckets, isBulk: neighbours.length > 0 }, (records) => {
        fetched.push(records);
        bytes += bytesOf(records);
        return bytes <= COPY_BYTES_MAX;
      });
      if (isComplete) await this.#writeLock.withLock(async () => await this.#keep(keyId, fetched.flat(), mergedBox));
      return isComplete;
    } finally {
      this.#isPulling = false;
    }
  }

  /** Stores the records that are newer, in one write. Memory changes only once that is durable. */
  async #keep(keyId: Hash, records: readonly EscrowRecord[], mergedBox: Hash | null): Promise<void> {
    const before = this.#records;
    const kept = before?.keyId === keyId ? before : new Records(keyId);
    const newer = records.filter((record) => replaces(record, kept.get(record.slot)));
    const dropsWhole = this.#whole?.digest === mergedBox;

    const writes: StoreWrite[] = dropsWhole ? [{ key: BOX, value: undefined }] : [];
    if (kept !== before) {
      // The recovery key has been replaced, and the old one must open nothing here.
      for (const slot of before?.slots() ?? []) writes.push({ key: RECORD_PREFIX + slot, value: undefined });
      writes.push({ key: KEY_ID, value: new TextEncoder().encode(keyId) });
    }
    for (const record of newer)
      writes.push({ key: RECORD_PREFIX + record.slot, value: codec.encode(recordShape, record) });
    if (writes.length > 0) await this.#store.write(writes);

    for (const record of newer) kept.set(record);
    this.#records = kept;
    if (dropsWhole) this.#whole = undefined;
  }
}

/** A standby that is a moment behind must not take back a password that the sage has just reset. */
function replaces(record: EscrowRecord, heldDigests: EscrowRecord | undefined): boolean {
  if (heldDigests === undefined || record.version > heldDigests.version) return true;
  return record.version === heldDigests.version && !equalBytes(record.box, heldDigests.box);
}
