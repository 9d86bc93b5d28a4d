/**
 * The distributed hash table (Kademlia): finds peers of a large contest that no neighbour knows, and who has a bundle.
 * Started a while after the node, because the first seconds belong to the sages and the cluster, and loading it costs
 * as much as a connection; and only where it is needed, because keeping it takes a third of an idle node's processor
 * time.
 */
import { KEEP_ALIVE, type PeerId, type PeerUpdate } from "@libp2p/interface";
import type { KadDHT } from "@libp2p/kad-dht";
import { CID } from "multiformats/cid";
import { create as digestOf } from "multiformats/hashes/digest";
import { fromHex, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import type { Host, HostComponents } from "./host.ts";
import { nodeIdOf, peerIdOf } from "./peer-ids.ts";

const START_AFTER_MS = 15_000;
const FIND_TIMEOUT_MS = 10_000;
const ANNOUNCE_TIMEOUT_MS = 20_000;
/** The maximum number of bundles that wait for the DHT to start or are announced repeatedly. */
const ANNOUNCED_MAX = 256;
/** Records expire after a day (libp2p Kademlia specification, "Content provider advertisement"). */
const ANNOUNCE_AGAIN_MS = 8 * 3_600_000;
/** The pause between announcements, each of which contacts up to twenty peers. */
const ANNOUNCE_PAUSE_MS = 1_000;
const PROVIDERS_MAX = 16;
const PROTOCOL = "/dikast/kad/1.0.0";
/** A sage has thousands of connections, so it greets only a few and lets the others greet it. */
const GREETED_MAX = 32;
/** multicodec `raw` and `sha2-256`. */
const RAW = 0x55;
const SHA2_256 = 0x12;

export interface Provider {
  readonly id: NodeId;
  readonly addresses: readonly string[];
}

/** Parts that kad-dht's types leave out; `test/src/node/network/table.long.test.ts` fails if they change. */
interface Table extends KadDHT {
  readonly routingTable: { readonly size: number; readonly add: (peer: PeerId) => Promise<void> };
}

export class Dht {
  readonly #host: Host;
  readonly #isNeeded: () => boolean;
  readonly #afterMs: number;
  #timer: NodeJS.Timeout | undefined;
  #dht: Table | undefined;
  #stopped = false;
  /** The bundles that this node has, and when each is announced next. */
  readonly #held = new Map<Hash, number>();
  #announcing: NodeJS.Timeout | undefined;

  constructor(host: Host, isNeeded: () => boolean, afterMs = START_AFTER_MS) {
    this.#host = host;
    this.#isNeeded = isNeeded;
    this.#afterMs = afterMs;
  }

  start(): void {
    const open = (): void => {
      if (this.#isNeeded()) void this.#open().catch(() => undefined);
      else this.start();
    };
    this.#timer = setTimeout(open, this.#afterMs);
    this.#timer.unref();
  }

  get isRunning(): boolean {
    return this.#dht !== undefined;
  }

  /** Lets others find this node when they search for the bundle. */
  announce(bundle: Hash): void {
    if (this.#held.size < ANNOUNCED_MAX && !this.#held.has(bundle)) this.#held.set(bundle, 0);
  }

  /** The peers that announced a bundle; empty if the DHT is not running yet. */
  async providersOf(bundle: Hash): Promise<readonly Provider[]> {
    if (this.#dht === undefined) return [];
    const found = new Map<NodeId, Provider>();
    try {
      for await (const event of this.#dht.findProviders(cidOf(bundle), {
        signal: AbortSignal.timeout(FIND_TIMEOUT_MS),
      })) {
        if (event.name !== "PROVIDER" && event.name !== "PEER_RESPONSE") continue;
        for (const { id, multiaddrs } of event.providers) {
          const node = nodeIdOf(id);
          if (node !== undefined) found.set(node, { id: node, addresses: multiaddrs.map(String) });
        }
        if (found.size >= PROVIDERS_MAX) break;
      }
    } catch {
      // Returns the peers that were found in time.
    }
    return [...found.values()];
  }

  #announceNext(): void {
    const nowMs = Date.now();
    const due = [...this.#held].find(([, atMs]) => atMs <= nowMs)?.[0];
    // With an empty routing table, the announcement would succeed without reaching anyone.
    if (due !== undefined && this.#dht !== undefined && this.#dht.routingTable.size > 0) {
      this.#held.set(due, nowMs + ANNOUNCE_AGAIN_MS);
      void provide(this.#dht, due).catch(() => this.#held.set(due, nowMs + ANNOUNCE_TIMEOUT_MS));
    }
    // Adds jitter, because everyone in a lecture hall starts at once.
    this.#announcing = setTimeout(() => this.#announceNext(), ANNOUNCE_PAUSE_MS * (1 + Math.random()));
    this.#announcing.unref();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    clearTimeout(this.#timer);
    clearTimeout(this.#announcing);
    this.#host.removeEventListener("peer:update", this.#onPeerUpdate);
    await stopService(this.#dht);
  }

  /** A peer's multiaddrs. Empty if the DHT does not know it or is not running yet. */
  async addressesOf(peer: NodeId): Promise<readonly string[]> {
    if (this.#dht === undefined) return [];
    const signal = AbortSignal.timeout(FIND_TIMEOUT_MS);
    try {
      for await (const event of this.#dht.findPeer(peerIdOf(peer), { signal })) {
        if (event.name === "FINAL_PEER") return event.peer.multiaddrs.map(String);
      }
    } catch {
      // Not found in time.
    }
    return [];
  }

  async #open(): Promise<void> {
    const { kadDHT, passthroughMapper } = await import("@libp2p/kad-dht");
    if (this.#stopped) return;
    const dht = kadDHT({
      protocol: PROTOCOL,
      clientMode: false,
      // Contests run in local networks too.
      peerInfoMapper: passthroughMapper,
      allowQueryWithZeroPeers: true,
      initialQuerySelfInterval: 10_000,
    })(withoutRedialling(this.#host.services.components())) as Table;
    this.#dht = dht;
    await startService(dht);
    if (this.#stopped) return await stopService(dht);
    this.#announceNext();
    this.#host.addEventListener("peer:update", this.#onPeerUpdate);
    await this.#greet();
  }

  /** kad-dht only considers the protocols that peers announce when they connect. */
  readonly #onPeerUpdate = ({ detail: { peer, previous } }: CustomEvent<PeerUpdate>): void => {
    if (!peer.protocols.includes(PROTOCOL) || previous?.protocols.includes(PROTOCOL) === true) return;
    // It may be gone already.
    void this.#dht?.routingTable.add(peer.id).catch(() => undefined);
  };

  /**
   * Peers exchanged their protocols when they connected, before the DHT started. Opening a stream updates both sides.
   */
  async #greet(): Promise<void> {
    const signal = AbortSignal.timeout(FIND_TIMEOUT_MS);
    for (const connection of this.#host.getConnections().slice(0, GREETED_MAX)) {
      try {
        const stream = await connection.newStream(PROTOCOL, { signal });
        await stream.close({ signal });
      } catch {
        // The peer has no DHT yet, and greets this node once it has.
      }
    }
  }
}

/**
 * The DHT tags its closest peers, and libp2p then redials them as soon as they hang up, even a sage that is making
 * room. Only the peer manager should decide whom to dial.
 */
function withoutRedialling(components: HostComponents): HostComponents {
  const { peerStore } = components;
  const merge: typeof peerStore.merge = async (id, { tags = {}, ...data }, options) => {
    const kept = [...(tags instanceof Map ? tags : Object.entries(tags))].filter(
      ([name]) => !name.startsWith(KEEP_ALIVE),
    );
    return await peerStore.merge(id, { ...data, tags: Object.fromEntries(kept) }, options);
  };
  const quiet = new Proxy(peerStore, {
    get(store, property) {
      if (property === "merge") return merge;
      const value: unknown = Reflect.get(store, property);
      return typeof value === "function" ? value.bind(store) : value;
    },
  });
  return Object.create(components, { peerStore: { value: quiet } }) as HostComponents;
}

async function provide(dht: KadDHT, bundle: Hash): Promise<void> {
  const signal = AbortSignal.timeout(ANNOUNCE_TIMEOUT_MS);
  for await (const _event of dht.provide(cidOf(bundle), { signal })) signal.throwIfAborted();
}

/** A bundle's name is the SHA-256 of its index. */
function cidOf(bundle: Hash): CID {
  return CID.createV1(RAW, digestOf(SHA2_256, fromHex(bundle)));
}

interface Startable {
  start?: () => void | Promise<void>;
  stop?: () => void | Promise<void>;
}

async function startService(service: unknown): Promise<void> {
  await (service as Startable).start?.();
}

async function stopService(service: unknown): Promise<void> {
  await (service as Startable | undefined)?.stop?.();
}
