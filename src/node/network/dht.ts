/**
 * The distributed hash table (Kademlia) finds peers that no connected peer knows, and who has a bundle. The address
 * book serves as its routing table, so it costs nothing until someone searches (docs/internals/crowds.md).
 */
import { type Connection, NotFoundError, type PeerId, type PeerInfo, type Stream } from "@libp2p/interface";
import type { KadDHT } from "@libp2p/kad-dht";
import { type Multiaddr, multiaddr } from "@multiformats/multiaddr";
import { CID } from "multiformats/cid";
import { create as digestOf } from "multiformats/hashes/digest";
import { currentTime, timeoutSignal } from "../../../system/clock/index.ts";
import { handledElsewhere, logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import { fromHex, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import { type AddressBook, positionOfKey } from "./address-book.ts";
import { bounded, type DhtRequest, RequestFilter } from "./dht-bounds.ts";
import type { Libp2pHost, HostComponents } from "./host.ts";
import { nodeIdOf, peerIdOf } from "./peer-ids.ts";
import { unlessMalformed } from "../../../protocol/model/decoding.ts";

const PROTOCOL = "/dikast/kad/1.0.0";
const QUERY_TIMEOUT_MS = 15_000;
/** Each step of a query may cost a handshake, so it is much narrower than in IPFS. */
const QUERY = { kBucketSize: 6, alpha: 2, disjointPaths: 1 };
const HELD_MAX = 256;
/** Records expire after a day (libp2p Kademlia specification, "Content provider advertisement"). */
const ANNOUNCE_AGAIN_MS = 8 * 3_600_000;
/** multicodec `raw` and `sha2-256`. */
const RAW = 0x55;
const SHA2_256 = 0x12;

export interface DhtView {
  learn(peer: NodeId, addresses: readonly string[]): void;
  /** @throws if the peer cannot be reached. */
  connect(peer: NodeId): Promise<Connection>;
}

interface Part {
  start(): Promise<void>;
  stop(): Promise<void>;
}

/** Parts that kad-dht's types leave out; `test/src/node/network/table.test.ts` fails if they change. */
interface Table extends KadDHT {
  readonly routingTable: {
    closestPeers(key: Uint8Array, options?: { readonly exclude?: readonly PeerId[] }): PeerId[];
    queueRoutingTableUpdate(): void;
  };
  readonly network: Part & EventTarget;
  readonly queryManager: Part;
  readonly reprovider: Part;
  readonly rpc: {
    onIncomingStream(stream: Stream, connection: Connection): Promise<void>;
    handleMessage(peer: PeerId, request: DhtRequest): Promise<unknown>;
  };
  readonly providers: { addProvider(cid: CID, peer: PeerId): Promise<void> };
}

interface Held {
  announceMs: number;
  isRecorded: boolean;
  readonly isCommon: () => Promise<boolean>;
}

export class Dht {
  readonly #host: Libp2pHost;
  readonly #book: AddressBook;
  readonly #view: DhtView;
  readonly #held = new Map<Hash, Held>();
  #table: Promise<Table> | undefined;
  #isStopped = false;

  constructor(host: Libp2pHost, book: AddressBook, view: DhtView) {
    this.#host = host;
    this.#book = book;
    this.#view = view;
  }

  async serve(): Promise<void> {
    await this.#host.handle(
      PROTOCOL,
      async (stream, connection) => await (await this.#open()).rpc.onIncomingStream(bounded(stream), connection),
      { runOnLimitedConnection: true },
    );
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    const table = await this.#table?.catch(handledElsewhere);
    for (const part of table === undefined ? [] : runningPartsOf(table)) await part.stop();
  }

  /** A search that passes this node finds the bundle from now on. */
  hold(bundle: Hash, isCommon: Held["isCommon"]): void {
    if (this.#held.size < HELD_MAX && !this.#held.has(bundle))
      this.#held.set(bundle, { announceMs: 0, isRecorded: false, isCommon });
  }

  /** Any search passes a holder of a common bundle. Only a rare one needs a record at the nodes closest to its name. */
  async announceNext(): Promise<void> {
    const [bundle, held] = [...this.#held].find(([, { announceMs }]) => announceMs <= currentTime()) ?? [];
    if (bundle === undefined || held === undefined) return;
    held.announceMs = currentTime() + ANNOUNCE_AGAIN_MS;
    let isFindable = await held.isCommon();
    if (isFindable) return;
    for await (const event of this.#query((table, signal) => table.provide(cidOf(bundle), { signal })))
      isFindable ||= event.name === "PEER_RESPONSE" && event.messageName === "ADD_PROVIDER";
    if (!isFindable) held.announceMs = 0;
  }

  /** Yields the nodes that have the bundle. Their addresses are then in the book. */
  async *providersOf(bundle: Hash): AsyncGenerator<NodeId> {
    for await (const event of this.#query((table, signal) => table.findProviders(cidOf(bundle), { signal })))
      if (event.name === "PROVIDER") yield* event.providers.flatMap(({ id }) => nodeIdOf(id) ?? []);
  }

  /** Enters what it hears into the book. The first answer may be outdated, so the caller says when to stop. */
  async search(peer: NodeId, isFound: () => boolean): Promise<void> {
    const events = this.#query((table, signal) => table.findPeer(peerIdOf(peer), { signal, useCache: false }));
    for await (const _event of events) if (isFound()) return;
  }

  async *#query<Event>(run: (table: Table, signal: AbortSignal) => AsyncIterable<Event>): AsyncGenerator<Event> {
    try {
      yield* run(await this.#open(), timeoutSignal(QUERY_TIMEOUT_MS));
    } catch (error) {
      // Nothing more was found in time.
      logRoutine(NETWORK_ERRORS, "finish a DHT query")(error);
    }
  }

  async #open(): Promise<Table> {
    if (this.#isStopped) throw new PeerError("the node has stopped");
    const table = await (this.#table ??= this.#load());
    for (const [bundle, held] of this.#held) {
      if (!held.isRecorded) await table.providers.addProvider(cidOf(bundle), this.#host.peerId);
      held.isRecorded = true;
    }
    return table;
  }

  async #load(): Promise<Table> {
    const { kadDHT, passthroughMapper } = await import("@libp2p/kad-dht");
    const table = kadDHT({
      ...QUERY,
      protocol: PROTOCOL,
      clientMode: false,
      // Contests run in local networks too.
      peerInfoMapper: passthroughMapper,
      allowQueryWithZeroPeers: true,
    })(this.#components()) as Table;
    table.routingTable.queueRoutingTableUpdate = () => undefined;
    table.routingTable.closestPeers = (key, { exclude = [] } = {}) =>
      this.#book
        .closestTo(positionOfKey(key), QUERY.kBucketSize)
        .map(({ id }) => peerIdOf(id))
        .filter((peer) => !exclude.some((each) => each.equals(peer)));
    const filter = new RequestFilter();
    const handle = table.rpc.handleMessage.bind(table.rpc);
    table.rpc.handleMessage = async (peer, request) => {
      if (!filter.tryAdmit(request, currentTime())) throw new PeerError("the request is refused");
      return await handle(peer, request);
    };
    table.network.addEventListener("peer", (event) => this.#learn((event as CustomEvent<PeerInfo>).detail));
    for (const part of runningPartsOf(table)) await part.start();
    return table;
  }

  /** libp2p's own store knows only peers that were connected, and its dialler knows no relays. */
  #components(): HostComponents {
    const peerStore = {
      getInfo: (id: PeerId) => ({ id, multiaddrs: this.#addressesOf(id) }),
      get: (id: PeerId) => ({ id, addresses: this.#addressesOf(id).map((each) => ({ multiaddr: each })) }),
      merge: (id: PeerId, { multiaddrs }: PeerInfo) => this.#learn({ id, multiaddrs }),
    };
    const connectionManager = {
      isDialable: () => true,
      openStream: async (peer: PeerId, protocol: string, { signal }: { readonly signal: AbortSignal }) => {
        const id = nodeIdOf(peer);
        if (id === undefined) throw new NotFoundError("not a node of this protocol");
        const connection = await this.#view.connect(id);
        return bounded(await connection.newStream(protocol, { signal, runOnLimitedConnection: true }));
      },
    };
    return Object.create(this.#host.services.components(), {
      peerStore: { value: peerStore },
      connectionManager: { value: connectionManager },
    }) as HostComponents;
  }

  #addressesOf(peer: PeerId): readonly Multiaddr[] {
    if (peer.equals(this.#host.peerId)) return this.#host.getMultiaddrs();
    return (this.#book.get(peer.toString() as NodeId)?.addresses ?? []).flatMap((address) => {
      return unlessMalformed(() => [multiaddr(address)]) ?? [];
    });
  }

  #learn({ id, multiaddrs }: PeerInfo): void {
    const node = nodeIdOf(id);
    if (node !== undefined) this.#view.learn(node, multiaddrs.map(String));
  }
}

/** The other parts only maintain kad-dht's own routing table. The reprovider removes expired records. */
function runningPartsOf({ network, queryManager, reprovider }: Table): readonly Part[] {
  return [network, queryManager, reprovider];
}

/** A bundle's name is the SHA-256 of its index. */
function cidOf(bundle: Hash): CID {
  return CID.createV1(RAW, digestOf(SHA2_256, fromHex(bundle)));
}
