/**
 * A second encoding of plain data, for blocks, which repeat the same keys, ids and signatures many times (protocol.md
 * §5, "Packed blocks"). It needs no shape, so a later version can add fields and still read what is stored.
 *
 * Every value has exactly one packing: the reader refuses whatever the writer would have written in another way.
 * Blocks are hashed in this form, so nothing in this file may change, including the list of words.
 */
import { fromHex, toHex } from "./bytes.ts";
import { DEPTH_MAX, encodePlain, MAP } from "./cbor.ts";
import { decodeBy, readPlain, refuse } from "./cbor-reading.ts";
import { hashOfJoined } from "./hashing.ts";
import { nodeIdOfPublicKey, type NodeId, parseHash, parseNodeId, publicKeyOf } from "./ids.ts";

/** An item's type, in the upper three bits of its head. The rest of the head is a number. */
const NATURAL = 0;
const INSTANT = 1;
const KNOWN_TEXT = 2;
const TEXT = 3;
const BYTES = 4;
const LIST = 5;
const RECORD = 6;
const SPECIAL = 7;
/** The numbers of a special item. A batch signature adds the length of its path to the last one. */
const NULL = 0;
const FALSE = 1;
const TRUE = 2;
const NEGATIVE = 3;
const HASH = 4;
const NODE_ID = 5;
const BODY = 6;
const BATCH_SIGNATURE = 7;

/** The texts that are known from the start. The first sixteen take one byte. */
const WORDS = (
  "receipt assignment verdict header AC WA cpp python3 java fact stamp confirmation TLE RE CE type " +
  "at index term previous entries packed submission submitter problem language sourceBytes login kind signer body " +
  "signature source attempt session cluster certificate statement votes evaluator scoreMicros groupScoresMicros " +
  "costMax memoryBytesMax testsDone digest witness sealed block profile message messages items open councilAt " +
  "inTouchAt head hash verdicts exact key"
).split(" ");
/** A longer text is written out each time. */
const KNOWN_LENGTH_MAX = 64;
/** The years 2004 to 2527 in milliseconds. Such a number is written as its distance from the one before. */
const INSTANTS = { from: 2 ** 40, to: 2 ** 44 };
const HASH_BYTES = 32;
const PUBLIC_KEY_BYTES = 33;
/** A batch signature is `signature ‖ salt ‖ path`. The results under one root share most of these pieces. */
const PIECES = { signature: 64, salt: 16, depthMax: 8 };
/**
 * A packing is padded with zeros until its value is at most this many times as large. A busy block has a ratio of
 * about four. Without the bound, a short message could make its reader allocate gigabytes.
 */
export const EXPANSION_MAX = 8;

type Plain = Record<string, unknown>;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

function isInstant(value: number): boolean {
  return value >= INSTANTS.from && value < INSTANTS.to;
}

function isHash(text: string): boolean {
  return text.length === 2 * HASH_BYTES && parseHash(text) !== undefined;
}

function isNodeId(text: string): text is NodeId {
  return parseNodeId(text) !== undefined;
}

/** The length of the path, if so many bytes can be a batch signature. */
function depthOf(length: number): number | undefined {
  const depth = (length - PIECES.signature - PIECES.salt) / HASH_BYTES;
  return Number.isInteger(depth) && depth >= 1 && depth <= PIECES.depthMax ? depth : undefined;
}

function pieceLength(at: number): number {
  if (at === 0) return PIECES.signature;
  return at === PIECES.signature ? PIECES.salt : HASH_BYTES;
}

function keyOf(piece: Uint8Array): string {
  return String.fromCharCode.apply(null, piece as unknown as number[]);
}

/** A signed message's body is packed like the rest, if it is a map in deterministic CBOR. */
function openBody(body: Uint8Array): Plain | undefined {
  return (body[0] ?? 0) >> 5 === MAP ? (decodeBy(readPlain, body) as Plain | undefined) : undefined;
}

/** Shorter keys come first, so a receipt's header precedes the id that follows from it. */
function compareKeys(a: string, b: string): number {
  return a.length - b.length || Number(a > b) - Number(a < b);
}

