/** SHA-256, the only hash of the protocol. */
import { sha256 } from "@noble/hashes/sha2.js";
import { toHex } from "./bytes.ts";
import type { Hash } from "./ids.ts";

export { sha256 };

/** For short texts, making the hasher is half of the work: one is kept, and begun anew from one that has read nothing. */
const SHORT_BYTES = 1024;
const unread = sha256.create();
const hasher = sha256.create();
const digest = new Uint8Array(32);

/** The system's own SHA-256: several times as fast as noble's, and the same hashes. */
export interface SystemHash {
  /** In lower-case hex. */
  readonly text: (bytes: Uint8Array) => string;
  readonly bytes: (bytes: Uint8Array) => Uint8Array;
}

let system: SystemHash | undefined;

/** The pure folders know no system: a node's driver hands its hash in, and a browser has none. Back to noble's with undefined. */
export function useSystemHash(hash: SystemHash | undefined): void {
  system = hash;
}

export function hashOf(bytes: Uint8Array): Hash {
  if (system !== undefined) return system.text(bytes) as Hash;
  if (bytes.length > SHORT_BYTES) return toHex(sha256(bytes)) as Hash;
  unread._cloneInto(hasher).update(bytes).digestInto(digest);
  return toHex(digest) as Hash;
}

/** As bytes, in memory of their own. */
export function hashBytesOf(bytes: Uint8Array): Uint8Array {
  return system === undefined ? sha256(bytes) : system.bytes(bytes);
}

/** Lots are drawn from the same few texts again and again. Bounded: emptied when full. */
const TEXTS_MAX = 4096;
const TEXT_LENGTH_MAX = 300;
const texts = new Map<string, Hash>();
const encoder = new TextEncoder();

/** Hashes the text's UTF-8. */
export function hashOfText(text: string): Hash {
  const known = texts.get(text);
  if (known !== undefined) return known;
  const hash = hashOfJoined(text);
  if (text.length > TEXT_LENGTH_MAX) return hash;
  if (texts.size >= TEXTS_MAX) texts.clear();
  texts.set(text, hash);
  return hash;
}

/** A buffer of its own costs more than the hash. */
const joined = new Uint8Array(8 * 1024);

/** Hashes the text's UTF-8 followed by the parts. Nothing is cached. */
export function hashOfJoined(text: string, ...parts: readonly Uint8Array[]): Hash {
  // A UTF-16 unit takes three bytes at most.
  const bytesMax = parts.reduce((sum, part) => sum + part.length, 3 * text.length);
  const buffer = bytesMax <= joined.length ? joined : new Uint8Array(bytesMax);
  let length = encoder.encodeInto(text, buffer).written;
  for (const part of parts) {
    buffer.set(part, length);
    length += part.length;
  }
  return hashOf(buffer.subarray(0, length));
}
