/**
 * Decodes the deterministic encoding of `cbor.ts`, either as a whole or item by item as a shape directs. Both ways
 * accept exactly the same bytes.
 */
import { ARRAY, BYTES, DEPTH_MAX, FALSE, MAP, NEGATIVE, NULL, TEXT, TRUE, TWO_32, UNSIGNED } from "./cbor.ts";

/** Shorter ASCII text is faster to read without a decoder. */
const SHORT_TEXT_BYTES = 80;
const EMPTY = new Uint8Array();

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

class Malformed extends Error {}

const malformed = new Malformed();

let input: Uint8Array = EMPTY;
let position = 0;

/** Decodes all the bytes with a reader composed of the functions below. Returns undefined if it refuses them. */
export function decodeBy(reader: () => unknown, encoded: Uint8Array): unknown {
  const outerInput = input;
  const outerPosition = position;
  input = encoded;
  position = 0;
  try {
    const value = reader();
    return position === input.length ? value : undefined;
  } catch (error) {
    if (error instanceof Malformed || error instanceof TypeError) return undefined;
    throw error;
  } finally {
    input = outerInput;
    position = outerPosition;
  }
}

/** Aborts decoding because the bytes are invalid. */
export function refuse(): never {
  throw malformed;
}

export function readPlain(): unknown {
  return read(0);
}

/** Consumes these bytes if they come next, and returns whether they did. */
export function readIfNext(bytes: Uint8Array): boolean {
  const { length } = bytes;
  // Reading past the end gives undefined, which never matches.
  for (let index = 0; index < length; index += 1) if (input[position + index] !== bytes[index]) return false;
  position += length;
  return true;
}

export function isByteStringNext(): boolean {
  return (input[position] ?? 0) >> 5 === BYTES;
}

export function readNull(): boolean {
  if (input[position] !== NULL) return false;
  position += 1;
  return true;
}

export function readInteger(): number {
  const head = readByte();
  const major = head >> 5;
  if (major === UNSIGNED) return readArgument(head & 31);
  if (major !== NEGATIVE) throw malformed;
  const value = -1 - readArgument(head & 31);
  if (!Number.isSafeInteger(value)) throw malformed;
  return value;
}

/** Returns a copy. */
export function readByteString(lengthMax: number, lengthMin: number): Uint8Array {
  const end = readEnd(BYTES);
  const length = end - position;
  if (length > lengthMax || length < lengthMin) throw malformed;
  const bytes = input.slice(position, end);
  position = end;
  return bytes;
}

/** Returns the number of items that follow. */
export function readList(): number {
  const length = readLength(ARRAY);
  if (length > input.length - position) throw malformed;
  return length;
}

/** Returns the number of key-value pairs that follow. */
export function readMap(): number {
  const size = readLength(MAP);
  if (size * 2 > input.length - position) throw malformed;
  return size;
}

export function readText(): string {
  return readTextTo(readEnd(TEXT));
}

/** Interns frequent strings of a fixed length, so that they are not built and validated again. */
export interface KnownTexts {
  readonly length: number;
  /** Indexed by a hash of the last bytes; a collision replaces the older entry. The length is a power of two. */
  readonly places: (string | undefined)[];
}

/** Returns the interned string, or validates and interns a new one. */
export function readKnownText({ length, places }: KnownTexts, accepts: (text: string) => boolean): string {
  const end = readEnd(TEXT);
  if (end - position !== length) throw malformed;
  const last = ((input[end - 1] as number) << 10) ^ ((input[end - 2] as number) << 5) ^ (input[end - 3] as number);
  const place = last & (places.length - 1);
  const known = places[place];
  if (known !== undefined && isNextText(known)) {
    position = end;
    return known;
  }
  const text = readTextTo(end);
  if (!accepts(text)) throw malformed;
  places[place] = text;
  return text;
}

function isNextText(text: string): boolean {
  for (let index = text.length - 1; index >= 0; index -= 1) {
    if (text.charCodeAt(index) !== input[position + index]) return false;
  }
  return true;
}

