/**
 * The interface of a shape: the values that it allows, and their one encoding. The shapes themselves are in `codec.ts`.
 */
import { encodeBy, poolEncodings } from "./cbor.ts";
import { decodeBy } from "./cbor-reading.ts";
import { PrivateFieldHost } from "./memo.ts";

export interface Shape<T> {
  readonly accepts: (value: unknown) => value is T;
  /** Writes the same bytes as the plain encoder, but faster. @throws TypeError if the value does not match. */
  readonly write: (value: unknown) => void;
  /** Reads the next item, and rejects it unless it matches the shape. */
  readonly read: () => T;
  /** The constant value of the field `type`, for a struct that has one. */
  readonly type?: string;
}

export type ShapeOf<S> = S extends Shape<infer T> ? T : never;

/** @throws TypeError when the value is not of the shape: a bug of the caller. */
export function encode<T>(of: Shape<T>, value: T): Uint8Array {
  const encoded = encodeBy(of.write, value);
  if (shared) Reading.note(encoded, of, value);
  return encoded;
}

/** Like `encode`, for bytes that this process reads too. Decoding them returns `value`, which must not change. */
export function encodeForSelf<T>(of: Shape<T>, value: T): Uint8Array {
  const encoded = encodeBy(of.write, value);
  Reading.note(encoded, of, value);
  return encoded;
}

let shared = false;

/**
 * While enabled, decoding bytes that this process encoded returns the original value, and small encodings share memory.
 * It is for simulators, whose nodes share a process and never mutate what they have sent. A test compares runs with and
 * without it.
 */
export function shareEncodings(on: boolean): void {
  shared = on;
  poolEncodings(on);
}

/** Larger ones are not worth the memory. */
const REMEMBERED_BYTES_MAX = 16_384;

/** Caches what immutable bytes were decoded as, because a block or a certificate is read many times. */
class Reading extends PrivateFieldHost {
  #of: unknown;
  #value: unknown;

  constructor(encoded: Uint8Array, of: unknown, value: unknown) {
    super(encoded);
    this.#of = of;
    this.#value = value;
  }

  /** Returns undefined unless these bytes were decoded with this shape. No shape has that value. */
  static of(encoded: Uint8Array, of: unknown): unknown {
    if (!(#of in encoded)) return undefined;
    const read = encoded as unknown as Reading;
    return read.#of === of ? read.#value : undefined;
  }

  static note(encoded: Uint8Array, of: unknown, value: unknown): void {
    if (!(#of in encoded)) {
      void new Reading(encoded, of, value);
      return;
    }
    const read = encoded as unknown as Reading;
    read.#of = of;
    read.#value = value;
  }
}

/**
 * The value, or undefined when the bytes are longer than `bytesMax`, not CBOR, not in the one deterministic form, or
 * not of the shape. Nothing is parsed before the length is checked.
 */
export function decode<T>(of: Shape<T>, encoded: Uint8Array, bytesMax: number): T | undefined {
  const value = decodeOnce(of, encoded, bytesMax);
  if (value !== undefined && encoded.length <= REMEMBERED_BYTES_MAX) Reading.note(encoded, of, value);
  return value;
}

/** Like `decode`, but without caching, for bytes that outlive their decoded value. */
export function decodeOnce<T>(of: Shape<T>, encoded: Uint8Array, bytesMax: number): T | undefined {
  if (encoded.length > bytesMax) return undefined;
  const known = Reading.of(encoded, of);
  return known === undefined ? (decodeBy(of.read, encoded) as T | undefined) : (known as T);
}
