/** Pairs of indices, sorted by similarity. 5,000 solutions make 12 million pairs, so each takes only eight bytes. */

/** An index has 16 bits, and the similarity the other 32. */
const ITEMS_MAX = 2 ** 16;
const STEPS = 2 ** 32 - 1;

export interface RankedPair {
  readonly left: number;
  readonly right: number;
  readonly similarity: number;
}

export class PairRanking {
  readonly #keys: BigUint64Array;
  #count = 0;

  constructor(items: number) {
    if (items > ITEMS_MAX) throw new RangeError(`at most ${ITEMS_MAX} solutions can be compared`);
    // The system provides the pages only when they are written, so pairs that are never added cost nothing.
    this.#keys = new BigUint64Array((items * (items - 1)) / 2);
  }

  get count(): number {
    return this.#count;
  }

  add(left: number, right: number, similarity: number): void {
    const distance = Math.max(0, Math.round((1 - similarity) * STEPS));
    this.#keys[this.#count] = (BigInt(distance) << 32n) | BigInt(left * ITEMS_MAX + right);
    this.#count += 1;
  }

  /** The most similar come first, and equal ones are in the order of their indices. */
  sort(): void {
    this.#keys.subarray(0, this.#count).sort();
  }

  at(rank: number): RankedPair {
    const key = this.#keys[rank] ?? 0n;
    const indices = Number(BigInt.asUintN(32, key));
    return { left: indices >>> 16, right: indices % ITEMS_MAX, similarity: 1 - Number(key >> 32n) / STEPS };
  }
}