/** What the writer and the reader have both seen so far. */
class History {
  readonly texts = [...WORDS];
  readonly textIndexes = new Map(WORDS.map((word, index) => [word, index]));
  readonly pieceIndexes = new Map<string, number>();
  instant = INSTANTS.from;
  /** The size of the value so far. Its CBOR is at least as long. */
  size = 0;
  /** A body within a body stays as it is, which bounds the recursion. */
  isInBody = false;

  /** Returns false if the text was known. */
  learn(text: string): boolean {
    if (this.textIndexes.has(text)) return false;
    if (text.length <= KNOWN_LENGTH_MAX) this.textIndexes.set(text, this.texts.push(text) - 1);
    return true;
  }

  /** A submission's id is the hash of its header, and so never needs to be written next to it. */
  learnFrom({ kind, signer, body }: Plain): void {
    if (kind === "header" && typeof signer === "string" && body instanceof Uint8Array)
      this.learn(hashOfJoined(signer, body));
  }

  paddedLength(used: number): number {
    return Math.max(used, Math.ceil(this.size / EXPANSION_MAX));
  }
}

class Writer extends History {
  #out = new Uint8Array(1024);
  #length = 0;
  /** By a record's keys in JSON, both sorted and as they came. */
  readonly #layouts = new Map<string, { readonly index: number; readonly keys: readonly string[] }>();
  #layoutCount = 0;

  finish(): Uint8Array {
    const packed = new Uint8Array(this.paddedLength(this.#length));
    packed.set(this.#out.subarray(0, this.#length));
    return packed;
  }

  value(value: unknown): void {
    this.size += typeof value === "string" ? 1 + value.length : 1;
    if (typeof value === "string") this.#text(value);
    else if (typeof value === "number") this.#integer(value);
    else if (typeof value === "boolean") this.#head(SPECIAL, value ? TRUE : FALSE);
    else if (value === null) this.#head(SPECIAL, NULL);
    else if (value instanceof Uint8Array) this.#bytes(value);
    else if (Array.isArray(value)) {
      this.#head(LIST, value.length);
      for (const item of value) this.value(item);
    } else this.#record(value as Plain);
  }

  #integer(value: number): void {
    if (value < 0) {
      this.#head(SPECIAL, NEGATIVE);
      this.#head(NATURAL, -1 - value);
    } else if (isInstant(value)) {
      const distance = value - this.instant;
      this.#head(INSTANT, distance < 0 ? -2 * distance - 1 : 2 * distance);
      this.instant = value;
    } else this.#head(NATURAL, value);
  }

  #text(text: string): void {
    const index = this.textIndexes.get(text);
    if (index !== undefined) return this.#head(KNOWN_TEXT, index);
    this.learn(text);
    if (isHash(text)) this.#append(SPECIAL, HASH, fromHex(text));
    else if (isNodeId(text)) this.#append(SPECIAL, NODE_ID, publicKeyOf(text));
    else {
      const bytes = encoder.encode(text);
      this.#append(TEXT, bytes.length, bytes);
    }
  }

  #bytes(bytes: Uint8Array): void {
    this.size += bytes.length;
    const depth = depthOf(bytes.length);
    if (depth === undefined) return this.#append(BYTES, bytes.length, bytes);
    this.#head(SPECIAL, BATCH_SIGNATURE + depth);
    for (let at = 0; at < bytes.length; at += pieceLength(at)) {
      const piece = bytes.subarray(at, at + pieceLength(at));
      const key = keyOf(piece);
      const index = this.pieceIndexes.get(key);
      if (index === undefined) {
        this.pieceIndexes.set(key, this.pieceIndexes.size);
        this.#append(BYTES, 0, piece);
      } else this.#head(NATURAL, index);
    }
  }

