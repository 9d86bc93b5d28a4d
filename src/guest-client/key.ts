/** A guest's key is generated and stored in the browser. Anyone who has it can act as that guest. */
import { sealedBox, type SealingBox } from "../../protocol/model/sealed-box.ts";
import { nobleSigner, type Signer } from "../../protocol/model/signing.ts";
import { NodeError } from "./transport.ts";
import { fromHex } from "../../protocol/model/bytes.ts";
import { unlessMalformed } from "../../protocol/model/decoding.ts";

export interface GuestKey {
  /** The secret key in hex. After a reset, a dot and the login key follow, or a tilde and the pass. */
  readonly text: string;
  readonly secret: Uint8Array;
  /** Countersigns all messages after the team's login was reset. */
  readonly login: Signer | undefined;
  /** Countersigns only the entry to a host. */
  readonly pass?: Signer | undefined;
  readonly signer: Signer;
  /** The first one encrypts. After a reset that is the login key, and the team's own key opens what came before. */
  readonly readingSecrets: readonly [Uint8Array, ...Uint8Array[]];
  readonly box: SealingBox;
}

const KEY_BYTES = 32;
/** Pages over plain HTTP have no `crypto.subtle`, but they have this. */
export const secretBytes = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length));

export function newKey(): GuestKey {
  for (;;) {
    const key = keyFrom(secretBytes(KEY_BYTES).reduce((text, byte) => text + byte.toString(16).padStart(2, "0"), ""));
    // A few 32-byte values are not valid keys.
    if (key !== undefined) return key;
  }
}

/** Finds a key in a file, a QR code or a URL, ignoring the surrounding text. */
export function keyIn(text: string): GuestKey | undefined {
  const hex = /(?:^|[^0-9a-f])([0-9a-f]{64}(?:[.~][0-9a-f]{64})?)(?:[^0-9a-f]|$)/.exec(text.toLowerCase())?.[1];
  return hex === undefined ? undefined : keyFrom(hex);
}

/** @throws NodeError */
export function knownKey(text: string): GuestKey {
  const key = keyIn(text);
  if (key === undefined) throw new NodeError("DIKAST_GUEST_KEY", "this file does not contain a guest key");
  return key;
}

function keyFrom(text: string): GuestKey | undefined {
  const [secret, second] = text.split(/\W/).map(fromHex) as [Uint8Array, Uint8Array?];
  const isPass = text.includes("~");
  const readingSecrets = second === undefined || isPass ? ([secret] as const) : ([second, secret] as const);
  return unlessMalformed(() => ({
    text,
    secret,
    login: undefined,
    [isPass ? "pass" : "login"]: second && nobleSigner(second),
    signer: nobleSigner(secret),
    readingSecrets,
    box: boxOf(readingSecrets),
  }));
}

function boxOf([first, ...earlier]: GuestKey["readingSecrets"]): SealingBox {
  const [own, others] = [sealedBox(first, secretBytes), earlier.map((secret) => sealedBox(secret, secretBytes))];
  return { ...own, open: (box) => others.reduce((plain, other) => plain ?? other.open(box), own.open(box)) };
}
