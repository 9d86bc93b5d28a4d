/**
 * Sealed boxes: text for a few readers in a log that every node has. A random key encrypts the text. For each reader,
 * that key is wrapped with the Diffie-Hellman key of a one-time key and the reader's key (ECIES over secp256k1). The
 * signature of the enclosing message identifies the sender.
 *
 * Layout: version 1 ‖ one-time public key (33) ‖ readers (1) ‖ per reader: tag (8), wrapped key (48) ‖ sealed text.
 */
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import * as secp from "@noble/secp256k1";
import { concat, equalBytes } from "./bytes.ts";
import { hashBytesOf } from "./hashing.ts";
import { type NodeId, publicKeyOf } from "./ids.ts";
import { unlessMalformed } from "./decoding.ts";

const VERSION = 1;
const KEY_BYTES = 32;
const PUBLIC_BYTES = 33;
const TAG_BYTES = 8;
const WRAPPED_BYTES = KEY_BYTES + 16;
export const READERS_MAX = 40;
const PLAIN_BYTES_MAX = 16 * 1024;
const HEAD_BYTES = 1 + PUBLIC_BYTES + 1;
/** A fixed nonce is safe, because each key is used only once. */
const NONCE = new Uint8Array(24);

/** Secret randomness: the node's, or the browser's. */
export type SecretBytes = (length: number) => Uint8Array;

export interface SealingBox {
  seal(readers: readonly NodeId[], plain: Uint8Array): Uint8Array;
  /** Returns undefined if it is not for this key. */
  open(box: Uint8Array): Uint8Array | undefined;
}

/** The ECDH shared point of a secret key and a public key, compressed. @throws if there is none */
export type SharedPoint = (secretKey: Uint8Array, publicKey: Uint8Array) => Uint8Array;

const nobleSharedPoint: SharedPoint = (secretKey, publicKey) => secp.getSharedSecret(secretKey, publicKey, true);

/** @throws RangeError when sealing more than the protocol allows. */
export function sealedBox(
  secretKey: Uint8Array,
  secretBytes: SecretBytes,
  sharedPoint: SharedPoint = nobleSharedPoint,
): SealingBox {
  // The first multiplication builds tables, so it is deferred until a box must be opened.
  let known: Uint8Array | undefined;
  return {
    seal: (readers, plain) => seal(readers, plain, secretBytes),
    open(box) {
      const parsed = parse(box);
      if (parsed === undefined) return undefined;
      const { oneTime, wrapped, head, sealed } = parsed;
      const ownPublic = (known ??= secp.getPublicKey(secretKey, true));
      return unlessMalformed(() => {
        const found = wrapped.find(({ tag }) => equalBytes(tag, tagOf(oneTime, ownPublic)));
        if (found === undefined) return undefined;
        const wrapping = wrappingKey(oneTime, ownPublic, sharedPoint(secretKey, oneTime));
        const key = xchacha20poly1305(wrapping, NONCE).decrypt(found.key);
        return xchacha20poly1305(key, NONCE, head).decrypt(sealed);
      });
    },
  };
}

/** Almost no random 32 bytes are outside the group's range. */
function secretKeyOf(secretBytes: SecretBytes): Uint8Array {
  for (;;) {
    const secret = secretBytes(KEY_BYTES);
    if (secp.utils.isValidSecretKey(secret)) return secret;
  }
}

function seal(readers: readonly NodeId[], plain: Uint8Array, secretBytes: SecretBytes): Uint8Array {
  if (readers.length > READERS_MAX || plain.length > PLAIN_BYTES_MAX) throw new RangeError("too much to seal");
  const oneTimeSecret = secretKeyOf(secretBytes);
  const oneTime = secp.getPublicKey(oneTimeSecret, true);
  const key = secretBytes(KEY_BYTES);
  const wrapped = readers.map((reader) => {
    const readerPublic = publicKeyOf(reader);
    const wrapping = wrappingKey(oneTime, readerPublic, secp.getSharedSecret(oneTimeSecret, readerPublic, true));
    return concat(tagOf(oneTime, readerPublic), xchacha20poly1305(wrapping, NONCE).encrypt(key));
  });
  const head = concat(Uint8Array.of(VERSION), oneTime, Uint8Array.of(readers.length), ...wrapped);
  return concat(head, xchacha20poly1305(key, NONCE, head).encrypt(plain));
}

function parse(box: Uint8Array) {
  const readers = box[HEAD_BYTES - 1];
  if (box[0] !== VERSION || readers === undefined || readers > READERS_MAX) return undefined;
  const headBytes = HEAD_BYTES + readers * (TAG_BYTES + WRAPPED_BYTES);
  if (box.length < headBytes) return undefined;
  const wrapped = Array.from({ length: readers }, (_, index) => {
    const from = HEAD_BYTES + index * (TAG_BYTES + WRAPPED_BYTES);
    return {
      tag: box.subarray(from, from + TAG_BYTES),
      key: box.subarray(from + TAG_BYTES, from + TAG_BYTES + WRAPPED_BYTES),
    };
  });
  return {
    oneTime: box.subarray(1, 1 + PUBLIC_BYTES),
    wrapped,
    head: box.subarray(0, headBytes),
    sealed: box.subarray(headBytes),
  };
}

/** Anyone can tell. */
export function isAddressedTo(box: Uint8Array, reader: NodeId): boolean {
  const parsed = parse(box);
  const own = parsed && tagOf(parsed.oneTime, publicKeyOf(reader));
  return own !== undefined && parsed?.wrapped.some(({ tag }) => equalBytes(tag, own)) === true;
}

/** Lets a reader find its own wrapped key. */
function tagOf(oneTime: Uint8Array, reader: Uint8Array): Uint8Array {
  return hashBytesOf(concat(domain("tag"), oneTime, reader)).subarray(0, TAG_BYTES);
}

function wrappingKey(oneTime: Uint8Array, reader: Uint8Array, shared: Uint8Array): Uint8Array {
  return hashBytesOf(concat(domain("key"), oneTime, reader, shared));
}

function domain(of: string): Uint8Array {
  return new TextEncoder().encode(`dikast/1/letter-${of}\0`);
}

/** Encrypts a payload of any length for one reader. Its key is sealed as above. */
export function sealPayload(reader: NodeId, plain: Uint8Array, secretBytes: SecretBytes): Uint8Array {
  const key = secretBytes(KEY_BYTES);
  const letter = seal([reader], key, secretBytes);
  return concat(letter, xchacha20poly1305(key, NONCE, letter).encrypt(plain));
}

const LETTER_BYTES = HEAD_BYTES + TAG_BYTES + WRAPPED_BYTES + KEY_BYTES + 16;

/** Returns undefined if it is damaged or not for this reader. */
export function openPayload({ open }: Pick<SealingBox, "open">, parcel: Uint8Array): Uint8Array | undefined {
  const letter = parcel.subarray(0, LETTER_BYTES);
  const key = letter.length < LETTER_BYTES ? undefined : open(letter);
  return unlessMalformed(() => key && xchacha20poly1305(key, NONCE, letter).decrypt(parcel.subarray(LETTER_BYTES)));
}
