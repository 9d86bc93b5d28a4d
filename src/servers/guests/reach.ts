/**
 * How far each contest on a shared port reaches. A tunnel, a proxy or a forwarded port leads to the whole server, but
 * opens only the contests whose organizer has asked for it.
 *
 * The *room* is the server's own network. An address's *scope* is `local` (this machine), `private` or `public`, and
 * `clientOf` reduces an IPv6 address to its network.
 */
import { isIP } from "node:net";
import { hasProxyHeader } from "../../../system/platform/index.ts";
import { scopeOf } from "../../node/network/index.ts";
import { plainAddress, type ProxiedRequest } from "../http/proxies.ts";
import { clientOf } from "../http/rate-limiter.ts";

export interface Reach {
  /** True if the organizer has opened the contest to other networks, or has given it a proxy. */
  readonly isPublic: boolean;
  /** The URLs that the contest gives to its guests. */
  readonly addresses: readonly string[];
}

export interface ArrivingRequest extends ProxiedRequest {
  readonly socket: ProxiedRequest["socket"] & {
    readonly localAddress?: string | undefined;
    readonly localPort?: number | undefined;
  };
}

/** The way by which a request has come. */
export class Arrival {
  /** True if it has come straight from this machine or its network. */
  readonly isFromRoom: boolean;
  /** The two ends of the connection. The peer is the client or the nearest proxy. */
  readonly #peer: string;
  readonly #ownAddress: string;
  readonly #ownPort: string;
  /** The Host header, which has the name or address that the client asked for. */
  readonly #host: URL | null;
  /** True if it has passed a tunnel or a reverse proxy. The room's own web proxy does not count. */
  readonly #isProxied: boolean;
  /** True if it has come through an address that an organizer has entered, for any contest. */
  readonly #usesEnteredAddress: boolean;

  /**
   * `enteredAddresses` are those that organizers have entered for the server's contests. `hasNoProxy` is true if the
   * operator has declared that the server has no reverse proxy.
   */
  constructor({ socket, headers }: ArrivingRequest, enteredAddresses: readonly string[], hasNoProxy = false) {
    this.#peer = plainAddress(socket.remoteAddress ?? "");
    this.#ownAddress = plainAddress(socket.localAddress ?? "");
    this.#ownPort = String(socket.localPort);
    this.#host = URL.parse(`http://${headers.host ?? ""}`);

    // A school's own web proxy adds these headers too, but it runs on another machine and names a client in the school.
    const forwardedFor = plainAddress(String(headers["x-forwarded-for"]).split(",").at(-1)?.trim() ?? "");
    const isRoomsProxy = hasNoProxy || (isIP(forwardedFor) !== 0 && scopeOf(forwardedFor) === "private");
    this.#isProxied = hasProxyHeader(headers) && (scopeOf(this.#peer) === "local" || !isRoomsProxy);
    this.#usesEnteredAddress = enteredAddresses.some((address) => this.#leadsThrough(address));

    // With IPv6, the machines in a room have public addresses of one network.
    const isNeighbour = scopeOf(this.#peer) !== "public" || clientOf(this.#peer) === clientOf(this.#ownAddress);
    this.isFromRoom = isNeighbour && !this.#isProxied && !this.#usesEnteredAddress && !this.#asksForRouter();
  }

  /** Whether this request may see a contest with that reach. */
  reaches({ isPublic, addresses }: Reach): boolean {
    if (this.isFromRoom) return true;
    // Another contest's tunnel is no way in, even to a contest that has one of its own.
    if (isPublic) return !this.#usesEnteredAddress || addresses.some((address) => this.#leadsThrough(address));
    return this.#isStraightTo(addresses);
  }

  /** Whether it has come to one of these addresses of the machine itself, as on a rented server or a campus. */
  #isStraightTo(addresses: readonly string[]): boolean {
    if (this.#isProxied) return false;
    const names = addresses.map((address) => nameOf(new URL(address)));
    const isNamed = names.includes(nameOf(this.#host));
    if (scopeOf(this.#ownAddress) === "public") return isNamed || names.includes(this.#ownAddress);
    // A certificate's name is the address in the room too, even if another contest uses it from outside.
    return isNamed && scopeOf(this.#peer) === "private";
  }

  /**
   * Whether the client asked for a public IP address that is not this machine's, and so came through a router. The peer
   * alone does not show that: a router or a container's port mapping may put its own address in the client's place.
   */
  #asksForRouter(): boolean {
    const name = nameOf(this.#host);
    return isIP(name) !== 0 && scopeOf(name) === "public" && name !== this.#ownAddress;
  }

  /** Whether the request was made to this URL, and not straight to the server. */
  #leadsThrough(address: string): boolean {
    const url = new URL(address);
    if (nameOf(url) !== nameOf(this.#host)) return false;
    // Some proxies drop the port from the header. Within the room, only the port tells a proxy from the server.
    if (scopeOf(nameOf(url)) === "public") return true;
    return url.port === this.#host?.port && url.port !== this.#ownPort;
  }
}

/** The host name, without the brackets of an IPv6 address. */
function nameOf(url: URL | null): string {
  return url?.hostname.replace(/^\[|\]$/g, "") ?? "";
}
