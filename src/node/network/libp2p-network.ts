/**
 * The real network: puts the libp2p host, the peer manager, direct messages, gossip and discovery together.
 *
 * - The book has every known peer's addresses. A peer with `keep` is a sage, and is always dialled.
 * - Traversal gets through routers, by port mapping, hole punching or a relay.
 * - The DHT (distributed hash table) finds peers, and those who have a bundle of problem files.
 * - In a crowd there are too many peers to connect to all. A node then has a limited number of places for connections,
 *   and its role in the contest says which ones it must keep.
 */
import type { PeerId } from "@libp2p/interface";
import { peerIdFromPrivateKey } from "@libp2p/peer-id";
import { currentTime } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import type { ContestId, Hash, NodeId, SignedMessage } from "../../../protocol/model/index.ts";
import { invariant, parseNodeId } from "../../../protocol/model/index.ts";
import {
  CALLER_WAIT_MS,
  FULL_MESH_PEERS_MAX,
  lastingPlacesOf,
  NO_ROLE,
  placesOf,
  type Role,
} from "../../../sessions/peering/index.ts";
import { AddressBook } from "./address-book.ts";
import { topicOf } from "./connection-name.ts";
import { type Connectivity, troubleOfFullSage } from "./connectivity.ts";
import { endpointOf } from "./addresses.ts";
import { type DirectMessageEvents, DirectMessages } from "./direct-messages.ts";
import { Dht } from "./dht.ts";
import { Discovery } from "./discovery.ts";
import type { Entrances } from "./entrances.ts";
import type { GuestChannels } from "./guest-channels.ts";
import { GuestPipes } from "./guest-pipes.ts";
import { Gossip } from "./gossip.ts";
import { createHost, type Libp2pHost, sharingOf, startHost } from "./host.ts";
import type { Network, NetworkCounters, NetworkHandlers, PeerStatus } from "./network.ts";
import { PACKET_PROTOCOL } from "./outgoing-streams.ts";
import { bestConnection } from "./paths.ts";
import { nodeIdOf } from "./peer-ids.ts";
import { type Needs, PeerManager } from "./peer-manager.ts";
import { libp2pPrivateKey } from "./private-key.ts";
import type { ReachStatus } from "./reach.ts";
import type { Budget } from "../../../sessions/sending/index.ts";
import type { PortSharing } from "./shared-ports.ts";
import { type ClockReading, readClockOf, serveTime } from "./time-exchange.ts";
import { Traversal, type TraversalOptions } from "./traversal.ts";

export interface Libp2pNetworkOptions extends TraversalOptions {
  /** 32 bytes. */
  readonly secretKey: Uint8Array;
  readonly contest: ContestId;
  /** The default is ports that serve only this contest. */
  readonly sharing?: PortSharing;
  /** The default sends every message to any peer. */
  readonly mayReceive?: (peer: NodeId, message: SignedMessage) => boolean;
  /** Whether a peer gets gossip, and so can pass it on. The default is that all do. */
  readonly mayRead?: (peer: NodeId) => boolean;
  /** Sees each direct message before the handlers do. */
  readonly onReceived?: (from: NodeId, message: SignedMessage) => void;
  /** The default is an upload budget for this contest alone. */
  readonly budget?: Budget | undefined;
  /** Peers remembered from earlier (`onPeerLearned`), to be dialled at once. */
  readonly remembered?: readonly { readonly id: NodeId; readonly addresses: readonly string[] }[];
  /** Called when a peer's addresses are new or changed, for the store. */
  readonly onPeerLearned?: (id: NodeId, addresses: readonly string[]) => void;
  /** Peers that have probably left for good, the earliest first. */
  readonly departed?: () => readonly NodeId[];
  readonly onPeerForgotten?: (id: NodeId) => void;
  /** Whether this node is a sage, which takes more connections and relays without a default limit. */
  readonly serves?: boolean;
  /** The maximum number of connections. */
  readonly connectionsMax?: number;
  /** The connections that this node must keep in a crowd. */
  readonly role?: () => Role;
  /** The pause before each bundle is announced in the DHT. The default leaves neighbours time to fetch it too. */
  readonly tableAfterMs?: number;
  /** The DHT is used only when this many peers are known. */
  readonly tablePeersMin?: number;
}

const CLOCKS_ASKED_MAX = 5;
const ANNOUNCE_PAUSE_MS = 60_000;
const FORGET_EVERY_MS = 20_000;
/** A search for a bundle ends once it has found this many peers whose dials have not failed. */
const PROVIDERS_DIALLED = 2;

