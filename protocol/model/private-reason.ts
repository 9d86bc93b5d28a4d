/**
 * The reason for a decision about one team may be medical, and every node has the log. So it is encrypted for the team
 * and the organizers. The log has its hash, which shows that both read the same words, and lets either prove them.
 */
import { hashOfText } from "./hashing.ts";
import type { Hash } from "./ids.ts";

export const SALT_BYTES = 16;
/** A text is filled up to a multiple of this many bytes, so that its length tells little. */
const BLOCK_BYTES = 256;

/** What is encrypted and hashed. Without the salt, which is in hex, anyone could test guesses against the hash. */
export function saltedReason(salt: string, reason: string): string {
  const text = `${salt}${reason.toWellFormed()}`;
  const bytes = new TextEncoder().encode(text).length;
  return text + " ".repeat(Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES - bytes);
}

/** Empty if the text could not be decrypted, or is not the one that the log names. */
export function reasonIn(salted: string | null, hash: Hash): string {
  return salted !== null && hashOfText(salted) === hash ? salted.slice(2 * SALT_BYTES).trimEnd() : "";
}
