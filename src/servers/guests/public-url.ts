/** The address that guests open when it is not the server's own: a DNS name, or a reverse proxy (`--guests-url`). */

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
