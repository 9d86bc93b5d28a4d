/** A contest's recovery key as people print and type it, and the keys that derive from it (protocol.md §2). */
import { fromHex, toHex } from "./bytes.ts";
import { hashBytesOf } from "./hashing.ts";
import { deriveKey } from "./secrecy.ts";

export const RECOVERY_SECRET_BYTES = 16;
const CHECK_DIGITS = 4;
/** Room for the text of the whole printed page. */
export const RECOVERY_TEXT_MAX = 16 * 1024;

const STANDBY_PREFIX = "standby-";

/** `sign` appoints machines and opens private clarifications, `escrow` encrypts, and `invite` makes standby invites. */
export function recoveryKeyFor(secret: Uint8Array, purpose: "sign" | "escrow" | "invite" | "check"): Uint8Array {
  return deriveKey(hashBytesOf(secret), "recovery", purpose);
}

/** Nine groups of four hex digits. The last one catches typing errors. */
export function formatRecoveryKey(secret: Uint8Array): string {
  const digits = toHex(secret) + toHex(recoveryKeyFor(secret, "check")).slice(0, CHECK_DIGITS);
  return digits.toUpperCase().replaceAll(/(.{4})(?!$)/g, "$1-");
}

/** Returns the secret, or a message that says what is wrong. The text may be the key alone or its whole page. */
export function parseRecoveryKey(text: string): Uint8Array | string {
  if (text.length > RECOVERY_TEXT_MAX) return "this text is too long for a recovery key";
  const plain = text.normalize("NFKC").toLowerCase();
  const digits = (/\b\w{4}(?:\p{Pd}\w{4}){8}\b/u.exec(plain)?.[0] ?? plain)
    .replaceAll(/[\s\p{Pd}]/gu, "")
    .replaceAll("o", "0")
    .replaceAll(/[il]/g, "1");
  if (!/^[\da-f]{36}$/.test(digits)) return "a recovery key has nine groups of four characters, from 0 to 9 and A to F";
  const secret = fromHex(digits.slice(0, -CHECK_DIGITS));
  const isRight = formatRecoveryKey(secret).toLowerCase().endsWith(digits.slice(-CHECK_DIGITS));
  return isRight ? secret : "one of the recovery key's characters is wrong";
}

export function standbyToken(proof: string): string {
  return STANDBY_PREFIX + proof;
}

/** Undefined unless this is the token of a standby's invite. */
export function standbyProofIn(token: string | null): string | undefined {
  return token?.startsWith(STANDBY_PREFIX) === true ? token.slice(STANDBY_PREFIX.length) : undefined;
}
