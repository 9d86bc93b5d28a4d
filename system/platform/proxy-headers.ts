/** The headers by which a server can tell that a request has come through a proxy. */
import type { IncomingHttpHeaders } from "node:http";

const PROXY_HEADERS = ["x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip", "forwarded"];

export function hasProxyHeader(headers: IncomingHttpHeaders): boolean {
  return PROXY_HEADERS.some((name) => name in headers);
}
