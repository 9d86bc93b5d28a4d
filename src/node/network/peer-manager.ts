/**
 * Keeps the node connected. It dials the sages, peers that a message waits for, and everybody in a small network or a
 * few neighbours in a crowd, where it also closes what is no longer needed (docs/internals/crowds.md). It redials with
 * a bounded back-off for as long as it takes, and keeps each peer's gossip stream on the best connection.
 */
import type { Connection } from "@libp2p/interface";
import { currentTime, setInterval } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import {
  CONNECTION_REVIEW_MS,
  CONNECTION_STAY_MS,
  CONNECTIONS_ENOUGH,
  CONNECTIONS_WANTED,
  DIAL_INTERVAL_MS,
  DIALS_MAX,
  type HeldConnection,
  idleAmong,
  isFull,
  lastingPlacesOf,
  MESH,
  NEIGHBOURS_DIALLED,
  PEER_CHECK_MS,
  SAGE_REDIAL_MS,
  surplusAmong,
} from "../../../sessions/peering/index.ts";
import { type AddressBook, type KnownPeer, positionOf } from "./address-book.ts";
import type { Gossip } from "./gossip.ts";
import type { Libp2pHost } from "./host.ts";
import { DIAL_COURTESY_MS, GOSSIP_STREAM_GRACE_MS, GOSSIP_STREAM_REPAIR_MS, PEER_BAN_MS } from "./limits.ts";
import { bestConnection, isSilent, routeOf } from "./paths.ts";
import { peerIdOf } from "./peer-ids.ts";
import { shuffled } from "./shuffled.ts";

export interface PeerManagerView {
  readonly gossip: Pick<Gossip, "hasStreamTo" | "moveTo" | "mesh">;
  /** Another connection has become the one to use. */
  onBestPath(peer: NodeId): void;
  /** Peers that messages wait for. */
  wanted(): readonly NodeId[];
  /** The owner's regular housekeeping. */
  onTick(nowMs: number): void;
  /** Resolves to whether a connection was opened. */
  dial(peer: KnownPeer): Promise<boolean>;
  needs(): Needs;
}

export interface Needs {
  readonly places: number;
  /** Everyone stays connected to a sage, so it closes connections only to make room. */
  readonly isSage: boolean;
  of(peer: NodeId): HeldConnection["need"];
}

interface Connected {
  readonly sinceMs: number;
  /** This node has opened the first connection. A later one only changes the path. */
  readonly wasDialled: boolean;
  usedMs: number;
  best: Connection | undefined;
  gossipSeenMs: number;
  nextRepairMs: number;
}

export class PeerManager {
  readonly #host: Libp2pHost;
  readonly #self: NodeId;
  readonly #book: AddressBook;
  readonly #view: PeerManagerView;
  readonly #connected = new Map<NodeId, Connected>();
  readonly #dialling = new Map<NodeId, Promise<void>>();
  readonly #bannedUntilMs = new Map<NodeId, number>();
  #blocked: ReadonlySet<NodeId> = new Set();
  #timer: NodeJS.Timeout | undefined;
  #nextUnneededMs = 0;
  #reviewedMs = 0;
  #isDialDue = false;
  #isFull = false;
  #hasMetClosest = false;

  constructor(host: Libp2pHost, self: NodeId, book: AddressBook, view: PeerManagerView) {
    this.#host = host;
    this.#self = self;
    this.#book = book;
    this.#view = view;
  }

