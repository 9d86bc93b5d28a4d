/** What the escrow holds, and its encryption. */
import { AUTHORITIES_MAX, codec, PROBLEMS_MAX, SHORT_NAME } from "../../../protocol/model/index.ts";
import { recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { decryptDeterministic, encryptDeterministic } from "../../../protocol/model/secrecy.ts";
import { LWW_BYTES_MAX, lwwEntriesShape } from "../desk/lww-map.ts";

const LOOKS_CHARACTERS_MAX = 4 * 1024 * 1024;
export const ESCROW_BYTES_MAX = LWW_BYTES_MAX + 2 * LOOKS_CHARACTERS_MAX;
/** Padding to a multiple of this hides the length of a password that has just been changed. */
const BLOCK_BYTES = 4096;
const END_BYTE = 0x80;

const contents = codec.struct({
  /** It proves which manifest the key belongs to, because anyone can name a public key in a manifest of their own. */
  contest: codec.hash,
  keys: codec.list(codec.struct({ problem: codec.text(60, SHORT_NAME), key: codec.bytes(32, 32) }), PROBLEMS_MAX),
  beaconSecret: codec.bytes(32, 32),
  token: codec.nullable(codec.text(200)),
  hasGuests: codec.boolean,
  /** The medals and the appearance from contest.yaml, as JSON. */
  looks: codec.text(LOOKS_CHARACTERS_MAX),
  /** The roster with its logins, and the organizers' other shared notes. */
  notes: lwwEntriesShape,
  formerRecoveryKeys: codec.optional(codec.list(codec.bytes(32, 32), AUTHORITIES_MAX)),
});
export type EscrowContents = codec.ShapeOf<typeof contents>;

/** Equal contents give equal bytes, so machines can compare their copies by hash. */
export function sealEscrow(secret: Uint8Array, value: EscrowContents): Uint8Array {
  const encoded = codec.encode(contents, value);
  const padded = new Uint8Array(Math.ceil((encoded.length + 1) / BLOCK_BYTES) * BLOCK_BYTES);
  padded.set(encoded);
  padded[encoded.length] = END_BYTE;
  return encryptDeterministic(recoveryKeyFor(secret, "escrow"), padded);
}

/** Undefined if the key is another contest's, or the bytes were changed. */
export function openEscrow(secret: Uint8Array, box: Uint8Array): EscrowContents | undefined {
  const padded = decryptDeterministic(recoveryKeyFor(secret, "escrow"), box);
  return padded && codec.decode(contents, padded.subarray(0, padded.lastIndexOf(END_BYTE)), ESCROW_BYTES_MAX);
}
