/**
 * Lets two machines that meet find where their maps differ. The keys are spread over buckets, and each bucket has a
 * digest. Only the entries that have changed are hashed again.
 *
 * An entry's digest is a hash of its encoding, and a bucket's digest is a hash of its entries' digests. A summary lists
 * the buckets' digests, so two machines exchange summaries first, and then only the buckets that differ. The journal
 * says which keys have changed, and its revision counts the changes.
 */
import { hash } from "node:crypto";
import { codec, type Hash } from "../../../protocol/model/index.ts";
import type { Journal } from "./journal.ts";

/** A summary then takes 5 kB at most, and a bucket of the largest map 1 MB. */
export const BUCKETS = 256;
/** To forge a bucket, one must match a given digest, so 128 bits are enough. */
const DIGEST_BYTES = 16;

export const bucketShape = codec.integer(0, BUCKETS - 1);
/** For each bucket that is not empty, its number in one byte and then its digest. */
export const summaryShape = codec.bytes(BUCKETS * (1 + DIGEST_BYTES));

/** The digest of each bucket that is not empty, in hex. */
export type Digests = ReadonlyMap<number, string>;

/** The key's FNV-1a hash, folded to one byte. */
export function bucketOf(key: string): number {
  let state = 0x811c9dc5;
  for (let index = 0; index < key.length; index += 1) state = Math.imul(state ^ key.charCodeAt(index), 0x01000193);
  return (state ^ (state >>> 16)) & (BUCKETS - 1);
}

export function digestOf(bytes: Uint8Array | string): string {
  return hash("sha256", bytes).slice(0, 2 * DIGEST_BYTES);
}

export function bucketDigestOf(entryDigests: Iterable<string>): string {
  return digestOf([...entryDigests].sort().join(""));
}

/** Parses a summary. */
export function digestsIn(summary: Uint8Array): Digests {
  const digests = new Map<number, string>();
  for (let at = 0; at + DIGEST_BYTES < summary.length; at += 1 + DIGEST_BYTES)
    digests.set(summary[at] as number, Buffer.from(summary.subarray(at + 1, at + 1 + DIGEST_BYTES)).toString("hex"));
  return digests;
}

/** The buckets of `offered` that `held` lacks or has with another digest, in ascending order. */
export function differingBuckets(offered: Digests, held: Digests): number[] {
  return [...offered.keys()].filter((bucket) => held.get(bucket) !== offered.get(bucket)).sort((a, b) => a - b);
}

export class Buckets {
  readonly #journal: Journal;
  readonly #bytesOf: (key: string) => Uint8Array;
  /** The digest of each entry, by bucket and key. */
  readonly #entries = new Map<number, Map<string, string>>();
  readonly #digests = new Map<number, string>();
  /** The journal's revision up to which the digests are current. */
  #revision = 0;

  /** `bytesOf` encodes the current entry of a key that the journal names. */
  constructor(journal: Journal, bytesOf: (key: string) => Uint8Array) {
    this.#journal = journal;
    this.#bytesOf = bytesOf;
  }

  digests(): Digests {
    const changed = new Map<number, ReadonlyMap<string, string>>();
    for (const { key } of this.#journal.since(this.#revision)) {
      const bucket = bucketOf(key);
      const entries = this.#entries.get(bucket) ?? new Map<string, string>();
      this.#entries.set(bucket, entries.set(key, digestOf(this.#bytesOf(key))));
      changed.set(bucket, entries);
    }
    this.#revision = this.#journal.revision;

    for (const [bucket, entries] of changed) this.#digests.set(bucket, bucketDigestOf(entries.values()));
    return this.#digests;
  }

  keysIn(bucket: number): Iterable<string> {
    // This brings `#entries` up to date.
    this.digests();
    return this.#entries.get(bucket)?.keys() ?? [];
  }

  summary(): Uint8Array {
    const sorted = [...this.digests()].sort(([a], [b]) => a - b);
    return Buffer.from(sorted.map(([bucket, digest]) => bucket.toString(16).padStart(2, "0") + digest).join(""), "hex");
  }

  /** Equal on two machines if their entries are equal. */
  digest(): Hash {
    return hash("sha256", this.summary()) as Hash;
  }
}
