/** An override of a frozen submission is encrypted with that submission's result key, so it reveals no verdict. */
import { decode, encode } from "./codec.ts";
import { type Ruling, ruling as rulingShape, RULING_BYTES } from "./messages/jury.ts";
import { decryptDeterministic, deriveKey, encryptDeterministic } from "./secrecy.ts";

const END_MARK = 0x80;

export function sealRuling(ruling: Ruling, resultKey: Uint8Array): Uint8Array {
  const encoded = encode(rulingShape, ruling);
  const padded = new Uint8Array(RULING_BYTES);
  padded.set(encoded);
  padded[encoded.length] = END_MARK;
  return encryptDeterministic(deriveKey(resultKey, "ruling"), padded);
}

/** Undefined if the key is wrong, or the box holds something other than a ruling. */
export function openRuling(box: Uint8Array, resultKey: Uint8Array): Ruling | undefined {
  const padded = decryptDeterministic(deriveKey(resultKey, "ruling"), box);
  return padded && decode(rulingShape, padded.subarray(0, padded.lastIndexOf(END_MARK)), RULING_BYTES);
}
