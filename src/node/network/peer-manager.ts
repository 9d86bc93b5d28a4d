/**
 * Keeps the node connected. It dials the sages, peers that a message waits for, and everybody in a small network or a
 * bounded number in a large one. It redials with a bounded back-off for as long as it takes (protocol.md §8), and keeps
 * each peer's gossip stream on the best connection (docs/internals/libp2p.md).
 */
import type { Connection } from "@libp2p/interface";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { AddressBook, KnownPeer } from "./address-book.ts";
import type { Gossip } from "./gossip.ts";
import type { Host } from "./host.ts";
import {
  CONNECTION_STAY_MS,
  CONNECTIONS_ENOUGH,
  CONNECTIONS_TAKEN_SHARE,
  CONNECTIONS_WANTED,
  DIAL_COURTESY_MS,
  DIAL_INTERVAL_MS,
  DIALS_MAX,
  FULL_MESH_PEERS_MAX,
  GOSSIP_STREAM_GRACE_MS,
  GOSSIP_STREAM_REPAIR_MS,
  PEER_BAN_MS,
  PEER_CHECK_MS,
  SAGE_REDIAL_MS,
} from "./limits.ts";
import { bestConnection, isSilent, routeOf } from "./paths.ts";
import { peerIdOf } from "./peer-ids.ts";

export interface PeerManagerView {
  readonly gossip: Pick<Gossip, "hasStreamTo" | "moveTo">;
  /** Another connection has become the one to use. */
  onBestPath(peer: NodeId): void;
  /** Peers that messages wait for. */
  wanted(): readonly NodeId[];
  /** The owner's regular housekeeping. */
  onTick(nowMs: number): void;
  /** Resolves to whether a connection was opened. */
  dial(peer: KnownPeer): Promise<boolean>;
  /** Peers that need their connection to this node for a relay, as its users or as its own relays. */
  relayed(): readonly NodeId[];
}

interface Connected {
  readonly sinceMs: number;
  best: Connection | undefined;
  gossipSeenMs: number;
  nextRepairMs: number;
}

export class PeerManager {
  readonly #host: Host;
  readonly #self: NodeId;
  readonly #book: AddressBook;
  readonly #view: PeerManagerView;
  readonly #connected = new Map<NodeId, Connected>();
  readonly #dialling = new Set<NodeId>();
  readonly #bannedUntilMs = new Map<NodeId, number>();
  #blocked: ReadonlySet<NodeId> = new Set();
  #timer: NodeJS.Timeout | undefined;
  #nextUnneededMs = 0;

  constructor(host: Host, self: NodeId, book: AddressBook, view: PeerManagerView) {
    this.#host = host;
    this.#self = self;
    this.#book = book;
    this.#view = view;
  }

