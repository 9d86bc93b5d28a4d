/**
 * Who may see the page: a browser that was opened with this node's token. The token comes once in the address, becomes a cookie,
 * and the address is cleaned. Port and token stay with the data directory, so that an open page goes on after a restart of its node.
 */
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { writeAtomic } from "../../files/index.ts";

export interface Access {
  /** 43 characters of base64url. */
  readonly token: string;
  /** Where the page was last; 0: any port. */
  readonly port: number;
}

const ACCESS_FILE = "page.json";
export const TOKEN = /^[\w-]{43}$/;

export function newAccess(): Access {
  return { token: randomBytes(32).toString("base64url"), port: 0 };
}

/** What the data directory remembers, else a new one. */
export async function loadAccess(directory: string): Promise<Access> {
  const text = await readFile(path.join(directory, ACCESS_FILE), "utf8").catch(() => "");
  try {
    const { token, port } = JSON.parse(text) as { readonly token?: unknown; readonly port?: unknown };
    if (typeof token === "string" && TOKEN.test(token) && Number.isSafeInteger(port) && isPort(port as number))
      return { token, port: port as number };
  } catch {
    // None yet, or a damaged one: a new token only means that the page is opened anew.
  }
  return newAccess();
}

export async function saveAccess(directory: string, { token, port }: Access): Promise<void> {
  const file = path.join(directory, ACCESS_FILE);
  await writeAtomic(file, `${JSON.stringify({ token, port })}\n`, { mode: 0o600 });
}

export function isPort(port: number): boolean {
  return port >= 0 && port <= 65_535;
}

/** Cookies of 127.0.0.1 belong to all its ports: each node needs a name of its own. */
export function cookieName(port: number): string {
  return `dikast-${port}`;
}

/**
 * What the page itself has to show when it asks for something, beside the cookie: cookies go to every port of this machine, and whatever
 * listens there could use them. It is told once behind the address's `#`, and the browser keeps it for this port only.
 */
export function pageKeyOf(token: string): string {
  return createHmac("sha256", token).update("dikast page").digest("base64url");
}

/** `Lax`: a `Strict` one is not sent after the redirect of a browser that was opened from a file. */
export function cookieOf(port: number, token: string): string {
  return `${cookieName(port)}=${token}; Path=/; HttpOnly; SameSite=Lax`;
}

export function hasCookie(header: string | undefined, port: number, token: string): boolean {
  const wanted = `${cookieName(port)}=`;
  const found = header?.split(/; */).find((pair) => pair.startsWith(wanted));
  return found !== undefined && isEqual(found.slice(wanted.length), token);
}

/** In a time that tells nothing. */
export function isEqual(given: string, token: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(token)];
  return a.length === b.length && timingSafeEqual(a, b);
}
