/** Fills the address book: from short peer lists, and by looking up the peers that messages wait for. */
import { currentTime, delay } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { FULL_MESH_PEERS_MAX, PEER_LIST, PEER_LIST_EVERY_MS, REDIAL_MAX_MS } from "../../../sessions/peering/index.ts";
import { type AddressBook, positionOf } from "./address-book.ts";
import { withoutPeer } from "./addresses.ts";
import { backoffMs } from "./backoff.ts";
import type { Libp2pHost } from "./host.ts";
import { PEERS_SOUGHT_MAX, SEARCHES_MAX } from "./limits.ts";
import { bestConnection } from "./paths.ts";
import { answerPeerRequests, askForPeers, type PeerAnswer, type PeerQuestion } from "./peer-exchange.ts";
import type { PeerManager } from "./peer-manager.ts";
import { shuffled } from "./shuffled.ts";

/** The next source is asked if one takes longer. */
const ANSWER_MS = 1_000;
const NEIGHBOURS_ASKED = 3;
/** A peer accepts four exchanges at a time. */
const BATCHES_MAX = 2;
/** After this many failed dials the peer may have moved. Most have just left, so the costly DHT comes later. */
const MOVED_AFTER = { asking: 2, searching: 6 };
/** This part of a list names the peers closest to the client, which is what the DHT needs it to know. */
const CLOSEST_SHARE = 1 / 4;

export interface DiscoveryView {
  addresses(): readonly string[];
  learn(peer: NodeId, addresses: readonly string[], source: "itself" | "others"): void;
  /** The peers that have no connection, and something waiting. */
  wanted(): readonly NodeId[];
  search(peer: NodeId, isFound: () => boolean): Promise<void>;
}

export class Discovery {
  readonly #host: Libp2pHost;
  readonly #book: AddressBook;
  readonly #peers: PeerManager;
  readonly #view: DiscoveryView;
  readonly #sought = new Map<NodeId, { readonly attempts: number; readonly nextMs: number }>();
  readonly #searching = new Set<NodeId>();
  #batches = 0;
  #isSeekDue = false;
  #hasList = false;
  #nextListMs = currentTime() + PEER_LIST_EVERY_MS.small;

  constructor(host: Libp2pHost, book: AddressBook, peers: PeerManager, view: DiscoveryView) {
    this.#host = host;
    this.#book = book;
    this.#peers = peers;
    this.#view = view;
  }