  start(): void {
    this.#timer = setInterval(() => this.#tick(currentTime()), PEER_CHECK_MS);
    this.#tick(currentTime());
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  remember(id: NodeId, addresses: readonly string[], keep: boolean): void {
    const nowMs = currentTime();
    const courtesyMs = keep || this.#self < id ? 0 : DIAL_COURTESY_MS;
    const known = this.#book.remember(id, addresses, nowMs, nowMs + courtesyMs, keep);
    if (known !== undefined) this.#dialSoon();
  }

  /** A list brings many peers at once, and they are considered together. */
  #dialSoon(): void {
    if (this.#isDialDue) return;
    this.#isDialDue = true;
    queueMicrotask(() => {
      this.#isDialDue = false;
      if (this.#timer !== undefined) this.#dialWhatIsDue(currentTime());
    });
  }

  /** @throws if the peer cannot be reached now. */
  async connect(id: NodeId): Promise<Connection> {
    this.want(id);
    if (!this.#answers(id)) await this.#dialling.get(id);
    const connection = bestConnection(this.#host, id);
    if (connection === undefined) throw new PeerError("the peer cannot be reached");
    return connection;
  }

  /** A direct message has passed, in either direction. */
  noteUse(id: NodeId): void {
    const peer = this.#connected.get(id);
    if (peer !== undefined) peer.usedMs = currentTime();
  }

  /** Whether a further node that depends on this one would be turned away. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** The most recently used come first. */
  answeringPeers(): readonly NodeId[] {
    const byUse = [...this.#connected].sort(([, a], [, b]) => b.usedMs - a.usedMs);
    return byUse.map(([id]) => id).filter((id) => this.#answers(id));
  }

  /** Dials a peer that has a message waiting, unless it is in back-off. */
  want(id: NodeId): void {
    const peer = this.#book.get(id);
    if (peer === undefined || this.#timer === undefined || this.#dialling.size >= DIALS_MAX) return;
    if (this.#isDue(peer, currentTime(), true)) this.#dial(peer);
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
    peer.gossipSeenMs = currentTime();
    peer.nextRepairMs = currentTime() + GOSSIP_STREAM_REPAIR_MS;
    const route = routeOf(best);
    if (known !== undefined) known.lastRelay = route.type === "relayed" ? route.relay : null;
  }

  /** False for a peer that is banned: the caller closes the connection. */
  onConnected(id: NodeId): boolean {
    const nowMs = currentTime();
    if ((this.#bannedUntilMs.get(id) ?? 0) > nowMs) return false;
    this.#book.connected(id, nowMs);
    const wasDialled = bestConnection(this.#host, id)?.direction === "outbound";
    this.#connected.set(id, {
      sinceMs: nowMs,
      wasDialled,
      usedMs: nowMs,
      best: undefined,
      gossipSeenMs: nowMs,
      nextRepairMs: nowMs,
    });
    this.onPathsChanged(id);
    return true;
  }

  onDisconnected(id: NodeId): void {
    const nowMs = currentTime();
    const lastedMs = nowMs - (this.#connected.get(id)?.sinceMs ?? nowMs);
    this.#connected.delete(id);
    if (lastedMs >= CONNECTION_STAY_MS) this.#book.broke(id, nowMs, Math.random());
    else this.#book.failed(id, nowMs, Math.random());
    const peer = this.#book.get(id);
    if (peer?.keep !== true) return this.#book.forgetVisitor(id);
    this.#book.rest(id, nowMs, lastedMs, Math.random());
    // Other peers can supply the log too.
    if (this.#book.isCrowd && this.#connected.size >= CONNECTIONS_ENOUGH)
      peer.restUntilMs = nowMs + SAGE_REDIAL_MS * (0.5 + Math.random());
  }

  ban(id: NodeId): void {
    if (this.#bannedUntilMs.size >= 1_000) this.#bannedUntilMs.clear();
    this.#bannedUntilMs.set(id, currentTime() + PEER_BAN_MS);
    this.hangUp(id);
  }

  /** Replaces the blocked peers. Those that are no longer blocked are dialled at once. */
  block(ids: readonly NodeId[]): void {
    const before = this.#blocked;
    this.#blocked = new Set(ids);
    for (const connection of this.#host.getConnections())
      if (this.isBlocked(connection.remotePeer.toString())) connection.abort(new PeerError("the peer is blocked"));
    for (const id of before) this.want(id);
  }

  isBlocked(id: string): boolean {
    return this.#blocked.has(id as NodeId);
  }

  hangUp(id: NodeId): void {
    void this.#host.hangUp(peerIdOf(id)).catch(logRoutine(NETWORK_ERRORS, "close a connection"));
  }

  #tick(nowMs: number): void {
    this.#dialWhatIsDue(nowMs);
    this.#watch(nowMs);
    this.#review(nowMs);
    for (const [id, untilMs] of this.#bannedUntilMs) if (untilMs <= nowMs) this.#bannedUntilMs.delete(id);
    this.#view.onTick(nowMs);
  }

  #review(nowMs: number): void {
    const { connectionManager } = this.#host.services.components();
    // A peer has two connections while its path changes, or if both have dialled.
    const doubled = Math.max(0, this.#host.getConnections().length - this.#connected.size);
    const isShort = this.#connected.size >= lastingPlacesOf(connectionManager.getMaxConnections() - doubled);
    if (nowMs - this.#reviewedMs < CONNECTION_REVIEW_MS[isShort ? "shortOfRoom" : "usual"]) return;
    this.#reviewedMs = nowMs;
    this.#isFull = false;
    if (!isShort && !this.#book.isCrowd) return;
    const needs = this.#view.needs();
    connectionManager.setMaxConnections(needs.places);
    const held = [...this.#connected].map(([id, { sinceMs, usedMs }]) => ({
      id,
      sinceMs,
      usedMs,
      isOwn: this.#isOwn(id),
      need: needs.of(id),
    }));
    this.#isFull = isFull(held, needs.places - doubled);
    const idle = this.#book.isCrowd && !needs.isSage ? idleAmong(held, nowMs) : [];
    for (const { id } of new Set([...idle, ...surplusAmong(held, needs.places - doubled, nowMs)])) this.hangUp(id);
  }

  #isOwn(id: NodeId): boolean {
    return this.#connected.get(id)?.wasDialled === true && this.#book.get(id)?.keep !== true;
  }

  #dialWhatIsDue(nowMs: number): void {
    const wanted = new Set(this.#view.wanted());
    const silent = this.connectedPeers().filter((id) => !this.#answers(id));
    const others = [...wanted, ...silent].flatMap((id) => this.#book.get(id) ?? []);
    for (const peer of [...this.#book.sages(), ...others.sort(byFailures)])
      if (this.#dialling.size < DIALS_MAX && this.#isDue(peer, nowMs, wanted.has(peer.id))) this.#dial(peer);
    if (nowMs < this.#nextUnneededMs || this.#dialling.size >= DIALS_MAX) return;
    const neighbour = this.#nextNeighbour(nowMs);
    if (neighbour === undefined) return;
    this.#nextUnneededMs = nowMs + DIAL_INTERVAL_MS * (0.5 + Math.random());
    this.#dial(neighbour);
  }

  #nextNeighbour(nowMs: number): KnownPeer | undefined {
    if (this.#connected.size >= this.#book.size) return undefined;
    if (this.#book.isCrowd) {
      // A search in the DHT ends at the closest peer, which must therefore know this node.
      const [closest] = this.#hasMetClosest ? [] : this.#book.closestTo(positionOf(this.#self), 1);
      this.#hasMetClosest ||= closest !== undefined && this.isConnected(closest.id);
      if (closest !== undefined && this.#isDue(closest, nowMs, true)) return closest;
      if (this.#connected.size >= CONNECTIONS_WANTED) return undefined;
      const dialled = this.connectedPeers().filter((id) => this.#isOwn(id)).length;
      // The newest neighbour may not have joined the mesh yet.
      if (dialled >= NEIGHBOURS_DIALLED && this.#view.gossip.mesh().size >= MESH.low - 1) return undefined;
    }
    return shuffled(this.#book.all().filter((peer) => this.#isDue(peer, nowMs, false))).sort(byFailures)[0];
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

  #dial(peer: KnownPeer): void {
    const finish = (): void => {
      this.#dialling.delete(peer.id);
      if (!this.#answers(peer.id)) this.#book.failed(peer.id, currentTime(), Math.random());
      this.#dialSoon();
    };
    // The dial begins after it is entered, because it may dial a relay that names this peer in turn.
    const dialled = Promise.resolve().then(async () => await this.#view.dial(peer));
    this.#dialling.set(peer.id, dialled.then(finish, finish));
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

function byFailures(a: KnownPeer, b: KnownPeer): number {
  return a.failures - b.failures;
}
