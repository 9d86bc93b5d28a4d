/**
 * The escrow on a machine that has the recovery key. This copy is made from the desk, and is not stored.
 *
 * - A note is an entry of the desk, such as a login. The head has everything else, such as the problems' keys.
 * - Sealing encrypts each of them into a record. The records are spread over buckets, whose digests show where two
 *   copies differ.
 * - A whole copy is the same in one encrypted `box`, as releases up to 0.10.0 have left it on the nodes.
 */
import { setImmediate } from "node:timers/promises";
import type { Connection } from "@libp2p/interface";
import Mutex from "p-mutex";
import { type ContestId, type Hash, hashOf, type NodeId } from "../../../protocol/model/index.ts";
import { differingBuckets } from "../desk/buckets.ts";
import { type LwwEntry, type LwwMap, sectionOfKey } from "../desk/index.ts";
import { type EscrowHead, openEscrow, RecordKey } from "./contents.ts";
import { fetchEscrow } from "./exchange.ts";
import { readBuckets, type Summary } from "./record-exchange.ts";
import { type EscrowRecord, Records } from "./records.ts";

/** Encrypting this many notes does not stall the node noticeably. */
const SEALED_AT_ONCE = 200;
/** Beyond this, the remembered digests are forgotten, which only costs fetching something again. */
const MERGED_MAX = 100_000;

/** `unreadable`: the peer has shown something that this key does not open. */
type Merge = "merged" | "unreadable" | "unanswered";

export class OwnCopy {
  readonly records: Records;
  readonly #secret: Uint8Array;
  readonly #contest: ContestId;
  readonly #key: RecordKey;
  readonly #desk: LwwMap;
  readonly #sealLock = new Mutex();
  /** The digests of the buckets and whole copies whose notes this machine already has. */
  readonly #merged = new Set<string>();
  /** The desk's revision up to which the notes are sealed. */
  #deskRevision = 0;
  #lastMergeable = 0;

  /** `secret` is the recovery key. */
  constructor(secret: Uint8Array, head: EscrowHead, desk: LwwMap) {
    this.#secret = secret;
    this.#contest = head.contest as ContestId;
    this.#desk = desk;
    this.#key = new RecordKey(secret, head.contest);
    this.records = new Records(this.#key.id);
    this.records.set(this.#key.sealHead(head));
  }

  /** The records' revision at the last change of a note that is merged with a rival, instead of replacing it. */
  get lastMergeable(): number {
    return this.#lastMergeable;
  }

  setHead(head: EscrowHead): void {
    this.records.set(this.#key.sealHead(head));
  }

  /** Encrypts the notes that have changed. */
  async update(): Promise<void> {
    await this.#sealLock.withLock(async () => {
      if (this.#deskRevision === this.#desk.revision) return;
      while (!this.#sealBatch()) await setImmediate();
      for (const digest of this.records.buckets.digests().values()) this.#remember(digest);
    });
  }

  /** Seals the next few changed notes. Returns true if none is left. */
  #sealBatch(): boolean {
    let count = 0;
    for (const { key, revision, source } of this.#desk.changesSince(this.#deskRevision)) {
      this.#deskRevision = revision;
      if (sectionOfKey(key)?.isEscrowed === false) continue;
      const note = this.#desk.get(key) as LwwEntry;
      this.records.set(this.#key.sealNote(note), source);
      if (note.history !== undefined) this.#lastMergeable = this.records.journal.revision;
      count += 1;
      if (count === SEALED_AT_ONCE) return false;
    }
    return true;
  }

  /** Returns false, and merges nothing, if a record does not open. */
  async mergeRecords(records: readonly EscrowRecord[], source: NodeId): Promise<boolean> {
    const notes = this.#key.open(records)?.notes;
    if (notes !== undefined) await this.#desk.merge(notes, source);
    return notes !== undefined;
  }

  /** Merges the notes of a whole copy. Returns false if it does not open. */
  async #mergeBox(box: Uint8Array): Promise<boolean> {
    const contents = openEscrow(this.#secret, box);
    if (contents === undefined) return false;
    await this.#desk.merge(contents.notes);
    this.#remember(hashOf(box));
    return true;
  }

  /** Takes whatever is newer in a peer's copy. */
  async mergeFrom(peer: Connection, id: NodeId, { keyId, digests, box }: Summary): Promise<Merge> {
    const wholeOutcome = box === null ? "merged" : await this.#mergeWholeFrom(peer, box);
    if (wholeOutcome === "unanswered" || keyId !== this.records.keyId) return wholeOutcome;

    const differing = differingBuckets(digests, this.records.buckets.digests());
    const buckets = differing.filter((bucket) => !this.#merged.has(digests.get(bucket) as string));
    let isReadable = true;
    const isComplete = await readBuckets(peer, { keyId, buckets, isBulk: false }, async (records) => {
      isReadable = await this.mergeRecords(records, id);
      return isReadable;
    });

    if (!isReadable) return "unreadable";
    return isComplete ? wholeOutcome : "unanswered";
  }

  async #mergeWholeFrom(peer: Connection, digest: Hash): Promise<Merge> {
    if (this.#merged.has(digest)) return "merged";
    const box = (await fetchEscrow(peer, this.#contest))?.box;
    if (box == null) return "unanswered";
    return (await this.#mergeBox(box)) ? "merged" : "unreadable";
  }

  #remember(digest: string): void {
    if (this.#merged.size >= MERGED_MAX) this.#merged.clear();
    this.#merged.add(digest);
  }
}
