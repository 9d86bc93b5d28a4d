/** A set of indexes, stored as a bitset when it is dense and as a list when it is sparse. */

/** The memory of one `Set` member, and the minimum of either representation. */
const MEMBER_BYTES = 32;
const FORM_BYTES = 64;

export class Places {
  #bits: Uint32Array | undefined;
  #few: Set<number> | undefined;
  #size = 0;
  /** An upper bound on all members so far. */
  #end = 0;

  get size(): number {
    return this.#size;
  }

  has(place: number): boolean {
    if (this.#few !== undefined) return this.#few.has(place);
    return (((this.#bits?.[place >> 5] ?? 0) >>> (place & 31)) & 1) === 1;
  }

  add(place: number): void {
    if (this.has(place)) return;
    this.#size += 1;
    this.#end = Math.max(this.#end, place + 1);
    const asBits = this.#end >> 3;
    const asFew = this.#size * MEMBER_BYTES;
    if (this.#few === undefined && asBits > asFew + FORM_BYTES) this.#becomeFew();
    else if (this.#few !== undefined && asFew > asBits + FORM_BYTES) this.#becomeBits();
    if (this.#few === undefined) this.#setBit(place);
    else this.#few.add(place);
  }

  delete(place: number): boolean {
    if (!this.has(place)) return false;
    this.#size -= 1;
    this.#few?.delete(place);
    const { [place >> 5]: word = 0 } = this.#bits ?? [];
    if (this.#bits !== undefined) this.#bits[place >> 5] = word & ~(1 << (place & 31));
    return true;
  }

  /** In no order. */
  *[Symbol.iterator](): Generator<number> {
    if (this.#few !== undefined) {
      yield* this.#few;
      return;
    }
    for (const [word, bits] of (this.#bits ?? []).entries()) {
      for (let left = bits; left !== 0; left &= left - 1) yield word * 32 + (31 - Math.clz32(left & -left));
    }
  }

  #becomeFew(): void {
    const few = new Set(this);
    this.#few = few;
    this.#bits = undefined;
  }

  #becomeBits(): void {
    const few = this.#few ?? [];
    this.#few = undefined;
    for (const place of few) this.#setBit(place);
  }

  #setBit(place: number): void {
    const word = place >> 5;
    let bits = this.#bits;
    if (bits === undefined || word >= bits.length) {
      const longer = new Uint32Array(word + 1 + (word >> 2));
      if (bits !== undefined) longer.set(bits);
      this.#bits = bits = longer;
    }
    bits[word] = (bits[word] as number) | (1 << (place & 31));
  }
}
