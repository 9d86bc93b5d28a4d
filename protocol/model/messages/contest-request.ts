/**
 * A `contest-request` says what its sender already has. Releases before 0.8.0 would reject another field, so its nonce
 * carries fingerprints. They read those as random bytes and send everything, and their own random bytes match nothing.
 */
import { concat, equalBytes } from "../bytes.ts";
import { sha256 } from "../hashing.ts";
import type { SignedMessage } from "../signing.ts";

const FINGERPRINT_BYTES = 6;
const MEMBER_LIST_AT = 2 * FINGERPRINT_BYTES;

export interface ContestParts {
  readonly manifest: SignedMessage | null;
  readonly authorities: readonly SignedMessage[];
  readonly hasMemberList: boolean;
}

/** What the sender of a request does not have. */
export interface Missing {
  readonly manifest: boolean;
  readonly authorities: boolean;
  readonly memberList: boolean;
}

function fingerprintOf(messages: readonly SignedMessage[]): Uint8Array {
  return sha256(concat(...messages.map(({ signature }) => signature))).subarray(0, FINGERPRINT_BYTES);
}

/** `random` has 16 bytes. The last three remain, so that a request is not taken for a copy of the previous one. */
export function nonceOf({ manifest, authorities, hasMemberList }: ContestParts, random: Uint8Array): Uint8Array {
  if (manifest === null) return random;
  const memberList = Uint8Array.of(Number(hasMemberList));
  return concat(fingerprintOf([manifest]), fingerprintOf(authorities), memberList, random.subarray(MEMBER_LIST_AT + 1));
}

export function missingIn(nonce: Uint8Array, manifest: SignedMessage, authorities: readonly SignedMessage[]): Missing {
  if (!equalBytes(nonce.subarray(0, FINGERPRINT_BYTES), fingerprintOf([manifest])))
    return { manifest: true, authorities: true, memberList: true };
  return {
    manifest: false,
    authorities: !equalBytes(nonce.subarray(FINGERPRINT_BYTES, MEMBER_LIST_AT), fingerprintOf(authorities)),
    memberList: nonce[MEMBER_LIST_AT] !== 1,
  };
}
