/** Who asks: everybody, or the holder of a token. */
import type { IncomingMessage } from "node:http";
import { ToolsError } from "./answers.ts";
import type { Scope, TokenBook } from "./tokens/index.ts";

export interface Asker {
  /** Null: no token. */
  readonly name: string | null;
  readonly scopes: ReadonlySet<Scope>;
}

const EVERYBODY: Asker = { name: null, scopes: new Set() };
const TOKEN_CHARACTERS_MAX = 200;
const WANTED = { "www-authenticate": 'Basic realm="dikast", charset="UTF-8"' } as const;

/** `Bearer TOKEN`, or `Basic` with any user name and the token as password. @throws ToolsError when the token is none. */
export async function askerOf({ headers }: IncomingMessage, book: TokenBook, nowMs: number): Promise<Asker> {
  if (headers.authorization === undefined) return EVERYBODY;
  const token = tokenIn(headers.authorization);
  const found = token === undefined ? undefined : await book.find(token, nowMs);
  if (found === undefined)
    throw new ToolsError(401, "this token is unknown, revoked or expired: `dikast token new` makes one", WANTED);
  return { name: found.name, scopes: new Set(found.scopes) };
}

function tokenIn(header: string): string | undefined {
  const [, scheme = "", given = ""] = /^(\w+) +(\S+) *$/.exec(header) ?? [];
  if (scheme.toLowerCase() === "bearer") return given.slice(0, TOKEN_CHARACTERS_MAX);
  if (scheme.toLowerCase() !== "basic") return undefined;
  const pair = Buffer.from(given.slice(0, 2 * TOKEN_CHARACTERS_MAX), "base64").toString("utf8");
  return pair.slice(pair.indexOf(":") + 1);
}

/** @throws ToolsError */
export function mustHave({ name, scopes }: Asker, scope: Scope): void {
  if (scopes.has(scope)) return;
  if (name === null) throw new ToolsError(401, `this needs a token with the scope "${scope}"`, WANTED);
  throw new ToolsError(403, `the token "${name}" lacks the scope "${scope}"`);
}
