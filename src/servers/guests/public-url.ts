/** The address that guests open when it is not the server's own: a DNS name, or a reverse proxy (`--guests-url`). */
import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { clientOf } from "../http/rate-limiter.ts";

export class PublicUrl {
  readonly origin: string;
  readonly hostname: string;
  /** The sub-path, such as `/round1`. Empty at the root. */
  readonly base: string;

  constructor(url: string) {
    const { origin, hostname, pathname } = new URL(url);
    this.origin = origin;
    this.hostname = hostname;
    this.base = pathname.replace(/\/$/, "");
  }

  /** Ignores the port, which some proxies drop from the header. */
  isHost(host: string | undefined): boolean {
    return URL.parse(`http://${host ?? ""}`)?.hostname === this.hostname;
  }

  /** Some proxies remove the sub-path and others keep it. */
  withoutBase(pathname: string): string {
    return `${pathname}/`.startsWith(`${this.base}/`) ? pathname.slice(this.base.length) || "/" : pathname;
  }
}

/** Only a proxy on this machine is trusted, because anyone else could forge its header to escape the rate limits. */
export function isLocalProxy(remoteAddress = ""): boolean {
  return /^(?:::1$|(?:::ffff:)?127\.)/.test(remoteAddress);
}

/** The key for per-address limits. */
export function forwardedClient(request: IncomingMessage): string {
  return clientOf(forwardedAddress(request));
}

/** The proxy appends the last entry; the client can have written all earlier ones. */
export function forwardedAddress({ socket, headers }: IncomingMessage): string | undefined {
  const last = String(headers["x-forwarded-for"]).split(",").at(-1)?.trim() ?? "";
  return isLocalProxy(socket.remoteAddress) && isIP(last) !== 0 ? last : socket.remoteAddress;
}