  start(): void {
    this.#timer = setInterval(() => this.#tick(Date.now()), PEER_CHECK_MS);
    this.#tick(Date.now());
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  remember(id: NodeId, addresses: readonly string[], keep: boolean): void {
    const nowMs = Date.now();
    const courtesyMs = keep || this.#self < id ? 0 : DIAL_COURTESY_MS;
    const known = this.#book.remember(id, addresses, nowMs, nowMs + courtesyMs, keep);
    if (known !== undefined && courtesyMs === 0 && this.#timer !== undefined) this.#dialWhatIsDue(nowMs);
  }

  /** Dials a peer that has a message waiting, unless it is in back-off. */
  want(id: NodeId): void {
    const peer = this.#book.get(id);
    if (peer === undefined || this.#timer === undefined || this.#dialling.size >= DIALS_MAX) return;
    if (this.#isDue(peer, Date.now(), true)) void this.#dial(peer);
  }

  isConnected(id: NodeId): boolean {
    return this.#connected.has(id);
  }

  connectedPeers(): readonly NodeId[] {
    return [...this.#connected.keys()];
  }

  /** A connection to the peer has opened, closed, fallen silent or answered again. */
  onPathsChanged(id: NodeId): void {
    const [peer, known, best] = [this.#connected.get(id), this.#book.get(id), bestConnection(this.#host, id)];
    if (peer === undefined || best === undefined || best === peer.best) return;
    if (peer.best !== undefined) this.#view.gossip.moveTo(best);
    this.#view.onBestPath(id);
    peer.best = best;
    peer.gossipSeenMs = Date.now();
    peer.nextRepairMs = Date.now() + GOSSIP_STREAM_REPAIR_MS;
    const route = routeOf(best);
    if (known !== undefined) known.lastRelay = route.type === "relayed" ? route.relay : null;
  }

  /** False for a peer that is banned: the caller closes the connection. */
  onConnected(id: NodeId): boolean {
    const nowMs = Date.now();
    if ((this.#bannedUntilMs.get(id) ?? 0) > nowMs) return false;
    this.#book.connected(id, nowMs);
    this.#connected.set(id, { sinceMs: nowMs, best: undefined, gossipSeenMs: nowMs, nextRepairMs: nowMs });
    this.onPathsChanged(id);
    return true;
  }

  onDisconnected(id: NodeId): void {
    const nowMs = Date.now();
    const lastedMs = nowMs - (this.#connected.get(id)?.sinceMs ?? nowMs);
    this.#connected.delete(id);
    if (lastedMs >= CONNECTION_STAY_MS) this.#book.broke(id, nowMs, Math.random());
    else this.#book.failed(id, nowMs, Math.random());
    const peer = this.#book.get(id);
    if (peer?.keep !== true) return this.#book.forgetVisitor(id);
    this.#book.rest(id, nowMs, lastedMs, Math.random());
    // Other peers can supply the log too.
    const isLarge = this.#book.all().length > FULL_MESH_PEERS_MAX;
    if (isLarge && this.#connected.size >= CONNECTIONS_ENOUGH)
      peer.restUntilMs = nowMs + SAGE_REDIAL_MS * (0.5 + Math.random());
  }

  ban(id: NodeId): void {
    if (this.#bannedUntilMs.size >= 1_000) this.#bannedUntilMs.clear();
    this.#bannedUntilMs.set(id, Date.now() + PEER_BAN_MS);
    this.hangUp(id);
  }

  /** Replaces the blocked peers. Those that are no longer blocked are dialled at once. */
  block(ids: readonly NodeId[]): void {
    const before = this.#blocked;
    this.#blocked = new Set(ids);
    for (const connection of this.#host.getConnections())
      if (this.isBlocked(connection.remotePeer.toString())) connection.abort(new Error("the peer is blocked"));
    for (const id of before) this.want(id);
  }

  isBlocked(id: string): boolean {
    return this.#blocked.has(id as NodeId);
  }

  hangUp(id: NodeId): void {
    void this.#host.hangUp(peerIdOf(id)).catch(() => undefined);
  }

  #tick(nowMs: number): void {
    this.#dialWhatIsDue(nowMs);
    this.#watch(nowMs);
    this.#makeRoom(nowMs);
    for (const [id, untilMs] of this.#bannedUntilMs) if (untilMs <= nowMs) this.#bannedUntilMs.delete(id);
    this.#view.onTick(nowMs);
  }

  /** Closes the oldest connections, except those to sages, relayed nodes and peers with waiting messages. */
  #makeRoom(nowMs: number): void {
    const placesMax = this.#host.services.components().connectionManager.getMaxConnections();
    const tooMany = this.#host.getConnections().length - Math.max(1, Math.floor(placesMax * CONNECTIONS_TAKEN_SHARE));
    if (tooMany <= 0) return;
    const needed = new Set([...this.#view.wanted(), ...this.#view.relayed()]);
    const spare = [...this.#connected].filter(
      ([id, { sinceMs }]) =>
        nowMs - sinceMs >= CONNECTION_STAY_MS && !needed.has(id) && this.#book.get(id)?.keep !== true,
    );
    // Oldest first.
    for (const [id] of spare.slice(0, tooMany)) this.hangUp(id);
  }

  #dialWhatIsDue(nowMs: number): void {
    const wanted = new Set(this.#view.wanted());
    const known = this.#book.all();
    const smallNetwork = known.length <= FULL_MESH_PEERS_MAX;
    let room = CONNECTIONS_WANTED - this.#connected.size - this.#dialling.size;
    const due = known.filter((peer) => this.#isDue(peer, nowMs, wanted.has(peer.id)));
    // Peers with the fewest failures come first. In a large network, the random back-off acts as the sampling.
    due.sort((a, b) => Number(b.keep) - Number(a.keep) || a.failures - b.failures || a.nextDialMs - b.nextDialMs);
    for (const peer of due) {
      if (this.#dialling.size >= DIALS_MAX) return;
      if (!peer.keep && !wanted.has(peer.id) && !this.#connected.has(peer.id)) {
        if ((!smallNetwork && room <= 0) || nowMs < this.#nextUnneededMs) continue;
        this.#nextUnneededMs = nowMs + DIAL_INTERVAL_MS * (0.5 + Math.random());
        room -= 1;
      }
      void this.#dial(peer);
    }
  }

  #isDue(peer: KnownPeer, nowMs: number, isWanted: boolean): boolean {
    return (
      peer.addresses.length > 0 &&
      peer.nextDialMs <= nowMs &&
      (isWanted || peer.restUntilMs <= nowMs) &&
      !this.#answers(peer.id) &&
      !this.#dialling.has(peer.id) &&
      !this.isBlocked(peer.id) &&
      !this.#bannedUntilMs.has(peer.id)
    );
  }

  /** A peer whose connections are all silent is dialled as if it had none. */
  #answers(id: NodeId): boolean {
    const peer = this.#connected.get(id);
    return peer !== undefined && (peer.best === undefined || !isSilent(peer.best));
  }

  async #dial(peer: KnownPeer): Promise<void> {
    this.#dialling.add(peer.id);
    await this.#view.dial(peer).catch(() => false);
    this.#dialling.delete(peer.id);
    if (!this.#answers(peer.id)) this.#book.failed(peer.id, Date.now(), Math.random());
  }

  /** Without a gossip stream a peer is mute. The stream is opened again, and if that fails, the whole connection. */
  #watch(nowMs: number): void {
    for (const [id, peer] of this.#connected) {
      if (this.#view.gossip.hasStreamTo(id)) {
        peer.gossipSeenMs = nowMs;
      } else if (nowMs - peer.gossipSeenMs > GOSSIP_STREAM_GRACE_MS) {
        peer.gossipSeenMs = nowMs;
        this.hangUp(id);
      } else if (nowMs >= peer.nextRepairMs && peer.best !== undefined) {
        peer.nextRepairMs = nowMs + GOSSIP_STREAM_REPAIR_MS;
        this.#view.gossip.moveTo(peer.best);
      }
    }
  }
}
