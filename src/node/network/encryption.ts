/** Noise with a faster cipher. Node spends most of a frame's time on importing the raw key, so that happens once. */
import { createCipheriv, createDecipheriv, createSecretKey, type KeyObject } from "node:crypto";
import { noise } from "@libp2p/noise";

const CIPHER = "chacha20-poly1305";
const TAG_BYTES = 16;

/** Bytes, or a list of them that `subarray` joins. */
export interface Pieces {
  subarray(): Uint8Array;
}

/** Noise replaces a key, and never changes its bytes. */
const imported = new WeakMap<Uint8Array, KeyObject>();

function keyObjectOf(key: Uint8Array): KeyObject {
  let found = imported.get(key);
  if (found === undefined) imported.set(key, (found = createSecretKey(key)));
  return found;
}

function encrypt(pieces: Pieces, nonce: Uint8Array, associated: Uint8Array, key: Uint8Array): Uint8Array {
  const plain = pieces.subarray();
  const cipher = createCipheriv(CIPHER, keyObjectOf(key), nonce, { authTagLength: TAG_BYTES });
  if (associated.length > 0) cipher.setAAD(associated, { plaintextLength: plain.length });
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/** @throws if the frame was altered. */
function decrypt(pieces: Pieces, nonce: Uint8Array, associated: Uint8Array, key: Uint8Array): Uint8Array {
  const frame = pieces.subarray();
  const decipher = createDecipheriv(CIPHER, keyObjectOf(key), nonce, { authTagLength: TAG_BYTES });
  decipher.setAuthTag(frame.subarray(-TAG_BYTES));
  if (associated.length > 0) decipher.setAAD(associated, { plaintextLength: frame.length - TAG_BYTES });
  const plain = decipher.update(frame.subarray(0, -TAG_BYTES));
  decipher.final();
  // A Buffer's `slice` does not copy, so every decoded field would keep its whole frame in memory.
  return new Uint8Array(plain.buffer, plain.byteOffset, plain.length);
}

/** A `name` replaces `/noise` in the negotiation. It is also the prologue, so both ends must mean the same one. */
export function fastNoise(name?: string): ReturnType<typeof noise> {
  return (components) => {
    const encrypter = noise(name === undefined ? {} : { prologueBytes: Buffer.from(name) })(components);
    if (name !== undefined) Object.assign(encrypter, { protocol: name });
    // The option `crypto` would replace the native key exchange too, which the package does not export.
    Object.assign((encrypter as unknown as { readonly crypto: object }).crypto, { encrypt, decrypt });
    return encrypter;
  };
}