export class Libp2pNetwork implements Network {
  readonly id: NodeId;
  readonly host: Libp2pHost;
  readonly guestPipes: GuestPipes;
  readonly #options: Libp2pNetworkOptions;
  readonly #book: AddressBook;
  readonly #peers: PeerManager;
  readonly #direct: DirectMessages;
  readonly #gossip: Gossip;
  readonly #dht: Dht;
  readonly #traversal: Traversal;
  readonly #counters = { sent: 0, received: 0, published: 0, gossiped: 0, dropped: 0, malformed: 0 };
  #handlers: NetworkHandlers | undefined;
  readonly #discovery: Discovery;
  /** The peers that are expected to dial this node, and until when it waits for them. */
  #callers = new Map<NodeId, number>();
  #isSage = false;
  #nextForgetMs = 0;
  #nextAnnounceMs = 0;
  readonly #bundlesInLookup = new Set<Hash>();

  /** Use `createLibp2pNetwork`. */
  constructor(
    host: Libp2pHost,
    id: NodeId,
    topic: string,
    options: Libp2pNetworkOptions & { readonly sharing: PortSharing },
  ) {
    this.host = host;
    this.id = id;
    this.guestPipes = new GuestPipes(host);
    this.#options = options;
    this.#book = new AddressBook(id);
    // The parts refer to each other, so each gets callbacks that reach the others only when they are called.
    this.#gossip = new Gossip(
      host,
      topic,
      {
        send: (peer, message) => this.#direct.send(peer, message, "gossip"),
        publish: (peer, message) => this.#direct.publish(peer, message),
        prepare: (peer) => this.#direct.prepare(peer),
        offer: (peer, message, isLastResort) => this.#direct.offer(peer, message, isLastResort),
      },
      {
        isCrowd: () => this.#book.isCrowd,
        relayTo: (peer) => this.#traversal.spreadingRelayTo(peer),
        clients: () => this.#traversal.clients(),
        mayRead: options.mayRead ?? (() => true),
      },
    );
    this.#dht = new Dht(host, this.#book, {
      learn: (peer, addresses) => this.#learnUnlessHearsay(peer, addresses, "others"),
      connect: async (peer) => await this.#peers.connect(peer),
    });
    this.#traversal = new Traversal(host, id, this.#book, options, {
      connected: () => this.#peers.connectedPeers(),
      dial: async (peer, addresses) => {
        this.#learnUnlessHearsay(peer, addresses, "others");
        await this.connect(peer).catch(logRoutine(NETWORK_ERRORS, "connect to a peer"));
      },
      onPathsChanged: (peer) => this.#peers.onPathsChanged(peer),
      onAddressesChanged: () => this.#discovery.announce(),
    });

    const events: DirectMessageEvents = {
      mayReceive: options.mayReceive ?? (() => true),
      onMessage: (from, message, via) => {
        if (via === "gossip") return this.#gossip.receive(from, message);
        this.#counters.received += 1;
        this.#peers.noteUse(from);
        options.onReceived?.(from, message);
        this.#handlers?.onMessage(from, message);
      },
      onFault: (from, fatal) => this.#onFault(from, fatal),
      onDropped: (count) => this.#onDropped(count),
      onWanted: (peer) => {
        if (this.#awaitsCall(peer)) return;
        this.#peers.want(peer);
        this.#discovery.want(peer);
      },
      onLineMeasured: (line) => this.#handlers?.onLineMeasured?.(line),
    };
    this.#direct = new DirectMessages(host, events, options.budget);

    this.#peers = new PeerManager(host, id, this.#book, {
      gossip: this.#gossip,
      onBestPath: (peer) => this.#direct.onPathsChanged(peer),
      wanted: () => this.#wanted(),
      onTick: (nowMs) => this.#onTick(nowMs),
      dial: async (peer) => await this.#traversal.connectTo(peer),
      needs: () => this.#needs(),
    });
    this.#discovery = new Discovery(host, this.#book, this.#peers, {
      addresses: () => this.addresses(),
      learn: (peer, addresses, source) => this.#learnUnlessHearsay(peer, addresses, source),
      wanted: () => this.#wanted(),
      search: async (peer, isFound) => {
        if (this.#usesDht()) await this.#dht.search(peer, isFound);
      },
    });
  }

  /** The channels of contestants' browsers to this node. */
  get guestChannels(): GuestChannels {
    return this.#traversal.guestChannels;
  }

  addresses(): readonly string[] {
    return this.#traversal.addresses();
  }

  /** The ways into this node that the contestants' link needs, such as a forwarded port. */
  get entrances(): Entrances {
    return this.#traversal.entrances;
  }

  /** The addresses that it was asked to listen on, with port 0 replaced by the port that it has got. */
  listening(): readonly string[] {
    const listeners = this.host.services.components().transportManager.getListeners();
    return this.#options.listen.map((address, at) => {
      const port = endpointOf(listeners[at]?.getAddrs()[0]?.toString() ?? "")?.port ?? 0;
      return address.replace(/\/tcp\/0$/, `/tcp/${port}`);
    });
  }

  async start(handlers: NetworkHandlers): Promise<void> {
    this.#handlers = handlers;

    // Every protocol has its handler before the first connection can arrive.
    this.host.addEventListener("peer:connect", ({ detail }) => this.#onConnect(detail));
    this.host.addEventListener("peer:disconnect", ({ detail }) => this.#onDisconnect(detail));
    await this.#direct.start();
    await this.#discovery.serve();
    await this.#dht.serve();
    await serveTime(this.host);
    await this.guestPipes.start();
    await this.#traversal.handleProtocols();

    await startHost(this.host, this.#options.listen);
    this.#gossip.start({
      onGossip: (from, message) => {
        this.#counters.gossiped += 1;
        return this.#handlers?.onGossip(from, message) ?? "ignore";
      },
      onFault: (from) => this.#onFault(from, false),
      onDropped: (count) => this.#onDropped(count),
    });
    await this.#traversal.start();
    for (const { id, addresses } of this.#options.remembered ?? []) this.#peers.remember(id, addresses, false);
    this.#peers.start();
    if (this.#options.serves === true) await this.serveOthers();
  }

  /** Cuts this node off from exactly these peers, until the next call. The demo splits its network with it. */
  block(peers: readonly NodeId[]): void {
    this.#peers.block(peers);
  }

  isBlocked(peer: PeerId): boolean {
    return this.#peers.isBlocked(peer.toString());
  }

  send(to: NodeId, message: SignedMessage): void {
    if (to === this.id) return;
    this.#counters.sent += 1;
    this.#peers.noteUse(to);
    this.#direct.send(to, message);
  }

  publish(message: SignedMessage): void {
    this.#counters.published += 1;
    this.#gossip.publish(message, (count) => this.#onDropped(count));
  }

  remember(peer: NodeId, addresses: readonly string[], keep = false): void {
    this.#learn(peer, addresses, keep);
  }

  peers(): readonly PeerStatus[] {
    return this.#book.all().map((peer) => this.#traversal.statusOf(peer, this.#peers.isConnected(peer.id)));
  }

  /** The addresses of a peer at which another key has answered since it was last connected. */
  takenAddressesOf(peer: NodeId): readonly string[] {
    const failures = this.#book.get(peer)?.dialFailures ?? [];
    return failures.flatMap(({ address, reason }) => (reason === "other-node" ? [address] : []));
  }

  /** How long the connection in use has been open. Undefined if there is none. */
  connectedMs(peer: NodeId): number | undefined {
    const connection = bestConnection(this.host, peer);
    return connection && currentTime() - connection.timeline.open;
  }

  connectedPeers(): readonly NodeId[] {
    return this.#peers.connectedPeers();
  }

  /** Dials a known peer if need be, also through a relay. @throws if it cannot be reached now. */
  async connect(peer: NodeId): Promise<void> {
    await this.#peers.connect(peer);
  }

  /** Reads the clocks of a few connected peers, sages first. */
  async clocks(): Promise<readonly ClockReading[]> {
    const connected = this.#book.all().filter(({ id }) => this.#peers.isConnected(id));
    const sampled = connected.toSorted((a, b) => Number(b.keep) - Number(a.keep)).slice(0, CLOCKS_ASKED_MAX);
    const readings = await Promise.all(sampled.map(async ({ id }) => await readClockOf(this.host, id)));
    return readings.filter((reading) => reading !== undefined);
  }

  /** Lets others find this node when they search for the bundle. `isCommon` says whether its neighbours have it too. */
  announceBundle(bundle: Hash, isCommon = (): Promise<boolean> => Promise.resolve(false)): void {
    this.#dht.hold(bundle, isCommon);
    this.#postponeAnnouncing(currentTime());
  }

  /** The pause varies, because everyone in a lecture hall starts at once. */
  #postponeAnnouncing(nowMs: number): void {
    this.#nextAnnounceMs = nowMs + (this.#options.tableAfterMs ?? ANNOUNCE_PAUSE_MS) * (1 + Math.random());
  }

  /** In a small network one list names every peer, so the DHT would find no more. */
  #usesDht(): boolean {
    return this.#book.size >= (this.#options.tablePeersMin ?? FULL_MESH_PEERS_MAX + 1);
  }

  /** Whether this node or a peer is an organizer's machine. */
  isSage(id: NodeId): boolean {
    return id === this.id ? this.#isSage : this.#book.get(id)?.keep === true;
  }

  /** How many other nodes may share the work of spreading a bundle. */
  get knownContestants(): number {
    return this.#book.size - this.#book.sages().size;
  }

  /** Learns who has a bundle, and dials them. */
  async findBundle(bundle: Hash): Promise<readonly NodeId[]> {
    if (!this.#usesDht()) {
      this.#dialRandomPeer();
      return [];
    }
    // Allows one lookup per bundle at a time, because a node that lacks it asks repeatedly.
    if (this.#bundlesInLookup.has(bundle)) return [];
    this.#bundlesInLookup.add(bundle);
    const providers: NodeId[] = [];
    for await (const id of this.#dht.providersOf(bundle)) {
      if (id === this.id) continue;
      this.#peers.want(id);
      providers.push(id);
      if (providers.filter((provider) => this.#book.get(provider)?.failures === 0).length >= PROVIDERS_DIALLED) break;
    }
    this.#bundlesInLookup.delete(bundle);
    return providers;
  }

  /** In a small network all peers are known, so a bundle is found by trying them one at a time. */
  #dialRandomPeer(): void {
    const unconnected = this.#book.all().filter(({ id }) => !this.#peers.isConnected(id));
    const chosen = unconnected[Math.floor(Math.random() * unconnected.length)];
    if (chosen !== undefined) this.#peers.want(chosen.id);
  }

  /** Whether others can dial this node. */
  reach(): ReachStatus {
    return this.#traversal.reach();
  }

  /** How this node is connected and what stands in its way, for diagnostics. */
  connectivity(): Connectivity {
    const connectivity = this.#traversal.connectivity();
    return this.#isSage && this.#peers.isFull
      ? { ...connectivity, trouble: troubleOfFullSage(lastingPlacesOf(this.#needs().places)) }
      : connectivity;
  }

  /** In Mbit/s. */
  get relayLimit(): number {
    return this.#traversal.relayLimit;
  }

  async limitRelaying(megabitsPerSecond: number): Promise<void> {
    await this.#traversal.limitRelaying(megabitsPerSecond);
  }

  /** From now on this node serves as a sage. */
  async serveOthers(): Promise<void> {
    this.#isSage = true;
    this.host.services.components().connectionManager.setMaxConnections(this.#needs().places);
    await this.#traversal.serveAsSage();
  }

  counters(): NetworkCounters {
    return { ...this.#counters };
  }

  async stop(): Promise<void> {
    this.#handlers = undefined;
    this.#peers.stop();
    this.#direct.stop();
    await this.#dht.stop();
    await this.host.stop();
    await this.#traversal.stop();
  }

  #onConnect(peer: PeerId): void {
    const id = nodeIdOf(peer);
    // It is entered before it says where it listens, so that it shows among the peers.
    if (id !== undefined) this.#book.remember(id, [], currentTime(), currentTime());
    if (id === undefined || !this.#peers.onConnected(id)) {
      void this.host.hangUp(peer).catch(logRoutine(NETWORK_ERRORS, "close a connection"));
      return;
    }
    this.#handlers?.onPeerConnected(id);
    this.#direct.onPathsChanged(id);
    this.#discovery.onConnected(id);
  }

  #onDisconnect(peer: PeerId): void {
    const id = nodeIdOf(peer);
    if (id === undefined || !this.#peers.isConnected(id)) return;
    this.#peers.onDisconnected(id);
    this.#gossip.onDisconnected(id);
    this.#direct.disconnected(id);
    this.#handlers?.onPeerDisconnected(id);
  }

  /** The peers to dial, because messages wait for them. */
  #wanted(): readonly NodeId[] {
    return this.#direct.wanted().filter((id) => (this.#callers.get(id) ?? 0) <= currentTime());
  }

  /** In a crowd, the peer with the smaller id dials first, so that two nodes do not dial each other at once. */
  #awaitsCall(peer: NodeId): boolean {
    if (!this.#book.isCrowd || peer > this.id) return false;
    const nowMs = currentTime();
    const callers = this.#options.role?.().callers ?? [];
    this.#callers = new Map(callers.map((id) => [id, this.#callers.get(id) ?? nowMs + CALLER_WAIT_MS]));
    return (this.#callers.get(peer) ?? 0) > nowMs;
  }

  /** How many connections this node may have, and how much it needs the one to each peer. */
  #needs(): Needs {
    // Partners are the peers that this node's role in the contest needs. The mesh is its neighbours in gossip.
    const { partners, clusters } = this.#options.role?.() ?? NO_ROLE;
    const required = new Set([...partners, ...this.#traversal.relays()]);
    const mesh = this.#gossip.mesh();
    return {
      places: this.#options.connectionsMax ?? placesOf(this.#isSage, clusters),
      isSage: this.#isSage,
      of: (id) => {
        if (required.has(id) || this.isSage(id)) return "role";
        // A peer whose only relay is this node cannot be reached without it.
        const relays = this.#traversal.relaysOf(id);
        if (relays.join() === this.id) return "dependent";
        return mesh.has(id) || relays.includes(this.id) || this.#isTransferring(id) ? "useful" : "none";
      },
    };
  }

  /** The streams of messages and gossip always stay open. Any other is a circuit, a download or a request. */
  #isTransferring(id: NodeId): boolean {
    const streams = bestConnection(this.host, id)?.streams ?? [];
    return this.#direct.isUnderWay(id) || streams.some(({ protocol }) => !isLasting(protocol));
  }

  #onTick(nowMs: number): void {
    this.#direct.expire();
    this.#discovery.onTick(nowMs);
    this.#traversal.onTick(nowMs);
    if (nowMs >= this.#nextAnnounceMs && this.#usesDht()) {
      this.#postponeAnnouncing(nowMs);
      void this.#dht.announceNext();
    }

    // Peers that have left are dropped from the book now and then.
    if (nowMs < this.#nextForgetMs) return;
    this.#nextForgetMs = nowMs + FORGET_EVERY_MS;
    const departed = this.#options.departed?.().filter((id) => !this.#peers.isConnected(id)) ?? [];
    for (const id of this.#book.forgetDeparted(departed)) this.#options.onPeerForgotten?.(id);
  }

  /** A connected peer announces its own addresses, and hearsay about it may be outdated. */
  #learnUnlessHearsay(id: NodeId, addresses: readonly string[], source: "itself" | "others"): void {
    const isFirstHand = this.#peers.isConnected(id) && this.#book.get(id)?.addresses.length !== 0;
    if (source === "itself" || !isFirstHand) this.#learn(id, addresses, false, source);
  }

  #learn(id: NodeId, addresses: readonly string[], keep: boolean, source: "itself" | "others" = "others"): void {
    if (id === this.id || addresses.length === 0) return;
    const before = this.#book.get(id)?.addresses ?? [];
    this.#peers.remember(id, addresses, keep);
    if (source === "itself") this.#book.replaceAddresses(id, addresses);
    const after = this.#book.get(id)?.addresses ?? [];
    if (after.length > 0 && after.join() !== before.join()) this.#options.onPeerLearned?.(id, after);
  }

  /** A peer has sent something malformed. If that is `fatal`, it is banned. */
  #onFault(from: NodeId, fatal: boolean): void {
    this.#counters.malformed += 1;
    if (fatal) this.#peers.ban(from);
  }

  #onDropped(count: number): void {
    this.#counters.dropped += count;
  }
}

function isLasting(protocol: string): boolean {
  return protocol === PACKET_PROTOCOL || protocol.startsWith("/meshsub/");
}

export async function createLibp2pNetwork(options: Libp2pNetworkOptions): Promise<Libp2pNetwork> {
  const privateKey = libp2pPrivateKey(options.secretKey);
  const id = parseNodeId(peerIdFromPrivateKey(privateKey).toString());
  invariant(id !== undefined, "a secp256k1 key makes a node id");
  const topic = topicOf(options.contest);
  const { sharing = sharingOf(options.contest) } = options;

  // The host and the network refer to each other.
  let network: Libp2pNetwork | undefined;
  const host = await createHost({
    privateKey,
    listen: options.listen,
    announced: () => network?.addresses() ?? [],
    isBlocked: (peer) => network?.isBlocked(peer) === true,
    topic,
    sharing,
    ...(options.connectionsMax === undefined ? {} : { connectionsMax: options.connectionsMax }),
  });
  network = new Libp2pNetwork(host, id, topic, { ...options, sharing });
  return network;
}
