/**
 * The encrypted calls of a helper's link. Its secret is in the URL's fragment, which browsers never send. The server
 * names an epoch, the browser picks a nonce for each call, and the server accepts a nonce only once in an epoch. So no
 * key is used twice, and a recorded request cannot be repeated.
 */
import { fromBase64, toBase64 } from "./base64.ts";
import { fromHex } from "./bytes.ts";
import { decryptOnce, deriveKey, encryptOnce } from "./secrecy.ts";

/** All three are in hex. */
export interface CallKeys {
  readonly secret: string;
  readonly epoch: string;
  readonly nonce: string;
}

type Direction = "request" | "reply";

function keyOf({ secret, epoch, nonce }: CallKeys, direction: Direction): Uint8Array {
  return deriveKey(fromHex(secret), `link-${direction}`, `${epoch}/${nonce}`);
}

export function sealCall(keys: CallKeys, direction: Direction, json: string): string {
  return toBase64(encryptOnce(keyOf(keys, direction), new TextEncoder().encode(json)));
}

/** Undefined if the keys are wrong or the box was changed. */
export function openCall(keys: CallKeys, direction: Direction, box: string): string | undefined {
  const plain = decryptOnce(keyOf(keys, direction), fromBase64(box));
  return plain && new TextDecoder().decode(plain);
}
