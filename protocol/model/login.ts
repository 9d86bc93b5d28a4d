/**
 * Logins of a roster (docs/guides/people.md). A login unlocks a team's random keys, in one of two ways:
 *
 * - An organizer's machine checks the password and counts wrong guesses. This works for every password.
 * - For a generated password, the log also has a **vault**, so that any host can sign the team in. A generated password
 *   has 59 random bits and each guess costs 10,000 iterations of PBKDF2. Passwords that people chose never get a vault,
 *   because every node has the log and could guess without a limit.
 */
import { pbkdf2 } from "@noble/hashes/pbkdf2.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { toHex } from "./bytes.ts";
import { bytes, literal, nullable, optional, struct, text } from "./codec.ts";
import type { ContestId, Hash } from "./ids.ts";
import type { SecretBytes } from "./sealed-box.ts";
import { deriveKey } from "./secrecy.ts";

/** Without the characters that are easily confused on paper. */
const ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789";
const GENERATED = /^[a-hjkmnp-z2-9]{12}$/;
export const VAULT_ITERATIONS = 10_000;
export const LOGIN_BYTES_MAX = 4 * 1024;

/** For example `k7mp-x2qa-9dne`. */
export function generatePassword(secretBytes: SecretBytes): string {
  let password = "";
  while (password.length < 12) {
    // Values beyond the alphabet are dropped, so that all characters are equally likely.
    for (const byte of secretBytes(16)) password += ALPHABET[byte % 32] ?? "";
  }
  return `${password.slice(0, 4)}-${password.slice(4, 8)}-${password.slice(8, 12)}`;
}

/** The password of a guest who joined by name. It follows from the key, so each of the team's browsers can show it. */
export function passwordOfKey(contest: ContestId, key: Uint8Array): string {
  let draw = 0;
  return generatePassword(() => deriveKey(key, "password", `${contest}/${draw++}`));
}

/** A generated password may be typed in capitals and without its dashes. Undefined if the text cannot be one. */
export function asGeneratedPassword(typed: string): string | undefined {
  const plain = typed
    .normalize("NFKC")
    .toLowerCase()
    .replaceAll(/[\s\p{Pd}]/gu, "");
  return GENERATED.test(plain) ? plain : undefined;
}

/** Letter case and surrounding spaces do not matter in a username. */
export function usernameKey(username: string): string {
  return username.normalize("NFKC").trim().toLowerCase();
}

/** PBKDF2-HMAC-SHA256 with {@link VAULT_ITERATIONS} iterations and 32 bytes of output. */
type Stretch = (password: string, salt: string) => Uint8Array;

const nobleStretch: Stretch = (password, salt) => pbkdf2(sha256, password, salt, { c: VAULT_ITERATIONS, dkLen: 32 });

/** The locator finds the vault in the log and the key opens it. `password` is from {@link asGeneratedPassword}. */
export function vaultKeysOf(
  contest: ContestId,
  username: string,
  password: string,
  stretch = nobleStretch,
): { readonly locator: Hash; readonly key: Uint8Array } {
  const key = stretch(password, vaultSaltOf(contest, username));
  return { locator: locatorOf(key), key };
}

export function vaultSaltOf(contest: ContestId, username: string): string {
  return `dikast/3/vault/${contest}/${usernameKey(username)}`;
}

export function locatorOf(vaultKey: Uint8Array): Hash {
  return toHex(sha256(vaultKey)) as Hash;
}

/** browser → organizers, sealed so that the host cannot read it. The reply is encrypted with `replyKey`. */
export const loginRequest = struct({ username: text(200), password: text(200), replyKey: bytes(32, 32) });

/** browser → organizers, in place of a login: a guest who joined by name leaves the key that the password unlocks. */
export const keyDeposit = struct({ type: literal("deposit"), key: bytes(32, 32), replyKey: bytes(32, 32) });

/** What a login unlocks. In a vault, these are the key and then the login key, without any framing. */
export const teamSecrets = struct({
  name: text(200),
  key: bytes(32, 32),
  loginKey: nullable(bytes(32, 32)),
  /** Takes the place of a login key that the log cannot learn. It countersigns only a browser's sessions. */
  pass: optional(bytes(32, 32)),
});
