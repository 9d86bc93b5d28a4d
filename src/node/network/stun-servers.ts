/**
 * Chooses the STUN servers for this node and for guests' pages. They are machines of the contest, or servers that the
 * organizer has chosen, which a sage names to each node (`/dikast/stun/1`).
 *
 * A STUN server tells a machine the address from which its packets arrive. Two machines behind routers need that to
 * connect directly, which is called punching a hole. A sage has `keep` in the address book. A guest's page opens a
 * WebRTC channel to a node.
 */
import { isIP } from "node:net";
import { isDeepStrictEqual } from "node:util";
import { monotonicTime } from "../../../system/clock/index.ts";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import type { AddressBook } from "./address-book.ts";
import { endpointOf, hostAndPort, isOnOwnSubnet, isPublic, ownInterfaces, scopeOf } from "./addresses.ts";
import type { Libp2pHost } from "./host.ts";
import type { Listeners } from "./listeners.ts";
import { peerIdOf } from "./peer-ids.ts";
import type { Reach } from "./reach.ts";
import { type RequestProtocol, sendRequest, serveRequests } from "./requests.ts";
import { askStun, type StunServer } from "./stun.ts";

/** The limit for the contest's machines, and again for other servers. A browser asks them all for every channel. */
const SERVERS_MAX = 2;
/** How long this machine's public address is remembered. */
const PUBLIC_HOST_VALID_MS = 60_000;

const serverShape = codec.struct({ host: codec.text(253, /^[\w.:-]+$/), port: codec.integer(1, 65_535) });
const listShape = codec.list(serverShape, SERVERS_MAX);

/** What a sage names to its peers. */
interface Named {
  /** The organizer's choice for the contest, of which each of her machines has a copy. */
  readonly forContest: readonly StunServer[];
  /** That sage's `--stun`. */
  readonly configured: readonly StunServer[];
}

const NOTHING_NAMED: Named = { forContest: [], configured: [] };
const PROTOCOL: RequestProtocol<Named> = {
  name: "/dikast/stun/1",
  request: codec.struct({ forContest: listShape, configured: listShape }),
  requestBytesMax: 2_048,
  timeoutMs: 20_000,
};
const ACKNOWLEDGEMENT = { shape: codec.boolean, bytesMax: 8 };

export interface StunServersOptions {
  readonly host: Libp2pHost;
  readonly book: Pick<AddressBook, "get">;
  /** Where this node answers STUN itself, and the address in the contestants' link. */
  readonly listeners: Pick<Listeners, "stunAddresses" | "linkAddress">;
  /** This node's addresses, and the contest's other machines that answer STUN. */
  readonly reach: Pick<Reach, "addresses" | "stunServers">;
  /** The node's `--stun`. */
  readonly configured: readonly StunServer[];
  readonly connected: () => readonly NodeId[];
  /** A hole that could not be punched before may open now. */
  readonly onChanged: () => void;
}

export class StunServers {
  readonly #options: StunServersOptions;
  /** A list is kept while its sage is away, because that is when channels have to be replaced. */
  readonly #namedBySages = new Map<NodeId, Named>();
  #contestChoice: () => readonly StunServer[] | undefined = () => undefined;
  #isSage = false;
  /** What this sage has last named to its peers. */
  #announced = NOTHING_NAMED;
  #publicHost: { readonly atMs: number; readonly host: Promise<string | undefined> } | undefined;

  constructor(options: StunServersOptions) {
    this.#options = options;
  }

  async serve(): Promise<void> {
    const { host, book } = this.#options;
    await serveRequests(host, PROTOCOL, (named, peer) => {
      if (book.get(peer)?.keep !== true) return undefined;
      this.onNamed(peer, named);
      return codec.encode(ACKNOWLEDGEMENT.shape, true);
    });
  }

