/**
 * Who may ask this node more than everybody: tokens with scopes, kept in the data directory as hashes. A server reads them anew when the
 * file has changed, so that a revoked one is refused at once.
 */
import { createHash, randomBytes } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import path from "node:path";
import { writeAtomic } from "../../../files/index.ts";

/**
 * read: what the person at this node sees · submit: hand in, and ask the organizers · contest: the Contest API as organizers see it, at
 * their nodes · metrics: figures for Prometheus, from other machines.
 */
export const SCOPES = ["read", "submit", "contest", "metrics"] as const;
export type Scope = (typeof SCOPES)[number];

export interface AccessToken {
  /** Given by its owner; unique. */
  readonly name: string;
  readonly scopes: readonly Scope[];
  readonly madeAt: number;
  /** Null: never. */
  readonly expiresAt: number | null;
}

interface KeptToken extends AccessToken {
  /** SHA-256, hex. The token itself has 256 random bits: it needs no slow hash. */
  readonly hash: string;
}

const TOKENS_FILE = "tokens.json";
const TOKENS_MAX = 1_000;
const NAME = /^[\p{L}\p{N}][\p{L}\p{N} ._-]{0,59}$/u;

export class TokenError extends Error {
  override readonly name = "TokenError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string) {
    super(message);
    this.code = code;
  }
}

export async function tokensIn(directory: string): Promise<readonly AccessToken[]> {
  return (await read(directory)).map(({ hash: _hash, ...token }) => token);
}

/** The token: it is shown only once. @throws TokenError */
export async function newToken(directory: string, given: Omit<AccessToken, "madeAt">, nowMs: number): Promise<string> {
  const kept = (await read(directory)).filter(({ expiresAt }) => expiresAt === null || expiresAt > nowMs);
  if (!NAME.test(given.name))
    throw new TokenError("DIKAST_TOKEN_NAME", "a token's name has letters, digits, spaces, . _ and -, at most 60");
  if (kept.some(({ name }) => name === given.name))
    throw new TokenError(
      "DIKAST_TOKEN_TAKEN",
      `there is a token "${given.name}" already; revoke it, or choose another name`,
    );
  if (kept.length >= TOKENS_MAX)
    throw new TokenError("DIKAST_TOKENS_FULL", `there are ${TOKENS_MAX} tokens; revoke some`);
  const token = randomBytes(32).toString("base64url");
  await write(directory, [...kept, { ...given, madeAt: nowMs, hash: hashOf(token) }]);
  return token;
}

/** False: there is none of that name. */
export async function revokeToken(directory: string, name: string): Promise<boolean> {
  const kept = await read(directory);
  const left = kept.filter((token) => token.name !== name);
  if (left.length === kept.length) return false;
  await write(directory, left);
  return true;
}

/** Tells whose token it is. */
export class TokenBook {
  readonly #directory: string;
  #stamp = "";
  #byHash: ReadonlyMap<string, KeptToken> = new Map();

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Undefined: unknown, revoked or expired. */
  async find(token: string, nowMs: number): Promise<AccessToken | undefined> {
    const file = await stat(path.join(this.#directory, TOKENS_FILE), { bigint: true }).catch(() => undefined);
    const stamp = `${file?.ino} ${file?.mtimeNs} ${file?.size}`;
    if (stamp !== this.#stamp) {
      this.#byHash = new Map((await read(this.#directory)).map((kept) => [kept.hash, kept]));
      this.#stamp = stamp;
    }
    // By its hash: how long that takes tells nothing of the token.
    const found = this.#byHash.get(hashOf(token));
    return found === undefined || (found.expiresAt !== null && found.expiresAt <= nowMs) ? undefined : found;
  }
}

function hashOf(token: string): string {
  return createHash("sha256").update(token).digest("hex");
}

async function read(directory: string): Promise<readonly KeptToken[]> {
  const file = path.join(directory, TOKENS_FILE);
  const text = await readFile(file, "utf8").catch(() => undefined);
  if (text === undefined) return [];
  try {
    const { tokens } = JSON.parse(text) as { readonly tokens: readonly KeptToken[] };
    if (tokens.every(isToken)) return tokens;
  } catch {
    // As below.
  }
  throw new TokenError("DIKAST_TOKENS_DAMAGED", `${file} is damaged; remove it and make new tokens`);
}

function isToken({ name, hash, scopes, madeAt }: KeptToken): boolean {
  return typeof name === "string" && typeof hash === "string" && Array.isArray(scopes) && typeof madeAt === "number";
}

async function write(directory: string, tokens: readonly KeptToken[]): Promise<void> {
  if (!(await stat(directory).catch(() => undefined))?.isDirectory())
    throw new TokenError("DIKAST_NO_DIRECTORY", `there is no ${directory} yet: start a node there, or \`dikast init\``);
  await writeAtomic(path.join(directory, TOKENS_FILE), `${JSON.stringify({ tokens }, null, 2)}\n`, { mode: 0o600 });
}
