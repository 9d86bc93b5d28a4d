/** Finds a client's address behind reverse proxies (`--trusted-proxies`). */
import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { AddressRanges, hasProxyHeader } from "../../../system/platform/index.ts";

export interface ProxiedRequest {
  readonly socket: { readonly remoteAddress?: string | undefined };
  readonly headers: IncomingHttpHeaders;
}

export interface ClientAddress {
  readonly address: string;
  /** The request came through a proxy that is not trusted or names no client, so `address` is the proxy's. */
  readonly isProxy: boolean;
}

export const LOOPBACK = "127.0.0.0/8, ::1";
const OWN_MACHINE = new AddressRanges(LOOPBACK);

export class TrustedProxies {
  readonly #ranges: AddressRanges;
  readonly #hasNone: boolean;
  readonly #trustsOwnMachine: () => boolean;

  /**
   * `none` says that the server is reached directly, so that the headers can only come from a client's own proxy.
   * Without a setting, `trustsOwnMachine` decides.
   */
  constructor(setting: string, trustsOwnMachine = (): boolean => false) {
    this.#trustsOwnMachine = trustsOwnMachine;
    this.#hasNone = setting === "none";
    this.#ranges = new AddressRanges(this.#hasNone ? "" : setting);
  }

  has(remoteAddress: string | undefined): boolean {
    const address = plainAddress(remoteAddress ?? "");
    if (this.#ranges.text !== "") return this.#ranges.has(address);
    return !this.#hasNone && this.#trustsOwnMachine() && OWN_MACHINE.has(address);
  }

  /** `isProxied` is true if the server can tell without these headers that the request came through a proxy. */
  clientOf({ socket, headers }: ProxiedRequest, isProxied = false): ClientAddress {
    let address = plainAddress(socket.remoteAddress ?? "");
    if (this.#hasNone) return { address, isProxy: false };
    if (!this.has(address)) return { address, isProxy: isProxied || hasProxyHeader(headers) };
    // Each proxy appends its own peer. The client can have written everything before the last untrusted entry.
    const entries = String(headers["x-forwarded-for"] ?? "").split(",");
    for (const entry of entries.toReversed()) {
      const peer = plainAddress(entry.trim());
      if (isIP(peer) === 0) return { address, isProxy: true };
      address = peer;
      if (!this.has(address)) return { address, isProxy: false };
    }
    // Every entry is a proxy's, as behind a load balancer that replaces addresses, or the client is on this machine.
    return { address, isProxy: !OWN_MACHINE.has(address) };
  }
}

/** True if a tunnel or a proxy on this machine has passed the request on. */
export function isTunnelled({ socket, headers }: ProxiedRequest): boolean {
  return hasProxyHeader(headers) && OWN_MACHINE.has(plainAddress(socket.remoteAddress ?? ""));
}

/** Removes the port that some load balancers add, the prefix of an IPv4 address on an IPv6 socket, and the zone. */
export function plainAddress(text: string): string {
  const withoutPort = /^\[(.*)\](?::\d+)?$/.exec(text)?.[1] ?? /^([\d.]+):\d+$/.exec(text)?.[1] ?? text;
  return withoutPort.replaceAll(/^::ffff:(?=.*\.)|%.*/g, "");
}
