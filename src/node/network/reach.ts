/** Finds out whether others can dial this node, chooses relays if they cannot, and keeps the addresses to announce. */
import { currentTime } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { chooseRelays, type RelayKind, RELAYS_WANTED } from "../../../sessions/peering/index.ts";
import type { AddressBook } from "./address-book.ts";
import { byScope, endpointOf, hostAddress, isPublic, isRelayed, ownInterfaces, withoutPeer } from "./addresses.ts";
import { backoffMs } from "./backoff.ts";
import type { Libp2pHost } from "./host.ts";
import { ADDRESSES_PER_PEER_MAX } from "./limits.ts";
import type { Listeners } from "./listeners.ts";
import { directConnection, type Route, routeOf } from "./paths.ts";
import { askReachability, portsOf } from "./reachability.ts";
import type { StunServer } from "./stun.ts";

export type RelayUse = "auto" | "always" | "never";

export interface ReachStatus {
  /** Whether a peer could dial this node; null if none has tried yet. */
  readonly direct: boolean | null;
  /** The address that a peer sees, such as `/ip4/192.0.2.7`; null if it is not known. */
  readonly observed: string | null;
  /** This node's addresses through relays. */
  readonly relayed: readonly string[];
}

export interface ReachOptions {
  readonly host: Libp2pHost;
  readonly book: AddressBook;
  readonly listeners: Listeners;
  readonly use: RelayUse;
  /** Announced in place of the TCP addresses that the node finds itself. */
  readonly announce: readonly string[];
  /** The WebSocket address at a reverse proxy, announced in place of the listener's. */
  readonly websocketAddress: string | undefined;
  readonly connected: () => readonly NodeId[];
  readonly dial: (peer: NodeId) => void;
  readonly onAddressesChanged: () => void;
  /** The machine or its router has another address, so open connections may be dead. */
  readonly onMoved: () => void;
}

/** A directly connected peer. */
export interface Neighbour {
  readonly id: NodeId;
  readonly route: Route & { readonly type: "direct" };
  /** This node dialled it, so others probably can too. */
  readonly wasDialled: boolean;
  readonly isSage: boolean;
  readonly canRelay: boolean;
}

/** The first seconds are reserved for registration and the first elections. */
const FIRST_CHECK_MS = 1_500;
const CHECK_AGAIN_MS = { unknown: 5_000, unreachable: 60_000, reachable: 10 * 60_000 };
const REFRESH_MS = 1_000;
/** A network that allows only web traffic never reaches a contestant, so the search slows down. */
const SEEK_RELAY_MS = { first: 5_000, max: 300_000 };

export class Reach {
  readonly #options: ReachOptions;
  #direct: boolean | null = null;
  #observed: string | null = null;
  /** Whether the last answer came from the internet; one from the local network says nothing about the router. */
  #wasCheckedFromOutside = false;
  /** The addresses at which a peer could dial this node, by `/ip4` and `/ip6`. */
  readonly #confirmed = new Map<string, readonly string[]>();
  #relays: readonly Neighbour[] = [];
  #addresses: readonly string[] = [];
  #interfaces = "";
  #nextCheckMs = currentTime() + FIRST_CHECK_MS;
  #nextRefreshMs = 0;
  #nextSeekMs = 0;
  #seeks = 0;
  #isChecking = false;
  #isSage = false;

  constructor(options: ReachOptions) {
    this.#options = options;
  }