  onNamed(sage: NodeId, named: Named): void {
    const { connected, onChanged } = this.#options;
    const before = this.chosen();
    // A lost sage cannot withdraw the contest's choice, which would otherwise come back when this one is lost too.
    for (const [other, { configured }] of this.#namedBySages)
      if (!connected().includes(other)) this.#namedBySages.set(other, { forContest: [], configured });
    this.#namedBySages.set(sage, named);
    if (!isDeepStrictEqual(this.chosen(), before)) onChanged();
  }

  serveAsSage(): void {
    this.#isSage = true;
  }

  /** `choice` gives the servers that the organizer has chosen for the contest, if this machine has a copy of that. */
  follow(choice: () => readonly StunServer[] | undefined): void {
    this.#contestChoice = choice;
  }

  /** A sage tells its peers whenever its choice of servers has changed. */
  onTick(): void {
    const named = this.#isSage ? this.#own() : NOTHING_NAMED;
    if (isDeepStrictEqual(named, this.#announced)) return;
    this.#announced = named;
    for (const peer of this.#options.connected()) void this.#announceTo(peer);
    this.#options.onChanged();
  }

  onIdentified(peer: NodeId): void {
    // The peer may have been away when the organizer withdrew her choice.
    const hasChosen = this.#isSage && this.#contestChoice() !== undefined;
    if (hasChosen || !isDeepStrictEqual(this.#announced, NOTHING_NAMED)) void this.#announceTo(peer);
  }

  /** The servers outside the contest that this node's owner or the organizer has chosen. */
  chosen(): readonly StunServer[] {
    const { book, connected } = this.#options;
    const sages = [...this.#namedBySages].filter(([id]) => book.get(id)?.keep === true);
    // A lost sage cannot withdraw its servers, so those of connected sages take precedence.
    const present = sages.filter(([id]) => connected().includes(id));
    const current = present.length > 0 ? present : sages;

    // Suppose that the organizer stops using a server while her standby is off. Its last copy must not bring that back.
    const own = this.#own();
    const copies = this.#contestChoice() === undefined ? current.flatMap(([, named]) => named.forContest) : [];
    const configured = [...present, ...sages].flatMap(([, named]) => named.configured);
    return distinct([...own.forContest, ...own.configured, ...copies, ...configured]).slice(0, SERVERS_MAX);
  }

  /** Those of {@link chosen} that the organizer can stop using without a restart. */
  chosenForContest(): readonly StunServer[] {
    return this.#own().forContest;
  }

  /** The servers that this node asks for its own address. */
  forNode(): readonly StunServer[] {
    const { configured, reach } = this.#options;
    return distinct([...configured, ...this.chosen(), ...reach.stunServers()]);
  }

  /** The servers that answer a browser anywhere on the internet. */
  forInternet(): readonly StunServer[] {
    const { book, connected, listeners, reach } = this.#options;
    const ownServers = listeners.stunAddresses().length > 0 ? publicListenerAmong(reach.addresses()) : [];
    // A standby on a server is reachable even if it has dialled this machine.
    const sages = connected().flatMap((id) => {
      const peer = book.get(id);
      return peer?.keep === true ? publicListenerAmong(peer.addresses) : [];
    });
    const machines = distinct([...ownServers, ...reach.stunServers(), ...sages].filter(isOnInternet));
    return distinct([...machines.slice(0, SERVERS_MAX), ...this.chosen().filter(isOnInternet)]);
  }

  /**
   * As `HOST:PORT`, for the page at this IP address. A browser hides its local address, and a firewall that admits only
   * replies lets its packets in only after the node has sent to it. A server in the same network reveals that address.
   */
  async forPage(address: string): Promise<readonly string[]> {
    const ip = address.replace(/^::ffff:/, "");
    const nearby = (await this.#isNearby(ip)) ? this.#forLocalNetwork(ip) : [];
    return distinct([...nearby, ...this.forInternet()]).map(hostAndPort);
  }

  /** One machine of the contest, preferably this one's address in the page's subnet, and the chosen private servers. */
  #forLocalNetwork(ip: string): readonly StunServer[] {
    const { listeners, reach } = this.#options;
    const pageSide = ownInterfaces().find((adapter) => isOnOwnSubnet(ip, [adapter]))?.address;
    const rank = ({ host }: StunServer): number => Number(host !== pageSide);
    const machines = [...listeners.stunAddresses(), ...reach.stunServers()].filter(isPrivate);
    return [...machines.toSorted((a, b) => rank(a) - rank(b)).slice(0, 1), ...this.chosen().filter(isPrivate)];
  }

  /** Whether the page at this address is in this machine's network. */
  async #isNearby(ip: string): Promise<boolean> {
    if (isIP(ip) === 0) return false;
    const { listeners, reach } = this.#options;
    const scope = scopeOf(ip);
    // A tunnel that adds no header makes every visitor look like a browser on this machine.
    if (scope === "local") return !isPublic(listeners.linkAddress ?? "");
    if (scope === "private") return true;
    // Someone in the room has opened the public link, and arrives from the router's own address.
    return publicListenerAmong(reach.addresses())[0]?.host === ip || (await this.#askPublicHost()) === ip;
  }

  /** This machine's public IP address, as one of the chosen servers sees it. */
  async #askPublicHost(): Promise<string | undefined> {
    const servers = this.chosen().filter(isOnInternet);
    if (servers.length === 0) return undefined;
    if (this.#publicHost === undefined || monotonicTime() - this.#publicHost.atMs > PUBLIC_HOST_VALID_MS)
      this.#publicHost = { atMs: monotonicTime(), host: askStun(servers).then(([first]) => first?.mapped.host) };
    return await this.#publicHost.host;
  }

  #own(): Named {
    return { forContest: usable(this.#contestChoice() ?? []), configured: usable(this.#options.configured) };
  }

  async #announceTo(peer: NodeId): Promise<void> {
    const open: Parameters<typeof sendRequest>[0] = async (protocol, options) =>
      await this.#options.host.dialProtocol(peerIdOf(peer), protocol, options);
    await sendRequest(open, PROTOCOL, this.#announced, ACKNOWLEDGEMENT);
  }
}

/** A node answers STUN beside its TCP port only. A WebSocket address may be a tunnel's, which carries no UDP. */
function publicListenerAmong(addresses: readonly string[]): readonly StunServer[] {
  return addresses
    .flatMap((address) => endpointOf(address) ?? [])
    .filter((endpoint) => endpoint.transport === "tcp" && isOnInternet(endpoint) && !endpoint.host.includes(":"))
    .slice(0, 1);
}

function isOnInternet({ host }: StunServer): boolean {
  return scopeOf(host) === "public";
}

function isPrivate({ host }: StunServer): boolean {
  return scopeOf(host) === "private";
}

function distinct(servers: readonly StunServer[]): readonly StunServer[] {
  return [...new Map(servers.map(({ host, port }) => [hostAndPort({ host, port }), { host, port }])).values()];
}

function usable(servers: readonly StunServer[]): readonly StunServer[] {
  return distinct(servers)
    .filter((server) => serverShape.accepts(server) && scopeOf(server.host) !== "local")
    .slice(0, SERVERS_MAX);
}
