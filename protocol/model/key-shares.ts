/**
 * Shamir's secret sharing for the key of a problem's tests. Any two shares give the key, and one reveals nothing.
 * The polynomial follows from the key, so all trusted judges deal the same shares without talking to each other.
 */
import { etc } from "@noble/secp256k1";
import { fromHex, toHex } from "./bytes.ts";
import { hashOfText } from "./hashing.ts";
import type { NodeId } from "./ids.ts";
import { deriveKey } from "./secrecy.ts";

/** A majority of the smallest cluster, so that it can begin while one member is absent. */
const SHARES_NEEDED = 2;
export const SHARE_BYTES = 33;
const KEY_BYTES = 32;
/** The smallest prime above every key. */
const PRIME = 2n ** 256n + 297n;

export type Share = readonly [holder: NodeId, value: Uint8Array];

const numberOf = (bytes: Uint8Array): bigint => BigInt(`0x${toHex(bytes)}`);
const bytesOf = (value: bigint, length: number): Uint8Array => fromHex(value.toString(16).padStart(2 * length, "0"));
/** Never 0, where the polynomial's value is the key. */
const placeOf = (holder: NodeId): bigint => BigInt(`0x${hashOfText(`dikast/8/share/${holder}`)}`) + 1n;

/** The holder is a contestant, so a team gets the same share on each of its nodes. */
export function shareOf(key: Uint8Array, holder: NodeId): Uint8Array {
  const place = placeOf(holder);
  let value = 0n;
  for (let power = SHARES_NEEDED - 1; power > 0; power -= 1)
    value = (value + numberOf(deriveKey(key, "coefficient", `${power}`))) * place;
  return bytesOf((value + numberOf(key)) % PRIME, SHARE_BYTES);
}

/** The holders must differ. A wrong share gives a wrong key, so the caller compares its hash with the log's. */
export function keyFromShares(shares: readonly Share[]): Uint8Array {
  const points = shares.map(([holder, value]) => ({ place: placeOf(holder), value: numberOf(value) }));
  // Lagrange's formula, summed as one fraction so that there is only one division.
  let [numerator, denominator] = [0n, 1n];
  for (const point of points) {
    let [above, below] = [point.value, 1n];
    for (const { place } of points.filter((other) => other !== point)) {
      above *= place;
      below *= place - point.place;
    }
    numerator = etc.mod(numerator * below + above * denominator, PRIME);
    denominator = etc.mod(denominator * below, PRIME);
  }
  return bytesOf(BigInt.asUintN(8 * KEY_BYTES, (numerator * etc.invert(denominator, PRIME)) % PRIME), KEY_BYTES);
}
