/**
 * Rewrites an LLVM bitstream, such as a precompiled header, as one token per byte; `host/node/packed-file.ts`
 * defines the tokens and reverses this. Fields in a bitstream are not aligned to bytes, so a compressor cannot see that
 * they repeat. The format is described at https://llvm.org/docs/BitCodeFormat.html.
 */
import { RAW_BYTES_TOKEN, TOKEN_BITS } from "../sandbox/wasm/host/node/packed-file.ts";

const [END_BLOCK, ENTER_BLOCK, DEFINE_ABBREVIATION, UNABBREVIATED, FIRST_ABBREVIATION] = [0, 1, 2, 3, 4];
const [LITERAL, FIXED, VARIABLE, ARRAY, CHARACTER, BLOB] = [0, 1, 2, 3, 4, 5];
const MAGIC_BYTES = 4;
const BLOCK_INFO = 0;
const SET_BLOCK_ID = 1;

type Operand = { readonly kind: number; readonly width: number };
type Abbreviation = readonly Operand[];

/** Reads a bitstream, and writes a token for everything that it reads. */
class Tokenizer {
  readonly #input: Uint8Array;
  readonly #tokens: Buffer;
  /** The abbreviations that every block with a given id starts with. */
  readonly #shared = new Map<number, Abbreviation[]>();
  #bit = 0;
  #length = 0;

  constructor(input: Uint8Array) {
    this.#input = input;
    this.#tokens = Buffer.allocUnsafe(4 * input.length + 64);
  }

  all(prefixBytes: number): Uint8Array {
    this.#bytes(prefixBytes + MAGIC_BYTES);
    this.#block(-1, 2);
    return this.#tokens.subarray(0, this.#length);
  }

  #block(id: number, idWidth: number): void {
    const abbreviations = [...(this.#shared.get(id) ?? [])];
    let defined = abbreviations;
    while (this.#bit < this.#input.length * 8) {
      const code = this.#fixed(idWidth);
      if (code === END_BLOCK) return this.#align();
      if (code === ENTER_BLOCK) {
        const [inner, width] = [this.#variable(8), this.#variable(4)];
        this.#align();
        this.#fixed(32);
        this.#block(inner, width);
      } else if (code === DEFINE_ABBREVIATION) defined.push(this.#definition());
      else if (code === UNABBREVIATED) {
        const [record, count] = [this.#variable(6), this.#variable(6)];
        let last = 0;
        for (let index = 0; index < count; index += 1) last = this.#variable(6);
        if (id !== BLOCK_INFO || record !== SET_BLOCK_ID) continue;
        defined = this.#shared.get(last) ?? [];
        this.#shared.set(last, defined);
      } else this.#record(abbreviations[code - FIRST_ABBREVIATION]);
    }
  }

  #definition(): Abbreviation {
    return Array.from({ length: this.#variable(5) }, () => {
      const kind = this.#fixed(1) === 1 ? LITERAL : this.#fixed(3);
      if (kind === LITERAL) this.#variable(8);
      return { kind, width: kind === FIXED || kind === VARIABLE ? this.#variable(5) : 0 };
    });
  }

  #record(operands: Abbreviation | undefined): void {
    if (operands === undefined) throw new RangeError("not an LLVM bitstream");
    for (const operand of operands) {
      if (operand.kind === ARRAY) {
        // The last operand describes the elements.
        for (let count = this.#variable(6); count > 0; count -= 1) this.#scalar(operands.at(-1) ?? operand);
        return;
      }
      if (operand.kind === BLOB) {
        const count = this.#variable(6);
        this.#align();
        this.#bytes(count);
        this.#align();
      } else this.#scalar(operand);
    }
  }

  #scalar({ kind, width }: Operand): void {
    if (kind === CHARACTER) this.#fixed(6);
    else if (kind === FIXED) this.#fixed(width);
    else if (kind === VARIABLE && width > 0) this.#variable(width);
  }

  #variable(width: number): number {
    const more = 2 ** (width - 1);
    for (let value = 0, scale = 1; ; scale *= more) {
      const chunk = this.#fixed(width);
      if (chunk < more) return value + chunk * scale;
      value += (chunk - more) * scale;
    }
  }

  #fixed(width: number): number {
    let value = 0;
    for (let done = 0; done < width; done += TOKEN_BITS) {
      const bits = Math.min(TOKEN_BITS, width - done);
      const at = this.#bit >>> 3;
      const part =
        (((this.#input[at] ?? 0) | ((this.#input[at + 1] ?? 0) << 8)) >> (this.#bit & 7)) & ((1 << bits) - 1);
      this.#tokens[this.#length++] = (1 << bits) | part;
      this.#bit += bits;
      value += done === 0 ? part : part * 2 ** done;
    }
    return value;
  }

  #align(): void {
    this.#fixed(-this.#bit & 31);
  }

  #bytes(count: number): void {
    const from = this.#bit / 8;
    this.#tokens[this.#length] = RAW_BYTES_TOKEN;
    this.#tokens.writeUInt32LE(count, this.#length + 1);
    this.#tokens.set(this.#input.subarray(from, from + count), this.#length + 5);
    this.#length += 5 + count;
    this.#bit += 8 * count;
  }
}

/** @param prefixBytes come before the bitstream and are kept as they are; a multiple of four. */
export function bitstreamTokens(bitstream: Uint8Array, prefixBytes: number): Uint8Array {
  return new Tokenizer(bitstream).all(prefixBytes);
}
