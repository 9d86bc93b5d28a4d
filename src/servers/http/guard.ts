/**
 * Decides which requests a server answers at all. Even on loopback, every program on this machine and every site in its
 * browser can send requests. These checks tell the page's own requests from all others.
 */
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { hostname } from "node:os";
import { ApiError } from "../../api/client/index.ts";

export interface GuardedRequest {
  readonly method?: string | undefined;
  readonly headers: IncomingHttpHeaders;
}

/** Carries the page's key. Forms and images cannot set it, and another site would need a preflight, which fails. */
export const OWN_HEADER = "x-dikast";

/** Who can reach a server: this machine only, or its whole network. */
export type Exposure = "machine" | "network";

function nameIn(host: string | undefined): string {
  return host?.replace(/:\d{1,5}$/, "").toLowerCase() ?? "";
}

export function isOwnHost(host: string | undefined): boolean {
  return /^(?:localhost|\[::1\]|127\.\d{1,3}\.\d{1,3}\.\d{1,3})$/.test(nameIn(host));
}

/** True for an IP address or this machine's own name. Any other name may be shared with an attacker's pages. */
function isAddress(host: string | undefined): boolean {
  const [name, own] = [nameIn(host), hostname().toLowerCase()];
  return isIP(name.replace(/^\[|\]$/g, "")) !== 0 || name === own || name === `${own}.local`;
}

export function isKnownHost(host: string | undefined, exposure: Exposure): boolean {
  return isOwnHost(host) || (exposure === "network" && isAddress(host));
}

/** Stops DNS rebinding, where the attacker's name shows up only in the Host header. @throws ApiError */
export function checkHost({ headers }: GuardedRequest, exposure: Exposure = "machine"): void {
  if (isKnownHost(headers.host, exposure)) return;
  const names = exposure === "machine" ? "127.0.0.1 and localhost" : "its machine's address and name";
  throw new ApiError("DIKAST_FOREIGN_HOST", `this server answers only to ${names}`, { status: 403 });
}

/** For requests that change or run something. `origin` is the page's public address, if it has one. @throws ApiError */
export function checkWrite({ method, headers }: GuardedRequest, exposure: Exposure = "machine", origin?: string): void {
  const site = headers["sec-fetch-site"];
  const isPublic = origin !== undefined && headers.origin === origin;
  const isOwn =
    method === "POST" &&
    (isPublic || headers.origin === `http://${headers.host}`) &&
    // Browsers send this header only to secure origins, which include loopback but not other plain HTTP addresses.
    (site === "same-origin" || (site === undefined && (isPublic || exposure === "network"))) &&
    typeof headers[OWN_HEADER] === "string";
  if (!isOwn) throw foreignOrigin("only the node's own page may send this request");
}

/** For read-only requests. Older browsers do not send the header; then only the cookie decides. @throws ApiError */
export function checkRead({ headers }: GuardedRequest): void {
  const site = headers["sec-fetch-site"];
  if (site !== undefined && site !== "same-origin" && site !== "none")
    throw foreignOrigin("only the node's own page may read this");
}

export function foreignOrigin(message: string): ApiError {
  return new ApiError("DIKAST_FOREIGN_ORIGIN", message, { status: 403 });
}
