/**
 * Decompresses DEFLATE (RFC 1951). Judges must agree on every input, even a damaged one, and the decompressors of Node
 * and of browsers differ in what they tolerate.
 */

/** A canonical Huffman code: how many codes have each length, and the symbols in the order of their codes. */
interface Code {
  readonly counts: Uint16Array;
  readonly symbols: Uint16Array;
}

const BITS_MAX = 15;
const END_OF_BLOCK = 256;
const LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

class Damaged extends Error {}

/** Undefined unless `packed` holds exactly `size` bytes. */
export function inflate(packed: Uint8Array, size: number): Uint8Array | undefined {
  try {
    return new Inflater(packed, size).run();
  } catch (error) {
    if (error instanceof Damaged) return undefined;
    throw error;
  }
}

function codeOf(lengths: Uint8Array): Code {
  const counts = new Uint16Array(BITS_MAX + 1);
  for (const length of lengths) counts[length] = (counts[length] as number) + 1;
  const next = new Uint16Array(BITS_MAX + 2);
  for (let length = 1; length <= BITS_MAX; length++)
    next[length + 1] = (next[length] as number) + (counts[length] as number);
  const symbols = new Uint16Array(lengths.length);
  for (const [symbol, length] of lengths.entries()) if (length > 0) symbols[(next[length] as number)++] = symbol;
  return { counts, symbols };
}

let fixedCodes: readonly [Code, Code] | undefined;

class Inflater {
  readonly #input: Uint8Array;
  readonly #output: Uint8Array;
  #bit = 0;
  #written = 0;

  constructor(input: Uint8Array, size: number) {
    this.#input = input;
    this.#output = new Uint8Array(size);
  }

  run(): Uint8Array {
    for (let isLast = false; !isLast; ) {
      isLast = this.#bits(1) === 1;
      const type = this.#bits(2);
      if (type === 3) throw new Damaged();
      if (type === 0) this.#stored();
      else this.#block(...(type === 2 ? this.#dynamicCodes() : this.#fixedCodes()));
    }
    if (this.#written !== this.#output.length) throw new Damaged();
    return this.#output;
  }

  #bits(count: number): number {
    let value = 0;
    for (let index = 0; index < count; index++, this.#bit++) {
      const byte = this.#input[this.#bit >>> 3];
      if (byte === undefined) throw new Damaged();
      value |= ((byte >> (this.#bit & 7)) & 1) << index;
    }
    return value;
  }

  #symbol({ counts, symbols }: Code): number {
    for (let length = 1, code = 0, first = 0, index = 0; length <= BITS_MAX; length++) {
      code |= this.#bits(1);
      const count = counts[length] as number;
      if (code - first < count) return symbols[index + code - first] ?? END_OF_BLOCK;
      index += count;
      first = (first + count) << 1;
      code <<= 1;
    }
    throw new Damaged();
  }

  #stored(): void {
    this.#bit = Math.ceil(this.#bit / 8) * 8;
    const length = this.#bits(16);
    const isWhole = this.#bits(16) === (length ^ 0xffff) && this.#bit / 8 + length <= this.#input.length;
    if (!isWhole || this.#written + length > this.#output.length) throw new Damaged();
    this.#output.set(this.#input.subarray(this.#bit / 8, this.#bit / 8 + length), this.#written);
    this.#written += length;
    this.#bit += 8 * length;
  }

  #fixedCodes(): readonly [Code, Code] {
    fixedCodes ??= [
      codeOf(new Uint8Array(288).fill(8).fill(9, 144, 256).fill(7, 256, 280)),
      codeOf(new Uint8Array(30).fill(5)),
    ];
    return fixedCodes;
  }

  #dynamicCodes(): readonly [Code, Code] {
    const literals = this.#bits(5) + 257;
    const distances = this.#bits(5) + 1;
    const listed = this.#bits(4) + 4;
    const ofLengths = new Uint8Array(LENGTH_ORDER.length);
    for (const symbol of LENGTH_ORDER.slice(0, listed)) ofLengths[symbol] = this.#bits(3);
    const code = codeOf(ofLengths);
    const lengths = new Uint8Array(literals + distances);
    for (let index = 0; index < lengths.length; ) {
      const symbol = this.#symbol(code);
      const repeats =
        symbol < 16 ? 1 : symbol === 16 ? 3 + this.#bits(2) : symbol === 17 ? 3 + this.#bits(3) : 11 + this.#bits(7);
      const length = symbol < 16 ? symbol : symbol === 16 ? lengths[index - 1] : 0;
      if (length === undefined || index + repeats > lengths.length) throw new Damaged();
      lengths.fill(length, index, (index += repeats));
    }
    return [codeOf(lengths.subarray(0, literals)), codeOf(lengths.subarray(literals))];
  }

  #block(literals: Code, distances: Code): void {
    const output = this.#output;
    for (let symbol = this.#symbol(literals); symbol !== END_OF_BLOCK; symbol = this.#symbol(literals)) {
      if (symbol > 285 || this.#written === output.length) throw new Damaged();
      if (symbol < END_OF_BLOCK) {
        output[this.#written++] = symbol;
        continue;
      }
      const length = symbol === 285 ? 258 : 3 + this.#ranged(symbol - 257, 2);
      const distance = 1 + this.#ranged(this.#symbol(distances), 1);
      const end = this.#written + length;
      if (distance > this.#written || end > output.length) throw new Damaged();
      for (let at = this.#written; at < end; at++) output[at] = output[at - distance] as number;
      this.#written = end;
    }
  }

  /** Lengths come in fours and distances in pairs of ranges, which double in size. */
  #ranged(symbol: number, shift: 1 | 2): number {
    const extra = (symbol >> shift) - 1;
    if (extra <= 0) return symbol;
    return (((1 << shift) + (symbol & ((1 << shift) - 1))) << extra) + this.#bits(extra);
  }
}