/** Calls `choose` at the value of this key in the next map, without consuming the map. */
export function lookInMap<T>(key: Uint8Array, choose: () => T): T | undefined {
  const start = position;
  for (let left = readMap(); left > 0; left -= 1) {
    if (readIfNext(key)) {
      const chosen = choose();
      position = start;
      return chosen;
    }
    read(1);
    read(1);
  }
  return undefined;
}

function readByte(): number {
  if (position >= input.length) throw malformed;
  return input[position++] as number;
}

function readWord(): number {
  if (position + 4 > input.length) throw malformed;
  const word =
    (((input[position] as number) << 24) |
      ((input[position + 1] as number) << 16) |
      ((input[position + 2] as number) << 8) |
      (input[position + 3] as number)) >>>
    0;
  position += 4;
  return word;
}

/** Reads the argument of an item's header, which must be in its shortest form. */
function readArgument(info: number): number {
  if (info < 24) return info;
  let value: number;
  let least: number;
  switch (info) {
    case 24:
      value = readByte();
      least = 24;
      break;
    case 25:
      value = (readByte() << 8) | readByte();
      least = 0x100;
      break;
    case 26:
      value = readWord();
      least = 0x1_0000;
      break;
    case 27:
      value = readWord() * TWO_32 + readWord();
      least = TWO_32;
      break;
    default:
      throw malformed;
  }
  if (value < least || value > Number.MAX_SAFE_INTEGER) throw malformed;
  return value;
}

function readLength(major: number): number {
  const head = readByte();
  if (head >> 5 !== major) throw malformed;
  return readArgument(head & 31);
}

/** The end of the text or bytes that begin after this head. */
function readEnd(major: number): number {
  const length = readLength(major);
  if (length > input.length - position) throw malformed;
  return position + length;
}

function read(depth: number): unknown {
  if (depth > DEPTH_MAX || position >= input.length) throw malformed;
  const head = input[position] as number;
  switch (head >> 5) {
    case UNSIGNED:
    case NEGATIVE:
      return readInteger();
    case BYTES:
      return readByteString(Number.POSITIVE_INFINITY, 0);
    case TEXT:
      return readText();
    case ARRAY: {
      const length = readList();
      const items: unknown[] = [];
      for (let index = 0; index < length; index += 1) items.push(read(depth + 1));
      return items;
    }
    case MAP:
      return readPlainMap(depth);
    default:
      position += 1;
      if (head === NULL) return null;
      if (head === TRUE) return true;
      if (head === FALSE) return false;
      throw malformed;
  }
}

function readTextTo(end: number): string {
  const start = position;
  position = end;
  if (end - start < SHORT_TEXT_BYTES) {
    let index = start;
    while (index < end && (input[index] as number) < 0x80) index += 1;
    if (index === end) return String.fromCharCode.apply(null, input.subarray(start, end) as unknown as number[]);
  }
  return decoder.decode(input.subarray(start, end));
}

function readPlainMap(depth: number): Record<string, unknown> {
  const size = readMap();
  const map: Record<string, unknown> = {};
  let before = -1;
  let beforeEnd = -1;
  for (let index = 0; index < size; index += 1) {
    const start = position;
    const key = readText();
    // Also refuses a key that occurs twice.
    if (before >= 0 && !follows(before, beforeEnd, start, position)) throw malformed;
    before = start;
    beforeEnd = position;
    if (key === "__proto__") throw malformed;
    map[key] = read(depth + 1);
  }
  return map;
}

/** Whether the encoded key at `b` sorts after the one at `a`. The header makes shorter keys sort first. */
function follows(a: number, aEnd: number, b: number, bEnd: number): boolean {
  const shared = Math.min(aEnd - a, bEnd - b);
  for (let index = 0; index < shared; index += 1) {
    const difference = (input[b + index] as number) - (input[a + index] as number);
    if (difference !== 0) return difference > 0;
  }
  return bEnd - b > aEnd - a;
}
