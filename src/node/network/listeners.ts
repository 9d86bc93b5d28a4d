/** The sockets of a node beyond the TCP addresses that it was given: IPv6, WebSocket, STUN and a forwarded port. */
import { multiaddr } from "@multiformats/multiaddr";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { type Endpoint, endpointOf, expandWildcard, ownInterfaces, scopeOf } from "./addresses.ts";
import { Forwarding } from "./forwarding.ts";
import { type Libp2pHost, listenError } from "./host.ts";
import type { PortMapping } from "./port-mapping/index.ts";
import type { PortSharing } from "./shared-ports.ts";
import { serveStun, type StunListener, type StunServer } from "./stun.ts";
import type { WebSocketListener } from "./websocket.ts";

export interface ListenerOptions {
  /** TCP multiaddrs. An IPv4 wildcard also stands for IPv6. */
  readonly listen: readonly string[];
  /** Where to accept WebSocket connections. */
  readonly websocket?: Pick<Endpoint, "host" | "port"> | undefined;
  /** The multiaddr at which a reverse proxy passes WebSocket connections on to this node. */
  readonly websocketAddress?: string | undefined;
  /** Whether to ask the router to forward the ports. */
  readonly mapsPort?: boolean | undefined;
}

const ANY_IPV4 = "0.0.0.0";

export class Listeners {
  readonly #host: Libp2pHost;
  readonly #options: ListenerOptions;
  readonly #sharing: PortSharing;
  #tcp: readonly string[] = [];
  readonly #websockets: WebSocketListener[] = [];
  #stun: Promise<StunListener | undefined> | undefined;
  #stunListener: StunListener | undefined;
  #forwarding: Forwarding | undefined;
  /** The multiaddr at which the web server for browsers passes WebSocket connections on to this node. */
  linkAddress: string | undefined;
  #hasTriedIpv6 = false;

  constructor(host: Libp2pHost, options: ListenerOptions, sharing: PortSharing) {
    this.#sharing = sharing;
    this.#host = host;
    this.#options = options;
  }

  /** Called after the host has started. @throws NetworkError if the WebSocket port cannot be opened. */
  async start(): Promise<void> {
    await this.onInterfacesChanged();
    await this.#listenOnWebSocket();
    if (this.#options.mapsPort === true) await this.mapPorts();
  }

  /** Asks the router to forward the node's ports. Resolves after the first attempt. */
  async mapPorts(): Promise<void> {
    const port = this.#ipv4()?.port;
    if (this.#forwarding !== undefined || port === undefined) return;
    const websocket = endpointOf(this.#websockets[0]?.address ?? "");
    const isOpen = websocket !== undefined && scopeOf(websocket.host) !== "local";
    const isForwarded = isOpen && this.#options.websocketAddress === undefined;
    this.#forwarding = new Forwarding(this.#sharing.ports, port, isForwarded ? websocket.port : undefined);
    await this.#forwarding.answered;
  }

  async unmapPorts(): Promise<void> {
    const forwarding = this.#forwarding;
    this.#forwarding = undefined;
    await forwarding?.stop();
  }

  async onInterfacesChanged(): Promise<void> {
    this.#readTcpAddresses();
    await this.#listenOnIpv6();
    this.#readTcpAddresses();
    await (await this.#stun)?.onInterfacesChanged();
  }

  #readTcpAddresses(): void {
    const found = this.#host.services.components().transportManager.getAddrs().map(String);
    this.#tcp = found.filter((address) => !address.startsWith("/ip6/fe80:"));
  }

  /** Once the machine has an IPv6 address, "all addresses" includes it, with the same port. */
  async #listenOnIpv6(): Promise<void> {
    const wildcard = this.#options.listen.find((address) => address.startsWith(`/ip4/${ANY_IPV4}/`));
    const port = this.#ipv4()?.port;
    if (this.#hasTriedIpv6 || wildcard === undefined || port === undefined || !hasIpv6()) return;
    this.#hasTriedIpv6 = true;
    if (this.#options.listen.some((address) => address.startsWith("/ip6/"))) return;
    // If the port is taken there, the node stays reachable over IPv4.
    await this.#host.listen(multiaddr(`/ip6/::/tcp/${port}`)).catch(logRoutine(NETWORK_ERRORS, "listen on IPv6"));
  }

  serveStun(): void {
    const at = this.#ipv4();
    if (at === undefined || scopeOf(at.host) === "local") return;
    const isWildcard = this.#options.listen.some((address) => address.startsWith(`/ip4/${ANY_IPV4}/`));
    this.#stun ??= serveStun({ host: isWildcard ? ANY_IPV4 : at.host, port: at.port }).then(
      (listener) => (this.#stunListener = listener),
    );
  }

  /** Where this node answers STUN, at its real adapters first. Empty if it does not. */
  stunAddresses(): readonly StunServer[] {
    if (this.#stunListener === undefined) return [];
    const { address, port } = this.#stunListener.address();
    return expandWildcard(`/ip4/${address}/tcp/${port}`).flatMap((own) => endpointOf(own) ?? []);
  }

  /** Null unless the router was asked. */
  get portMapping(): PortMapping | null {
    return this.#forwarding?.mapping ?? null;
  }

  /** The TCP addresses of the current interfaces. */
  tcpAddresses(): readonly string[] {
    return this.#tcp;
  }

  websocketAddresses(): readonly string[] {
    return this.#websockets.flatMap(({ address }) => expandWildcard(address));
  }

  async stop(): Promise<void> {
    for (const listener of this.#websockets.splice(0)) await listener.close();
    const stun = this.#stun;
    this.#stun = Promise.resolve(undefined);
    (await stun)?.close();
    await this.unmapPorts();
  }

  async #listenOnWebSocket(): Promise<void> {
    const at = this.#options.websocket;
    if (at === undefined) return;
    const { listenWebSocket } = await import("./websocket.ts");
    const listener = await listenWebSocket(this.#host, at, this.#sharing).catch((error: unknown) => {
      throw listenError(`${at.host}:${at.port} (WebSocket)`, error);
    });
    this.#websockets.push(listener);
    if (at.host !== ANY_IPV4 || !hasIpv6()) return;
    const port = endpointOf(listener.address)?.port ?? at.port;
    await listenWebSocket(this.#host, { host: "::", port }, this.#sharing).then(
      (second) => this.#websockets.push(second),
      logRoutine(NETWORK_ERRORS, "listen for WebSockets on IPv6"),
    );
  }

  /** The first IPv4 listener, at an address other than loopback if it has one. */
  #ipv4(): Endpoint | undefined {
    const endpoints = this.tcpAddresses().flatMap((each) => (each.startsWith("/ip4/") ? (endpointOf(each) ?? []) : []));
    return endpoints.find(({ host }) => scopeOf(host) !== "local") ?? endpoints[0];
  }
}

function hasIpv6(): boolean {
  return ownInterfaces().some(({ address }) => address.includes(":") && scopeOf(address) !== "local");
}
