/** The short code that guests read from a wall. A host trades it for the contest's registration token. */
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";

/** No two of these look alike, and without vowels they spell no words. */
const ALPHABET = "BCDFGHJKMNPQRTVWXY3479";
/** 22^8 codes: guessing at the overall limit for a month has one chance in ten thousand. */
const LENGTH = 8;

/** For example, `K7MQ-4XRB`. Every host that joined with the same invite has the same code. */
export function entryCodeOf(token: string): string {
  const utf8 = new TextEncoder();
  const digest = new DataView(hmac(sha256, utf8.encode(token), utf8.encode("dikast/entry-code")).buffer);
  const letters = Array.from({ length: LENGTH }, (_, at) => ALPHABET[digest.getUint32(4 * at) % ALPHABET.length]);
  return `${letters.slice(0, LENGTH / 2).join("")}-${letters.slice(LENGTH / 2).join("")}`;
}