  #record(record: Plain): void {
    for (const key of this.#layout(Object.keys(record))) {
      const field = record[key];
      const body = key === "body" && !this.isInBody && field instanceof Uint8Array ? openBody(field) : undefined;
      this.size += key.length;
      if (body === undefined) this.value(field);
      else {
        this.#head(SPECIAL, BODY);
        this.isInBody = true;
        this.value(body);
        this.isInBody = false;
      }
    }
    this.learnFrom(record);
  }

  /** Writes the number of these keys, followed by the keys themselves if they are new. Returns them sorted. */
  #layout(unsorted: readonly string[]): readonly string[] {
    const name = JSON.stringify(unsorted);
    const keys = this.#layouts.get(name)?.keys ?? unsorted.toSorted(compareKeys);
    const known = this.#layouts.get(name) ?? this.#layouts.get(JSON.stringify(keys));
    const layout = known ?? { index: this.#layoutCount++, keys };
    this.#layouts.set(name, layout);
    this.#head(RECORD, layout.index);
    if (known === undefined) {
      this.#layouts.set(JSON.stringify(keys), layout);
      this.#head(LIST, keys.length);
      for (const key of keys) this.#text(key);
    }
    return keys;
  }

  /** The first byte has the type, a flag and the lowest four bits of the number. The others follow in LEB128. */
  #head(type: number, number: number): void {
    this.#reserve(8);
    let rest = Math.floor(number / 16);
    this.#out[this.#length++] = (type << 5) | (rest > 0 ? 16 : 0) | (number % 16);
    while (rest > 0) {
      const low = rest % 128;
      rest = Math.floor(rest / 128);
      this.#out[this.#length++] = (rest > 0 ? 128 : 0) | low;
    }
  }

  #append(type: number, number: number, bytes: Uint8Array): void {
    this.#head(type, number);
    this.#reserve(bytes.length);
    this.#out.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  #reserve(bytes: number): void {
    if (this.#length + bytes <= this.#out.length) return;
    const grown = new Uint8Array(2 * (this.#length + bytes));
    grown.set(this.#out);
    this.#out = grown;
  }
}

class Reader extends History {
  readonly #input: Uint8Array;
  readonly #sizeMax: number;
  #at = 0;
  readonly #pieces: Uint8Array[] = [];
  readonly #layouts: (readonly string[])[] = [];
  readonly #layoutNames = new Set<string>();

  constructor(input: Uint8Array, sizeMax: number) {
    super();
    this.#input = input;
    this.#sizeMax = Math.min(sizeMax, EXPANSION_MAX * input.length);
  }

  finish(): void {
    if (this.#input.length !== this.paddedLength(this.#at)) refuse();
    if (this.#input.subarray(this.#at).some((byte) => byte !== 0)) refuse();
  }

  value(depth: number): unknown {
    if (depth > DEPTH_MAX) refuse();
    this.#grow(1);
    const type = this.#type();
    const number = this.#number();
    switch (type) {
      case NATURAL:
        return isInstant(number) ? refuse() : number;
      case INSTANT:
        this.instant += number % 2 === 0 ? number / 2 : -(number + 1) / 2;
        return isInstant(this.instant) ? this.instant : refuse();
      case BYTES:
        this.#grow(number);
        return depthOf(number) === undefined ? new Uint8Array(this.#take(number)) : refuse();
      case LIST: {
        const items: unknown[] = [];
        while (items.length < number) items.push(this.value(depth + 1));
        return items;
      }
      case RECORD:
        return this.#record(this.#layout(number), depth);
      default:
        return type === SPECIAL && number !== HASH && number !== NODE_ID
          ? this.#special(number)
          : this.#counted(this.#text(type, number));
    }
  }

  #special(number: number): unknown {
    if (number === NULL) return null;
    if (number === FALSE || number === TRUE) return number === TRUE;
    if (number !== NEGATIVE) return this.#batchSignature(number - BATCH_SIGNATURE);
    const value = -1 - this.#numberOf(NATURAL);
    return Number.isSafeInteger(value) ? value : refuse();
  }

  #text(type: number, number: number): string {
    if (type === KNOWN_TEXT) return this.texts[number] ?? refuse();
    const text = this.#newText(type, number);
    return this.learn(text) ? text : refuse();
  }

  #newText(type: number, number: number): string {
    if (type === SPECIAL && number === HASH) return toHex(this.#take(HASH_BYTES));
    if (type === SPECIAL && number === NODE_ID)
      return parseNodeId(nodeIdOfPublicKey(this.#take(PUBLIC_KEY_BYTES))) ?? refuse();
    const text = type === TEXT ? decoder.decode(this.#take(number)) : refuse();
    return isHash(text) || isNodeId(text) ? refuse() : text;
  }

  #batchSignature(depth: number): Uint8Array {
    const length = PIECES.signature + PIECES.salt + depth * HASH_BYTES;
    if (depthOf(length) === undefined) refuse();
    this.#grow(length);
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length; at += pieceLength(at)) bytes.set(this.#piece(pieceLength(at)), at);
    return bytes;
  }

  #piece(length: number): Uint8Array {
    if (this.#type() === NATURAL) {
      const known = this.#pieces[this.#number()];
      return known?.length === length ? known : refuse();
    }
    if (this.#numberOf(BYTES) !== 0) refuse();
    const piece = this.#take(length);
    const key = keyOf(piece);
    if (this.pieceIndexes.has(key)) refuse();
    this.pieceIndexes.set(key, this.#pieces.push(piece) - 1);
    return piece;
  }

  #record(keys: readonly string[], depth: number): Plain {
    const record: Plain = {};
    for (const key of keys)
      record[this.#counted(key)] = key === "body" && !this.isInBody ? this.#body(depth + 1) : this.value(depth + 1);
    this.learnFrom(record);
    return record;
  }

  #body(depth: number): unknown {
    if (this.#input[this.#at] !== ((SPECIAL << 5) | BODY)) {
      const value = this.value(depth);
      return value instanceof Uint8Array && openBody(value) !== undefined ? refuse() : value;
    }
    this.#at += 1;
    if (this.#type() !== RECORD) refuse();
    this.isInBody = true;
    const body = this.value(0);
    this.isInBody = false;
    return encodePlain(body);
  }

  #layout(index: number): readonly string[] {
    if (index !== this.#layouts.length) return this.#layouts[index] ?? refuse();
    const keys: string[] = [];
    for (let left = this.#numberOf(LIST); left > 0; left -= 1) {
      const [last, key] = [keys.at(-1), this.#text(this.#type(), this.#number())];
      if (key === "__proto__" || (last !== undefined && compareKeys(last, key) >= 0)) refuse();
      keys.push(key);
    }
    this.#layoutNames.add(JSON.stringify(keys));
    return this.#layouts.push(keys) === this.#layoutNames.size ? keys : refuse();
  }

  #counted(text: string): string {
    this.#grow(text.length);
    return text;
  }

  #grow(bytes: number): void {
    this.size += bytes;
    if (this.size > this.#sizeMax) refuse();
  }

  /** The type of the next head, which stays unread. */
  #type(): number {
    return (this.#input[this.#at] ?? refuse()) >> 5;
  }

  #numberOf(type: number): number {
    return this.#type() === type ? this.#number() : refuse();
  }

  #number(): number {
    const head = this.#input[this.#at++] as number;
    let number = head & 15;
    for (let unit = 16, hasMore = (head & 16) !== 0; hasMore; unit *= 128) {
      const byte = this.#input[this.#at++] ?? refuse();
      number += (byte & 127) * unit;
      hasMore = byte >= 128;
      // A last byte of zero would be a longer form of the same number.
      if (byte === 0 || !Number.isSafeInteger(number)) refuse();
    }
    return number;
  }

  #take(length: number): Uint8Array {
    if (length > this.#input.length - this.#at) refuse();
    this.#at += length;
    return this.#input.subarray(this.#at - length, this.#at);
  }
}

/** @param value plain data that a shape has accepted */
export function pack(value: unknown): Uint8Array {
  const writer = new Writer();
  writer.value(value);
  return writer.finish();
}

/** Returns undefined unless these bytes are the packing of a value whose size is at most `sizeMax`. */
export function unpack(packed: Uint8Array, sizeMax: number): unknown {
  const read = (): unknown => {
    const reader = new Reader(packed, sizeMax);
    const value = reader.value(0);
    reader.finish();
    return value;
  };
  return decodeBy(read, new Uint8Array());
}
