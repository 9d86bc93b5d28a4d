/**
 * The records on one node's disk. Ten thousand nodes store the same log: such records are kept once for all of them,
 * for as long as a disk has them, and each disk notes where they are.
 */
import { equalBytes, memo } from "../../src/model/index.ts";
import { Places } from "./places.ts";
import { SortedKeys } from "./sorted-keys.ts";

/**
 * Values under one key that are kept at a time: some nodes are told of a block before the others, with other blocks
 * around it.
 */
const VARIANTS_MAX = 8;
/**
 * Records that were read last: who reads them next finds what was noted about them. A council stores so many in a busy
 * minute.
 */
const READ_MAX = 512;

interface Entry {
  readonly key: string;
  readonly value: Uint8Array;
  readonly place: number;
  /** Disks that have it. */
  holders: number;
}

const NONE: readonly Entry[] = [];

/** Where a value is that one disk has stored: the next one need not compare it. */
const stored = memo<Uint8Array, Entry>();

/** Records of one kind, which several disks of a world hold alike. */
class Shelf {
  readonly prefix: string;
  readonly #keys = new SortedKeys();
  readonly #variants = new Map<string, Entry[]>();
  readonly #entries: (Entry | undefined)[] = [];
  readonly #free: number[] = [];
  readonly #read = new Map<Entry, Uint8Array>();

  constructor(prefix: string) {
    this.prefix = prefix;
  }

  /** The record of these very bytes; undefined: there are others enough. */
  entryOf(key: string, value: Uint8Array): Entry | undefined {
    const seen = stored.get(value);
    if (seen?.key === key && this.#entries[seen.place] === seen) return seen;
    const entry = this.#find(key, value);
    if (entry !== undefined) stored.set(value, entry);
    return entry;
  }

  #find(key: string, value: Uint8Array): Entry | undefined {
    const variants = this.#variants.get(key);
    for (const entry of variants ?? NONE) if (equalBytes(entry.value, value)) return entry;
    if (variants !== undefined && variants.length >= VARIANTS_MAX) return undefined;
    const place = this.#free.pop() ?? this.#entries.length;
    const entry = { key, value: ownBytes(value), place, holders: 0 };
    this.#entries[place] = entry;
    if (variants !== undefined) variants.push(entry);
    else {
      this.#variants.set(key, [entry]);
      this.#keys.add(key);
    }
    return entry;
  }

  variantsOf(key: string): readonly Entry[] {
    return this.#variants.get(key) ?? NONE;
  }

  at(place: number): Entry {
    return this.#entries[place] as Entry;
  }

  /** One disk less has it. */
  release(entry: Entry): void {
    entry.holders -= 1;
    if (entry.holders > 0) return;
    this.#entries[entry.place] = undefined;
    this.#free.push(entry.place);
    this.#read.delete(entry);
    const left = this.variantsOf(entry.key).filter((each) => each !== entry);
    if (left.length > 0) this.#variants.set(entry.key, left);
    else {
      this.#variants.delete(entry.key);
      this.#keys.delete(entry.key);
    }
  }

  /** The bytes for a reader, whose notes about them do not stay for ever. */
  read(entry: Entry): Uint8Array {
    const known = this.#read.get(entry);
    if (known !== undefined) return known;
    const bytes = entry.value.subarray();
    this.#read.set(entry, bytes);
    const [oldest] = this.#read.keys();
    if (this.#read.size > READ_MAX && oldest !== undefined) this.#read.delete(oldest);
    return bytes;
  }

  /** Those of the keys from ≤ key < to, in order. */
  *entriesIn(from: string, to: string): Generator<Entry> {
    for (const key of this.#keys.from(from)) {
      if (key >= to) return;
      yield* this.variantsOf(key);
    }
  }
}

/** Without what nodes have noted about the message, and without the memory that small messages share. */
function ownBytes(value: Uint8Array): Uint8Array {
  return value.length === value.buffer.byteLength ? new Uint8Array(value.buffer) : value.slice();
}

/** What several disks of a world hold alike. */
export class CommonRecords {
  readonly shelves: readonly Shelf[];

  /** @param prefixes of keys under which nodes store the same as a rule, in order */
  constructor(prefixes: readonly string[]) {
    this.shelves = prefixes.toSorted().map((prefix) => new Shelf(prefix));
  }
}

/** The places on a shelf that one disk holds. */
class Share extends Places {
  readonly shelf: Shelf;

  constructor(shelf: Shelf) {
    super();
    this.shelf = shelf;
  }

  entryAt(key: string): Entry | undefined {
    for (const entry of this.shelf.variantsOf(key)) if (this.has(entry.place)) return entry;
    return undefined;
  }

  release(entry: Entry | undefined): void {
    if (entry !== undefined && this.delete(entry.place)) this.shelf.release(entry);
  }
}

export class Records {
  readonly #own = new Map<string, Uint8Array>();
  readonly #shares: readonly Share[];
  /** The share that was used last: the log's, as a rule. */
  #last: Share | undefined;
  /** A shelf had no room for one of this disk's values. */
  #hasOwnVariants = false;

  constructor(common?: CommonRecords) {
    this.#shares = (common?.shelves ?? []).map((shelf) => new Share(shelf));
  }

  get size(): number {
    return this.#shares.reduce((sum, { size }) => sum + size, this.#own.size);
  }

  get(key: string): Uint8Array | undefined {
    return this.#own.get(key) ?? this.#shareOf(key)?.entryAt(key)?.value;
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  set(key: string, value: Uint8Array): void {
    const share = this.#shareOf(key);
    const entry = share?.shelf.entryOf(key, value);
    const before = share?.entryAt(key);
    if (share === undefined || entry === undefined) {
      share?.release(before);
      this.#own.set(key, value);
      this.#hasOwnVariants ||= share !== undefined;
      return;
    }
    if (before === entry) return;
    entry.holders += 1;
    share.add(entry.place);
    share.release(before);
    if (this.#hasOwnVariants) this.#own.delete(key);
  }

  delete(key: string): void {
    if (this.#own.delete(key)) return;
    const share = this.#shareOf(key);
    share?.release(share.entryAt(key));
  }

  clear(): void {
    this.#own.clear();
    for (const share of this.#shares) for (const place of share) share.release(share.shelf.at(place));
  }

  /** In no order. */
  *entries(): Generator<readonly [string, Uint8Array]> {
    yield* this.#own;
    for (const share of this.#shares) {
      for (const place of share) {
        const { key, value } = share.shelf.at(place);
        yield [key, value];
      }
    }
  }

  /** Those with from ≤ key < to, in order. Keys are ASCII, so that the order of UTF-16 units is the bytewise one. */
  *range(from: string, to: string): Generator<readonly [string, Uint8Array]> {
    const own = [...this.#own].filter(([key]) => key >= from && key < to).sort(byKey);
    for (const share of this.#shares) {
      for (const entry of share.shelf.entriesIn(from, to)) {
        if (!share.has(entry.place)) continue;
        while (own[0] !== undefined && own[0][0] < entry.key) yield own.shift() as readonly [string, Uint8Array];
        yield [entry.key, share.shelf.read(entry)];
      }
    }
    yield* own;
  }

  #shareOf(key: string): Share | undefined {
    if (this.#last === undefined || !key.startsWith(this.#last.shelf.prefix))
      this.#last = this.#shares.find(({ shelf }) => key.startsWith(shelf.prefix));
    return this.#last;
  }
}

export function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}
