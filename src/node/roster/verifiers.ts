/**
 * A password that dikast did not generate may also open its owner's mail, so only a verifier of it is stored. The
 * verifier takes the password's place in every record, and in the lists that dikast writes for its own use.
 */
import { hash, pbkdf2Sync, timingSafeEqual } from "node:crypto";
import { asGeneratedPassword, usernameKey, VAULT_ITERATIONS } from "../../../protocol/model/login.ts";
import { stretch } from "./stretching.ts";

const HASH_BYTES = 24;
const VERIFIER = /^pbkdf2:([\da-f]{16}):[\da-f]{48}$/;
/** An import looks at each row several times. A row of the largest roster may need three verifiers. */
const REMEMBERED_MAX = 75_000;

interface WithPassword {
  readonly password: string;
  readonly username: string;
  readonly name?: string;
}

interface Rehearsal {
  readonly derived: Map<string, string>;
  readonly missing: Map<string, { readonly password: string; readonly salt: string }>;
}

const remembered = new Map<string, string>();
/** Set while {@link derivingInBackground} runs its work. */
let rehearsal: Rehearsal | undefined;

export function isVerifier(stored: string): boolean {
  return VERIFIER.test(stored);
}

/** A password in this form may come from an earlier contest's roster, and is treated as generated there too. */
export function hasGeneratedForm(password: string): boolean {
  return /^\w{4}-\w{4}-\w{4}$/.test(password) && asGeneratedPassword(password) !== undefined;
}

/** Null if only its owner knows it. */
export function readablePassword(stored: string): string | null {
  return isVerifier(stored) ? null : stored;
}

export function needsVerifier(password: string): boolean {
  return password !== "" && !isVerifier(password) && !hasGeneratedForm(password);
}

/** Two machines, or a class and its contest, must get the same verifier, or they would take it for a reset. */
function saltOf({ username, name = "" }: WithPassword): string {
  return hash("sha256", `dikast/verifier/${usernameKey(username || name)}`).slice(0, 16);
}

const normalized = (password: string): string => password.normalize("NFC").trim();
const verifierText = (salt: string, derived: Buffer): string => `pbkdf2:${salt}:${derived.toString("hex")}`;

async function derive(password: string, salt: string): Promise<string> {
  return verifierText(salt, await stretch(normalized(password), salt, HASH_BYTES));
}

function remember(key: string, verifier: string): string {
  if (remembered.size >= REMEMBERED_MAX) remembered.clear();
  remembered.set(key, verifier);
  return verifier;
}

function verifierOf(password: string, salt: string): string {
  const key = hash("sha256", salt + password);
  const known = rehearsal?.derived.get(key) ?? remembered.get(key);
  if (known !== undefined) {
    rehearsal?.derived.set(key, known);
    return known;
  }
  if (rehearsal === undefined)
    return remember(
      key,
      verifierText(salt, pbkdf2Sync(normalized(password), salt, VAULT_ITERATIONS, HASH_BYTES, "sha256")),
    );
  rehearsal.missing.set(key, { password, salt });
  return verifierText(salt, Buffer.from(key, "hex").subarray(0, HASH_BYTES));
}

/**
 * Runs `work` without deriving a verifier on this thread. Which ones an import needs depends on whom its rows match, so
 * `work` first runs with placeholders, and again once those are derived. It must therefore change nothing.
 */
export async function derivingInBackground<T>(work: () => T): Promise<T> {
  const derived = new Map<string, string>();
  for (;;) {
    const missing: Rehearsal["missing"] = new Map();
    rehearsal = { derived, missing };
    try {
      const result = work();
      if (missing.size === 0) return result;
    } catch (error) {
      // A placeholder may have caused it.
      if (missing.size === 0) throw error;
    } finally {
      rehearsal = undefined;
    }
    for (const [key, { password, salt }] of missing) derived.set(key, remember(key, await derive(password, salt)));
  }
}

/** Does the slow part of an import beforehand, so that it holds no lock meanwhile. */
export async function prepareVerifiers(rows: readonly WithPassword[]): Promise<void> {
  await derivingInBackground(() => rows.map(withVerifier));
}

/** Returns the same object if its password may be stored as it is. */
export function withVerifier<T extends WithPassword>(login: T): T {
  return needsVerifier(login.password) ? { ...login, password: verifierOf(login.password, saltOf(login)) } : login;
}

/** The same for every login, person and row anywhere in a JSON value. */
export function withVerifiers<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  const { username, password } = value as Partial<WithPassword>;
  if (typeof username === "string" && typeof password === "string") return withVerifier(value as T & WithPassword);
  let copy: object | undefined;
  for (const [key, part] of Object.entries(value)) {
    const stored: unknown = withVerifiers(part);
    if (stored !== part) Reflect.set((copy ??= Array.isArray(value) ? [...value] : { ...value }), key, stored);
  }
  return (copy ?? value) as T;
}

/** For a sign-in. Typing the verifier itself opens nothing. */
export async function isTypedPassword(verifier: string, typed: string): Promise<boolean> {
  const salt = VERIFIER.exec(verifier)?.[1];
  return salt !== undefined && timingSafeEqual(Buffer.from(await derive(typed, salt)), Buffer.from(verifier));
}

/** For two passwords from records or lists, either of which may be a verifier. */
export function isSamePassword(one: string, other: string): boolean {
  const [verifier, plain] = isVerifier(one) ? [one, other] : [other, one];
  const salt = VERIFIER.exec(verifier)?.[1];
  return salt === undefined || !needsVerifier(plain) ? one === other : verifierOf(plain, salt) === verifier;
}
