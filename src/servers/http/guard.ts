/**
 * Which requests the page's server answers at all. A node listens on loopback only, but every program of this machine and every
 * site in its browser can send requests there: the checks tell the page's own from all others.
 */
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { hostname } from "node:os";

export interface Refusal {
  readonly status: number;
  readonly code: `DIKAST_${string}`;
  readonly reason: string;
}

export interface GuardedRequest {
  readonly method?: string | undefined;
  readonly headers: IncomingHttpHeaders;
}

/** Holds the page's key. Forms and images cannot send it, and a foreign page only after a question that this server does not answer. */
export const OWN_HEADER = "x-dikast";

/** A name that somebody pointed to this machine arrives in `Host`, and nowhere else. */
export function isOwnHost(host: string | undefined): boolean {
  const name = host?.replace(/:\d{1,5}$/, "").toLowerCase();
  return name === "localhost" || name === "[::1]" || /^127\.\d{1,3}\.\d{1,3}\.\d{1,3}$/.test(name ?? "");
}

/** Who can ask a server: this machine, or the network that it is in. */
export type Place = "machine" | "network";

/** An address, or this machine's own name: a name that anybody else gave it would be one that their pages share. */
function isAddress(host: string | undefined): boolean {
  const name = host?.replace(/:\d{1,5}$/, "").toLowerCase() ?? "";
  const own = hostname().toLowerCase();
  return isIP(name.replace(/^\[|\]$/g, "")) !== 0 || name === own || name === `${own}.local`;
}

/** For every request. */
export function hostRefusal({ headers }: GuardedRequest, place: Place = "machine"): Refusal | null {
  if (isOwnHost(headers.host) || (place === "network" && isAddress(headers.host))) return null;
  return {
    status: 403,
    code: "DIKAST_FOREIGN_HOST",
    reason:
      place === "machine"
        ? "this page answers to 127.0.0.1 and localhost only"
        : "this page answers to its machine's address and name only",
  };
}

/** For what changes something, or runs. */
export function writeRefusal({ method, headers }: GuardedRequest, place: Place = "machine"): Refusal | null {
  const site = headers["sec-fetch-site"];
  const isOwn =
    method === "POST" &&
    headers.origin === `http://${headers.host}` &&
    // Browsers tell it to addresses that they take for secure: this machine's own, not those of a network.
    (site === "same-origin" || (site === undefined && place === "network")) &&
    typeof headers[OWN_HEADER] === "string";
  if (isOwn) return null;
  return { status: 403, code: "DIKAST_FOREIGN_ORIGIN", reason: "only the node's own page may ask this" };
}

/**
 * For what can only be read. Pages of other origins cannot see the answer; they do not get it either. Without the header
 * (older browsers) the cookie decides.
 */
export function readRefusal({ headers }: GuardedRequest): Refusal | null {
  const from = headers["sec-fetch-site"];
  if (from === undefined || from === "same-origin" || from === "none") return null;
  return { status: 403, code: "DIKAST_FOREIGN_ORIGIN", reason: "only the node's own page may read this" };
}

/** Headers of every answer. */
const COMMON = {
  "x-content-type-options": "nosniff",
  "referrer-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "cross-origin-opener-policy": "same-origin",
} as const;

/** Headers of the page and of answers to it. `nonce` allows the style sheets that the editor adds itself; `connect`: whom its scripts may ask. */
export function pageHeaders(nonce?: string, connect = "'self'"): Readonly<Record<string, string>> {
  const policy = [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self'${nonce === undefined ? "" : ` 'nonce-${nonce}'`}`,
    "img-src 'self'",
    "font-src 'self'",
    `connect-src ${connect}`,
    // PDF statements, in the browser's own viewer.
    "frame-src 'self'",
    "object-src 'self'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "base-uri 'none'",
  ];
  return { ...COMMON, "content-security-policy": policy.join("; "), "x-frame-options": "DENY" };
}

/** Headers of a package's files: shown by the page, and never able to run anything, also when they are opened by themselves. */
export function fileHeaders(type: string): Readonly<Record<string, string>> {
  // A sandboxed document shows no PDF.
  const policy =
    type === "application/pdf"
      ? "frame-ancestors 'self'; base-uri 'none'; script-src 'none'"
      : "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'self'; base-uri 'none'; sandbox";
  return { ...COMMON, "content-security-policy": policy, "x-frame-options": "SAMEORIGIN" };
}