  async serve(): Promise<void> {
    await answerPeerRequests(this.#host, (client, asked) => this.#answer(client, asked));
  }

  onConnected(id: NodeId): void {
    this.#sought.delete(id);
    if (!this.#book.isCrowd || !this.#hasList) void this.#ask(id, PEER_LIST.first);
    else if (bestConnection(this.#host, id)?.direction === "outbound") void this.#ask(id, 0);
  }

  /** Tells connected peers this node's new addresses. The sages hear them first, because everybody asks a sage. */
  announce(): void {
    const peers = this.#peers.connectedPeers().toSorted((a, b) => Number(this.#isSage(b)) - Number(this.#isSage(a)));
    for (const id of peers.slice(0, FULL_MESH_PEERS_MAX)) void this.#ask(id, this.#book.isCrowd ? 0 : PEER_LIST.first);
  }

  onTick(nowMs: number): void {
    this.#seek(nowMs);
    if (nowMs < this.#nextListMs) return;
    const { isCrowd } = this.#book;
    this.#nextListMs = nowMs + (isCrowd ? PEER_LIST_EVERY_MS.crowd * (0.5 + Math.random()) : PEER_LIST_EVERY_MS.small);
    for (const [id, { nextMs }] of this.#sought) if (nextMs + REDIAL_MAX_MS < nowMs) this.#sought.delete(id);
    const [chosen] = shuffled(this.#peers.connectedPeers());
    if (chosen !== undefined) void this.#ask(chosen, isCrowd ? PEER_LIST.later : PEER_LIST.first);
  }

  /** The peers that are wanted in one turn of the event loop share a request. */
  want(id: NodeId): void {
    if (this.#isSeekDue || !this.#isDue(id, currentTime())) return;
    this.#isSeekDue = true;
    setImmediate(() => this.#seek(currentTime()));
  }

  #isDue(id: NodeId, nowMs: number): boolean {
    return this.#isLost(id, MOVED_AFTER.asking) && (this.#sought.get(id)?.nextMs ?? 0) <= nowMs;
  }

  /** Every list names the sages, and in a small network everyone, so their moves need no look-up. */
  #isLost(id: NodeId, failuresMin: number): boolean {
    if (this.#peers.isConnected(id)) return false;
    const { addresses = [], failures = 0, keep = false } = this.#book.get(id) ?? {};
    return addresses.length === 0 || (this.#book.isCrowd && !keep && failures >= failuresMin);
  }

  #seek(nowMs: number): void {
    this.#isSeekDue = false;
    if (this.#batches >= BATCHES_MAX) return;
    const due = this.#view.wanted().filter((id) => this.#isDue(id, nowMs));
    const batch = shuffled(due).slice(0, PEERS_SOUGHT_MAX);
    const answering = batch.length === 0 ? [] : this.#peers.answeringPeers();
    if (answering.length === 0) return;
    for (const id of batch) {
      const { attempts = 0 } = this.#sought.get(id) ?? {};
      const nextMs = nowMs + backoffMs(attempts, 2 * ANSWER_MS, REDIAL_MAX_MS, Math.random());
      this.#sought.set(id, { attempts: attempts + 1, nextMs });
    }
    this.#batches += 1;
    void this.#lookUp(batch, answering).then(() => {
      this.#batches -= 1;
      this.#seek(currentTime());
    });
  }

  /** A sage knows everyone, and open connections cost no handshake. The DHT finds the rest. */
  async #lookUp(batch: readonly NodeId[], answering: readonly NodeId[]): Promise<void> {
    const before = new Map(batch.map((id) => [id, this.#book.get(id)?.addresses ?? []]));
    const settled = new Set<NodeId>();
    const isFound = (id: NodeId): boolean =>
      settled.has(id) ||
      this.#peers.isConnected(id) ||
      (this.#book.get(id)?.addresses ?? []).some((address) => before.get(id)?.includes(address) === false);
    const missing = (): readonly NodeId[] => batch.filter((id) => !isFound(id));
    const ask = async (peer: NodeId): Promise<PeerAnswer | undefined> =>
      await Promise.race([this.#ask(peer, 0, missing()), delay(ANSWER_MS, undefined, { ref: false })]);
    const [sage] = shuffled(answering.filter((id) => this.#isSage(id)));
    if (sage !== undefined) for (const { id } of (await ask(sage))?.peers ?? []) settled.add(id);
    if (missing().length === 0) return;
    const neighbours = answering.filter((id) => id !== sage).slice(0, NEIGHBOURS_ASKED);
    await Promise.all(neighbours.map(ask));
    for (const id of missing()) {
      if (this.#searching.size >= SEARCHES_MAX) return;
      if (this.#searching.has(id) || !this.#isLost(id, MOVED_AFTER.searching)) continue;
      this.#searching.add(id);
      void this.#view.search(id, () => isFound(id)).then(() => this.#searching.delete(id));
    }
  }

  async #ask(id: NodeId, others: number, sought: readonly NodeId[] = []): Promise<PeerAnswer | undefined> {
    const answer = await askForPeers(this.#host, id, { own: this.#view.addresses().map(withoutPeer), sought, others });
    if (answer === undefined) return undefined;
    this.#hasList ||= others > 0;
    const known = this.#book.get(id);
    if (known !== undefined) known.isFull = answer.full;
    this.#view.learn(id, answer.own, "itself");
    for (const peer of answer.peers) this.#view.learn(peer.id, peer.addresses, "others");
    return answer;
  }

  #answer(client: NodeId, { own, sought, others }: PeerQuestion): PeerAnswer {
    this.#view.learn(client, own, "itself");
    const named = sought.flatMap((id) => this.#book.get(id) ?? []).filter(({ addresses }) => addresses.length > 0);
    return {
      own: this.#view.addresses().map(withoutPeer),
      peers: [...named, ...(others === 0 ? [] : this.#listFor(client, others))],
      full: this.#peers.isFull,
    };
  }

  #listFor(client: NodeId, length: number): PeerAnswer["peers"] {
    const alive = this.#book.alive();
    const closest = this.#book.closestTo(positionOf(client), 1 + length * CLOSEST_SHARE);
    const listed = new Set([...alive.filter(({ keep }) => keep), ...closest, ...shuffled(alive).slice(0, length + 1)]);
    return [...listed].filter(({ id }) => id !== client).slice(0, length);
  }

  #isSage(id: NodeId): boolean {
    return this.#book.get(id)?.keep === true;
  }
}
