/** Identifies the client of a request: the holder of a token, or the public. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { foreignOrigin } from "../http/guard.ts";
import { httpError } from "../http/responses.ts";
import type { Scope, TokenBook } from "./tokens/index.ts";

export interface Client {
  /** The token's name. Null without a token. */
  readonly name: string | null;
  readonly scopes: ReadonlySet<Scope>;
}

export interface Call {
  /** The decoded segments below the API's base URL. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  readonly client: Client;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

const PUBLIC: Client = { name: null, scopes: new Set() };
const TOKEN_CHARACTERS_MAX = 200;
const CHALLENGE = { "www-authenticate": 'Basic realm="dikast", charset="UTF-8"' } as const;

/** Accepts `Bearer TOKEN`, or `Basic` with any user name and the token as password. @throws ApiError */
export async function authenticate(
  { headers, method }: IncomingMessage,
  book: TokenBook,
  nowMs: number,
): Promise<Client> {
  if (headers.authorization === undefined) return PUBLIC;
  // A browser that remembers a Basic password would also send it with another site's form.
  if (method === "POST" && headers.origin !== undefined && /^basic/i.test(headers.authorization))
    throw foreignOrigin("a web page must send the token as `Bearer`");
  const token = tokenIn(headers.authorization);
  const found = token === undefined ? undefined : await book.find(token, nowMs);
  if (found === undefined)
    throw httpError(401, "this token is unknown, revoked or expired; create one with `dikast token new`", CHALLENGE);
  return { name: found.name, scopes: new Set(found.scopes) };
}

function tokenIn(header: string): string | undefined {
  const [, scheme = "", given = ""] = /^(\w+) +(\S+) *$/.exec(header) ?? [];
  if (scheme.toLowerCase() === "bearer") return given.slice(0, TOKEN_CHARACTERS_MAX);
  if (scheme.toLowerCase() !== "basic") return undefined;
  const pair = Buffer.from(given.slice(0, 2 * TOKEN_CHARACTERS_MAX), "base64").toString("utf8");
  return pair.slice(pair.indexOf(":") + 1);
}

/** @throws ApiError */
export function requireScope({ name, scopes }: Client, scope: Scope): void {
  if (scopes.has(scope)) return;
  if (name === null) throw httpError(401, `this needs a token with the scope "${scope}"`, CHALLENGE);
  throw httpError(403, `the token "${name}" lacks the scope "${scope}"`);
}