  status(): ReachStatus {
    return { direct: this.#direct, observed: this.#observed, relayed: this.#addresses.filter(isRelayed) };
  }

  /** Whether a node on the internet has dialled this one. */
  get isReachable(): boolean {
    return this.#direct === true && this.#wasCheckedFromOutside;
  }

  /** What this node announces, each with `/p2p/<id>`, the most useful first. */
  addresses(): readonly string[] {
    return this.#addresses;
  }

  /** On a local network a sage needs no check, because every participant has dialled it. */
  serveAsSage(): void {
    this.#isSage = true;
    this.#options.listeners.serveStun();
  }

  /** A sage on the internet has connected again, perhaps because this node's router has a new address. */
  checkSoon(): void {
    if (this.#direct !== null) this.#nextCheckMs = Math.min(this.#nextCheckMs, currentTime() + REFRESH_MS);
  }

  /** Sages first, then reachable peers on the internet, then the rest. */
  neighbours(): readonly Neighbour[] {
    const { host, book, connected } = this.#options;
    const found = connected().flatMap((id): Neighbour[] => {
      const connection = directConnection(host, id);
      const route = connection && routeOf(connection);
      if (connection === undefined || route?.type !== "direct") return [];
      const wasDialled = connection.direction === "outbound" && route.transport !== "webrtc";
      const { keep = false, canRelay = false } = book.get(id) ?? {};
      return [{ id, route, wasDialled, isSage: keep, canRelay }];
    });
    return found.sort((a, b) => rankOf(a) - rankOf(b));
  }

  stunServers(): readonly StunServer[] {
    return this.neighbours()
      .filter(({ wasDialled, isSage, route }) => wasDialled && route.scope === (isSage ? route.scope : "public"))
      .map(({ route }) => route)
      .filter(({ transport, scope, host }) => transport === "tcp" && scope !== "local" && !host.includes(":"));
  }

  onTick(nowMs: number): void {
    if (nowMs >= this.#nextRefreshMs) {
      this.#nextRefreshMs = nowMs + REFRESH_MS;
      this.#watchInterfaces();
      this.#chooseRelays(nowMs);
      this.refresh();
    }
    if (!this.#isChecking && nowMs >= this.#nextCheckMs) void this.#check();
  }

  /** A peer on the internet has connected. If only local peers have been asked so far, it is asked now. */
  onOutsidePeer(): void {
    if (!this.#wasCheckedFromOutside) this.checkSoon();
  }

  /** Computes the addresses again, and reports a change. */
  refresh(): void {
    const { host, listeners, announce, websocketAddress, onAddressesChanged } = this.#options;
    const mapping = listeners.portMapping;
    const mapped = mapping?.state === "open" ? [`${hostAddress(mapping.host)}/tcp/${mapping.port}`] : [];
    const found = [...mapped, ...[...this.#confirmed.values()].flat(), ...byScope(listeners.tcpAddresses())];
    const tcp = [...new Set(announce.length > 0 ? announce.map(withoutPeer) : found)];
    const own = websocketAddress === undefined ? this.#websocketAddresses(tcp) : [websocketAddress];
    const websocket = listeners.linkAddress === undefined ? own : [...own, listeners.linkAddress];
    const relayed = this.#relays.map((relay) => `${this.#addressOf(relay)}/p2p/${relay.id}/p2p-circuit`);
    const room = ADDRESSES_PER_PEER_MAX - websocket.length - relayed.length;
    const all = [...tcp.slice(0, room), ...websocket, ...relayed].map(
      (each) => `${each}/p2p/${host.peerId.toString()}`,
    );
    if (all.join() === this.#addresses.join()) return;
    this.#addresses = all;
    onAddressesChanged();
  }

  /** The forwarded port, or the listener's port at the announced hosts, or else the listener's own best addresses. */
  #websocketAddresses(tcp: readonly string[]): readonly string[] {
    const { listeners, announce } = this.#options;
    const own = byScope(listeners.websocketAddresses());
    const mapping = listeners.portMapping;
    if (mapping?.state === "open" && mapping.websocketPort != null)
      return [`${hostAddress(mapping.host)}/tcp/${mapping.websocketPort}/ws`, ...own.slice(0, 1)];
    const port = endpointOf(own[0] ?? "")?.port;
    if (port === undefined || announce.length === 0) return own.slice(0, 2);
    const hosts = tcp.flatMap((address) => endpointOf(address)?.host ?? []);
    return [...new Set(hosts)].slice(0, 2).map((each) => `${hostAddress(each)}/tcp/${port}/ws`);
  }

  #addressOf({ id, wasDialled }: Neighbour): string {
    return wasDialled ? withoutPeer(directConnection(this.#options.host, id)?.remoteAddr.toString() ?? "") : "";
  }

  #watchInterfaces(): void {
    const before = this.#interfaces;
    this.#interfaces = ownInterfaces()
      .map(({ address }) => address)
      .join();
    if (before === "" || before === this.#interfaces) return;
    this.#confirmed.clear();
    this.checkSoon();
    void this.#options.listeners.onInterfacesChanged();
    this.#options.onMoved();
  }

  /** Keeps the relays that it has, unless better ones are connected. Any neighbour can introduce this node. */
  #chooseRelays(nowMs: number): void {
    const { use, book, dial } = this.#options;
    if (use === "never" || (use === "auto" && this.#direct !== false)) {
      this.#relays = [];
      return;
    }
    const held = new Set(this.#relays.map(({ id }) => id));
    const able = this.neighbours().filter(({ canRelay }) => canRelay);
    const sageScope = able.find(({ isSage }) => isSage)?.route.scope;
    const kindOf = ({ id, wasDialled, isSage, route }: Neighbour): RelayKind => {
      if (!wasDialled) return "introducer";
      if (isSage) return "sage";
      const isHidden = book.get(id)?.addresses.some(isRelayed) === true;
      return !isHidden && (route.scope === "public" || route.scope === sageScope) ? "reachable" : "nearby";
    };
    const relays = chooseRelays(able.map((each) => ({ ...each, kind: kindOf(each), isHeld: held.has(each.id) })));
    this.#relays = relays;
    if (able.filter(({ id }) => held.has(id)).length < held.size) [this.#seeks, this.#nextSeekMs] = [0, 0];
    if (nowMs < this.#nextSeekMs || relays.filter(({ kind }) => kind === "reachable").length >= RELAYS_WANTED) return;
    this.#nextSeekMs = nowMs + backoffMs(this.#seeks, SEEK_RELAY_MS.first, SEEK_RELAY_MS.max, 1);
    const connected = new Set(this.#options.connected());
    const reachable = book
      .all()
      .filter(({ id, addresses }) => !connected.has(id) && addresses.some(isPublic) && !addresses.some(isRelayed));
    const chosen = reachable[Math.floor(Math.random() * reachable.length)];
    if (chosen === undefined) return;
    this.#seeks += 1;
    dial(chosen.id);
  }

  async #check(): Promise<void> {
    const neighbours = this.neighbours();
    const checker = this.#checkerAmong(neighbours);
    this.#nextCheckMs = currentTime() + (this.#isSage ? CHECK_AGAIN_MS.unknown : REFRESH_MS);
    if (checker === undefined) {
      // A node that gets out only by WebSocket or through punched holes cannot be dialled.
      if (!this.#isSage && neighbours.length > 0) this.#direct ??= false;
      return;
    }
    this.#isChecking = true;
    const { host, listeners } = this.#options;
    const ports = portsOf([...this.#addresses, ...listeners.tcpAddresses()]);
    const found = await askReachability(host, checker.id, ports);
    this.#isChecking = false;
    const result = found === undefined ? "unknown" : found.open.length > 0 ? "reachable" : "unreachable";
    this.#nextCheckMs = currentTime() + CHECK_AGAIN_MS[result];
    if (found !== undefined) this.#record(found.observed, found.open, checker.route.scope === "public");
  }

  /** Chosen at random among the best, so that one peer that is broken or lies does not decide for good. */
  #checkerAmong(neighbours: readonly Neighbour[]): Neighbour | undefined {
    const able = neighbours.filter(({ route }) => route.transport === "tcp");
    const outside = able.filter(({ route }) => route.scope === "public");
    if (outside.length === 0 && this.#isSage) return undefined;
    const pool = outside.length > 0 ? outside : able;
    const sages = pool.filter(({ isSage }) => isSage);
    const best = sages.length > 0 && this.#direct === null ? sages : pool;
    return best[Math.floor(Math.random() * best.length)];
  }

  #record(observed: string, open: readonly number[], isFromOutside: boolean): void {
    const family = observed.slice(0, 4);
    const hasMoved = this.#wasCheckedFromOutside && this.#observed?.startsWith(family) === true;
    if (hasMoved && isFromOutside && observed !== this.#observed) this.#options.onMoved();
    this.#confirmed.set(family, isFromOutside ? open.map((port) => `${observed}/tcp/${port}`) : []);
    this.#direct = open.length > 0;
    this.#observed = observed;
    this.#wasCheckedFromOutside = isFromOutside;
    if (this.isReachable) this.#options.listeners.serveStun();
    this.#nextRefreshMs = 0;
  }
}

function rankOf({ wasDialled, isSage, route }: Neighbour): number {
  if (!wasDialled) return 3;
  return isSage ? 0 : route.scope === "public" ? 1 : 2;
}
