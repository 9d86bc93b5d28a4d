/**
 * Values in the encoding of `grader-contract.ts`. The judge keeps them that way, because an array for each of a test's
 * small lists would take up to a hundred times the size of the test.
 */
import { childOf, isNode, type Kind, kindOf, type ValueType } from "./signature.ts";

export const FIXED_BYTES: Readonly<Partial<Record<Kind, number>>> = { int: 4, long: 8, float: 8, bool: 1 };
export const LENGTH_BYTES = 4;
const UTF8_BYTES_PER_UNIT_MAX = 3;
const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

export type Scalar = number | bigint | boolean | string | null;

/** A view of one encoded value. */
export class Value {
  readonly type: ValueType;
  readonly kind: Kind;
  readonly view: DataView;
  readonly start: number;

  constructor(type: ValueType, view: DataView, start: number) {
    this.type = type;
    this.kind = kindOf(type);
    this.view = view;
    this.start = start;
  }

  static of(type: ValueType, bytes: Uint8Array): Value {
    return new Value(type, new DataView(bytes.buffer, bytes.byteOffset, bytes.length), 0);
  }

  get isScalar(): boolean {
    return FIXED_BYTES[this.kind] !== undefined || isText(this.kind) || this.length < 0;
  }

  /** The number of bytes in a string, of entries in a map, or of children. */
  get length(): number {
    const length = this.view.getInt32(this.start, true);
    return length < 0 && isNode(this.kind) ? ~length : length;
  }

  /** The index of the node that follows a linked list's last one, or of the node that a tree stands for. */
  get link(): number | undefined {
    const hasLink = isNode(this.kind) && this.view.getInt32(this.start, true) < 0;
    return hasLink ? this.view.getInt32(this.end - LENGTH_BYTES, true) : undefined;
  }

  get end(): number {
    return endOf(this.type, this.view, this.start);
  }

  bytes(): Uint8Array {
    return new Uint8Array(this.view.buffer, this.view.byteOffset + this.start, this.end - this.start);
  }

  scalar(): Scalar {
    const { kind, view, start } = this;
    if (kind === "int") return view.getInt32(start, true);
    if (kind === "long") return view.getBigInt64(start, true);
    if (kind === "float") return view.getFloat64(start, true);
    if (kind === "bool") return view.getUint8(start) !== 0;
    return this.length < 0 ? null : decoder.decode(this.bytes().subarray(LENGTH_BYTES));
  }

  /** A map's keys and values alternate. */
  *children(): Generator<Value, undefined> {
    const count = childCount(this.kind, this.length);
    for (let index = 0, at = this.start + LENGTH_BYTES; index < count; index += 1) {
      const child = new Value(childOf(this.type, index), this.view, at);
      yield child;
      if (index + 1 < count) at = child.end;
    }
  }
}

export const isText = (kind: Kind): boolean => kind === "string" || kind === "char";
const childCount = (kind: Kind, length: number): number => (kind === "map" ? 2 * length : length);

function endOf(type: ValueType, view: DataView, start: number): number {
  const kind = kindOf(type);
  const fixed = FIXED_BYTES[kind];
  if (fixed !== undefined) return start + fixed;
  const length = view.getInt32(start, true);
  const hasLink = length < 0 && isNode(kind);
  const count = hasLink ? ~length : childCount(kind, Math.max(0, length));
  let at = start + LENGTH_BYTES;
  if (isText(kind)) return at + count;
  const elementBytes = type.depth === 1 ? FIXED_BYTES[type.scalar] : undefined;
  if (elementBytes !== undefined) return at + count * elementBytes;
  for (let index = 0; index < count; index += 1) at = endOf(childOf(type, index), view, at);
  return hasLink ? at + LENGTH_BYTES : at;
}

export class ValueWriter {
  /** Lowering it takes back what was written last. */
  size = 0;
  #bytes = new Uint8Array(64);
  #view = new DataView(this.#bytes.buffer);

  bytes(): Uint8Array {
    return this.#bytes.slice(0, this.size);
  }

  intAt(place: number): number {
    return this.#view.getInt32(place, true);
  }

  /** Returns the place of a length that is not known yet. */
  reserveLength(): number {
    return this.#reserve(LENGTH_BYTES);
  }

  setLength(place: number, length: number): void {
    this.#view.setInt32(place, length, true);
  }

  scalar(kind: Kind, value: Scalar): void {
    if (typeof value === "string") return this.#string(value);
    const at = this.#reserve(FIXED_BYTES[kind] ?? 0);
    if (typeof value === "bigint") this.#view.setBigInt64(at, value, true);
    else if (kind === "bool") this.#view.setUint8(at, Number(value));
    else if (kind === "int") this.#view.setInt32(at, Number(value), true);
    // Engines may store any of the NaNs, and every judge must pass the same bytes.
    else if (Number.isNaN(value)) this.#view.setBigUint64(at, 0x7ff8n << 48n, true);
    else this.#view.setFloat64(at, Number(value), true);
  }

  #string(text: string): void {
    const place = this.reserveLength();
    const at = this.#reserve(UTF8_BYTES_PER_UNIT_MAX * text.length);
    const { written } = encoder.encodeInto(text, this.#bytes.subarray(at));
    this.setLength(place, written);
    this.size = at + written;
  }

  #reserve(count: number): number {
    const at = this.size;
    this.size += count;
    if (this.size > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(this.size, 2 * at));
      larger.set(this.#bytes.subarray(0, at));
      this.#bytes = larger;
      this.#view = new DataView(larger.buffer);
    }
    return at;
  }
}
