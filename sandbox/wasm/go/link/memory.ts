/** The initial memory of a Go program while it is linked. */
import { Reader } from "../../binary/reader.ts";
import { Writer } from "../../binary/writer.ts";

const PAGE_BYTES = 4096;

export interface Segment {
  readonly address: number;
  readonly bytes: Uint8Array;
}

export function alignUp(value: number, alignment: number): number {
  return Math.ceil(value / alignment) * alignment;
}

/** Variables can take gigabytes that stay zero, so only the pages that were written become segments. */
export class StaticMemory {
  readonly bytes: Buffer;
  readonly #written = new Set<number>();

  /** @param inherited can be read, but is not among the segments. */
  constructor(sizeBytes: number, inherited: readonly Segment[]) {
    this.bytes = Buffer.alloc(sizeBytes);
    for (const { address, bytes } of inherited) this.bytes.set(bytes, address);
  }

  write(address: number, bytes: Uint8Array): void {
    this.bytes.set(bytes, address);
    this.#mark(address, bytes.length);
  }

  writeInteger(address: number, sizeBytes: number, value: number): void {
    if (sizeBytes === 8) this.bytes.writeBigInt64LE(BigInt(value), address);
    else this.bytes.writeInt32LE(value | 0, address);
    this.#mark(address, sizeBytes);
  }

  /** Reads a pointer or a length. */
  word(address: number): number {
    return this.bytes.readUIntLE(address, 6);
  }

  segments(): Segment[] {
    const segments: Segment[] = [];
    const pages = [...this.#written].sort((a, b) => a - b);
    for (const first of pages.filter((page) => !this.#written.has(page - 1))) {
      let end = first;
      while (this.#written.has(end)) end++;
      segments.push({ address: first * PAGE_BYTES, bytes: this.bytes.subarray(first * PAGE_BYTES, end * PAGE_BYTES) });
    }
    return segments;
  }

  #mark(address: number, length: number): void {
    for (let page = Math.floor(address / PAGE_BYTES); page * PAGE_BYTES < address + length; page++)
      this.#written.add(page);
  }
}

/** The tables that the linker makes for the runtime. They follow all variables. */
export class Tables {
  readonly #start: number;
  readonly #out = new Writer();
  readonly #strings = new Map<string, number>();

  constructor(start: number) {
    this.#start = start;
  }

  get end(): number {
    return this.#start + this.#out.length;
  }

  /** Each of the methods that add something returns its address. */
  addBytes(bytes: Uint8Array, alignment = 1): number {
    while (this.end % alignment !== 0) this.#out.byte(0);
    this.#out.raw(bytes);
    return this.end - bytes.length;
  }

  addString(text: string): number {
    const address = this.#strings.get(text) ?? this.addBytes(Buffer.from(`${text}\0`, "latin1"));
    this.#strings.set(text, address);
    return address;
  }

  addIntegers(values: readonly number[]): number {
    const bytes = Buffer.alloc(4 * values.length);
    values.forEach((value, index) => bytes.writeInt32LE(value | 0, 4 * index));
    return this.addBytes(bytes, 8);
  }

  addWords(values: readonly number[]): number {
    return this.addBytes(encodeWords(values), 8);
  }

  segment(): Segment {
    return { address: this.#start, bytes: this.#out.finish() };
  }
}

export function encodeWords(values: readonly number[]): Uint8Array {
  const bytes = Buffer.alloc(8 * values.length);
  values.forEach((value, index) => bytes.writeUIntLE(value, 8 * index, 6));
  return bytes;
}

export function encodeSegments(segments: readonly Segment[]): Uint8Array {
  const out = new Writer();
  for (const { address, bytes } of segments) {
    out.u32(address);
    out.block(bytes);
  }
  return out.finish();
}

export function decodeSegments(encoded: Uint8Array): readonly Segment[] {
  const segments: Segment[] = [];
  for (const reader = new Reader(encoded); !reader.done; )
    segments.push({ address: reader.u32(), bytes: reader.take(reader.u32()) });
  return segments;
}

/** The end of the tables, and so of all static memory. */
export function endOf(segments: readonly Segment[]): number {
  return segments.reduce((end, { address, bytes }) => Math.max(end, address + bytes.length), 0);
}
