/** The address that guests open when it is not the server's own: a DNS name, or a reverse proxy (`--guests-url`). */
import { malformed } from "../../api/client/index.ts";
import { readGuestsUrl, withoutClosingPunctuation } from "../../node/config/index.ts";

const PORT_MAX = 65_535;

export const PUBLIC_ADDRESS_FORM = "contest.example.org or https://contest.example.org:8443";

/** Without a scheme or a port, the address has the server's own. Undefined if `--guests-url` would refuse it. */
export function publicOriginOf(address: string, port: number, hasTls: boolean): string | undefined {
  const isUrl = /^https?:\/\//i.test(address);
  const withPort = /:\d+$/.test(address) ? address : `${address}:${port}`;
  const url = readGuestsUrl(isUrl ? address : `${hasTls ? "https" : "http"}://${withPort}`);
  return url !== undefined && url === URL.parse(url)?.origin ? url : undefined;
}

/** True if the address is valid whichever scheme and port the server has. */
export function isPublicAddress(address: string): boolean {
  return publicOriginOf(address, PORT_MAX, true) !== undefined;
}

/** Reads the address as the organizer has typed or pasted it. Null stands for no address. @throws ApiError */
export function readPublicAddress(entered: string | null): string | null {
  if (entered === null) return null;
  const address = withoutClosingPunctuation(entered.trim());
  if (isPublicAddress(address)) return address;
  throw malformed(`the public address must look like ${PUBLIC_ADDRESS_FORM}, but it is ${JSON.stringify(entered)}`);
}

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
