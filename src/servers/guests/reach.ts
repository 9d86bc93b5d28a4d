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
  readonly httpVersion?: string;
  readonly socket: ProxiedRequest["socket"] & {
    readonly localAddress?: string | undefined;
    readonly localPort?: number | undefined;
  };
}

/**
 * A proxy that the link's test has passed through. It need not add a header, and its client can forge the others, so
 * it is known by the address from which it connects.
 */
export interface ProxyTraits {
  readonly peer: string;
  readonly addsHeader: boolean;
  /** True if it passes on a browser's `Connection: keep-alive`. */
  readonly keepsAlive: boolean;
}

export interface KnownProxy extends ProxyTraits {
  /** The entered address at which it listens. */
  readonly address: string;
}

/** `sample` is the test's request as it arrived. It was sent with `Connection: keep-alive` and no forwarding header. */
export function traitsOf(sample: ArrivingRequest): ProxyTraits {
  return { peer: peerOf(sample), addsHeader: hasProxyHeader(sample.headers), keepsAlive: keepsAlive(sample) };
}

/** What the server knows about the ways that lead to it. */
export interface Ways {
  /** The addresses that organizers have entered for the server's contests. */
  readonly enteredAddresses: readonly string[];
  readonly proxies: readonly KnownProxy[];
  /** Every proxy that has been set up for the port. Any of them may serve a public contest by now. */
  readonly rememberedProxies: readonly ProxyTraits[];
  /** True if the operator has declared that the server has no reverse proxy. */
  readonly hasNoProxy: boolean;
}

/** The way by which a request has come. */
export class Arrival {
  /** True if it has come straight from this machine or its network. */
  readonly isFromRoom: boolean;
  /** True if it has come from a program on this machine, such as the organizer's browser. */
  readonly isFromOwnMachine: boolean;
  /** The two ends of the connection. The peer is the client or the nearest proxy. */
  readonly #peer: string;
  readonly #ownAddress: string;
  readonly #ownPort: string;
  /** The Host header, which has the name or address that the client asked for. */
  readonly #host: URL | null;
  /** True if it has passed a tunnel or a reverse proxy. The room's own web proxy does not count. */
  readonly #isProxied: boolean;
  /** The origins of the entered addresses through which it may have come. */
  readonly #through: readonly string[];

  constructor(request: ArrivingRequest, { enteredAddresses, proxies, rememberedProxies, hasNoProxy }: Ways) {
    const { socket, headers } = request;
    this.#peer = peerOf(request);
    this.#ownAddress = plainAddress(socket.localAddress ?? "");
    this.#ownPort = String(socket.localPort);
    this.#host = URL.parse(`http://${headers.host ?? ""}`);

    // A proxy that replaces Host still passes on the page's address. A request without one is known by its peer.
    const byHost = enteredAddresses.filter((address) => this.#leadsThrough(address));
    const page = URL.parse(headers.origin ?? headers.referer ?? "");
    const byPage = enteredAddresses.filter(
      (address) => page?.host !== this.#host?.host && originOf(address) === page?.origin,
    );
    const byPeer = proxies.filter((proxy) => mayHavePassed(proxy, request)).map(({ address }) => address);
    this.#through = ([byHost, byPage].find(({ length }) => length > 0) ?? byPeer).map(originOf);

    // A school's own web proxy adds these headers too, but it runs on another machine and names a client in the school.
    const forwardedFor = plainAddress(String(headers["x-forwarded-for"]).split(",").at(-1)?.trim() ?? "");
    const isRoomsProxy = hasNoProxy || (isIP(forwardedFor) !== 0 && scopeOf(forwardedFor) === "private");
    // No browser speaks HTTP/1.0, but nginx does by default.
    const showsProxy = hasProxyHeader(headers) || request.httpVersion === "1.0";
    const peerScope = scopeOf(this.#peer);
    const isReverseProxy = showsProxy && (peerScope === "local" || !isRoomsProxy);
    const isKnownProxy = byPeer.length > 0 || rememberedProxies.some((proxy) => mayHavePassed(proxy, request));
    this.#isProxied = isReverseProxy || byPage.length > 0 || isKnownProxy;

    // With IPv6, the machines in a room have public addresses of one network.
    const isNeighbour = peerScope !== "public" || clientOf(this.#peer) === clientOf(this.#ownAddress);
    this.isFromRoom = isNeighbour && !this.#isProxied && this.#through.length === 0 && !this.#asksForRouter();
    const isOwnPeer = peerScope === "local" || this.#peer === this.#ownAddress;
    this.isFromOwnMachine = this.isFromRoom && isOwnPeer && !showsProxy;
  }

  /** Whether this request may see a contest with that reach. */
  reaches({ isPublic, addresses }: Reach): boolean {
    if (this.isFromRoom) return true;
    if (!isPublic) return this.#isStraightTo(addresses);
    // Another contest's tunnel is no way in, even to a contest that has one of its own.
    if (this.#through.length === 0) return true;
    return addresses.some((address) => this.#through.includes(originOf(address)) || this.#leadsThrough(address));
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

/**
 * A proxy shares its address with the browsers on its machine. A request from there is not the proxy's only if it has
 * something that the test could not get through that proxy.
 */
function mayHavePassed(proxy: ProxyTraits, request: ArrivingRequest): boolean {
  const peer = peerOf(request);
  // A proxy for `localhost` takes turns between its two addresses.
  const isSameMachine = peer === proxy.peer || (scopeOf(peer) === "local" && scopeOf(proxy.peer) === "local");
  if (!isSameMachine) return false;
  if (proxy.addsHeader) return hasProxyHeader(request.headers);
  return proxy.keepsAlive || !keepsAlive(request);
}

/** Every browser asks for this. The header concerns one connection, so most proxies remove or replace it. */
function keepsAlive({ httpVersion, headers }: ArrivingRequest): boolean {
  return httpVersion === "1.1" && headers.connection?.toLowerCase() === "keep-alive";
}

function peerOf({ socket }: ArrivingRequest): string {
  return plainAddress(socket.remoteAddress ?? "");
}

function originOf(address: string): string {
  return new URL(address).origin;
}

/** The host name, without the brackets of an IPv6 address. */
function nameOf(url: URL | null): string {
  return url?.hostname.replace(/^\[|\]$/g, "") ?? "";
}
