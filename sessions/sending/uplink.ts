/**
 * Everything that a node sends passes through here (docs/internals/sending.md). The driver calls `flush` after any
 * other call, and again at the time that `flush` returns. Times are milliseconds on a clock that never goes back.
 */
import { type NodeId, type SignedMessage, unreachable } from "../../protocol/model/index.ts";
import type { PeerTiming } from "../../protocol/model/machine.ts";
import { BLOCK_COPIES_MAX, CONNECTION_IDLE_MS, SAGE_CONNECTIONS_MAX } from "../peering/limits.ts";
import { Budget, type Sender, type Traffic } from "./budget.ts";
import { isLarge, LARGE_BYTES, type Place } from "./classifying.ts";
import { type Frame, type FrameOf, type Name, nameOfPrefix, PIECE_BYTES_MAX } from "./frames.ts";
import { Lanes } from "./lanes.ts";
import { type Item, type Line, Link, WAITING_BYTES_MAX } from "./link.ts";
import { Offers } from "./offers.ts";
import { PartCache, REMEMBERED_MS } from "./part-cache.ts";
import { split } from "./parts.ts";
import { Receiver } from "./receiving.ts";
import { Recent } from "./recent.ts";
import { medianOf, Reporter } from "./reporting.ts";
import type { Passage, Path, Via, Wire } from "./wire.ts";

/** A sage may also have messages for nodes that are not connected. */
const LINKS_MAX = 3 * SAGE_CONNECTIONS_MAX;
const EXPIRE_EVERY_MS = 1000;
/** How many other peers are probed when one is late, and how often. */
const EXTRA_PROBES = 2;
const EXTRA_PROBES_EVERY_MS = 100;
/** A queue that this node has caused can outlast its own backlog by this long. */
const BUSY_MS = 250;
/** A peer counts as behind the same router if its round trip is this short, and most are that many times longer. */
const NEIGHBOUR = { roundTripMs: 8, factor: 3 };
const COSTLY_COPIES = 2;
/** A shorter block holds a few submissions, for which the detour would cost more time than it saves bytes. */
const RUSH_BLOCK_BYTES = 4096;
/** A shorter message costs little more than its offer. */
const CHEAP_BYTES = 256;

export class Uplink {
  readonly budget: Budget;
  readonly #sender: Sender = { waiting: () => this.#waiting(), roundTripMs: () => this.#usualRoundTripMs };
  readonly #line: Line;
  readonly #links = new Map<NodeId, Link>();
  readonly #receivers = new Map<NodeId, Receiver>();
  /** The receivers of peers that disconnected in the middle of a part. Together they hold as much as one peer may. */
  readonly #interrupted = new Recent<NodeId, Receiver>(WAITING_BYTES_MAX, REMEMBERED_MS);
  /** The links that may have something to write. */
  readonly #touched = new Set<Link>();
  readonly #reporter = new Reporter();
  readonly #offers = new Offers({
    want: (peer, name) => this.#linkTo(peer)?.signal({ type: "want", name }),
    roundTripMs: (peer) => this.#links.get(peer)?.connection?.window.roundTripMs ?? 0,
    arrivingMs: (peer) => this.#receivers.get(peer)?.arrivingMs ?? 0,
  });
  /** When something last had to wait just after a turn. */
  #busyMs = Number.NEGATIVE_INFINITY;
  #usualRoundTripMs = 0;
  #extraProbesMs = Number.NEGATIVE_INFINITY;
  #expiredMs = Number.NEGATIVE_INFINITY;

  constructor(wire: Wire, budget = new Budget()) {
    const cache = new PartCache(wire.compression);
    this.#line = { wire, cache, pacer: budget.pacer, paced: new Lanes(), local: new Lanes(), serial: 0 };
    this.budget = budget;
    budget.join(this.#sender);
  }

  /** Call this after the last `flush`, or the machine's other senders would wait for this one's turn. */
  stop(): void {
    this.budget.leave(this.#sender);
  }

  send(to: NodeId, message: SignedMessage, via: Via, nowMs: number): void {
    const link = this.#linkTo(to);
    if (link === undefined) return this.#line.wire.onDropped?.();
    if (via === "gossip") this.#offers.note(message, nowMs);
    link.send(message, via, nowMs);
    // While nothing has to wait, messages therefore leave in the order in which they were sent.
    this.#takeTurns(nowMs);
  }

  /** Sends this node's own gossip. If it is large or the line is full, a few peers get a copy and pass it on. */
  publish(to: NodeId, message: SignedMessage, nowMs: number): void {
    const { holders } = this.#offers.note(message, nowMs);
    const isBlock = message.kind === "committed";
    const isWithCouncil = isBlock && this.#sendToCouncil(message, holders, nowMs);
    if (isWithCouncil || (isBlock && holders.size >= BLOCK_COPIES_MAX)) return this.offer(to, message, nowMs, true);
    // Verdicts wait for blocks, so those are rationed further only on a saturated uplink.
    const isBulky = isLarge(message) && !isBlock;
    const isCostly = isBulky || (this.#line.pacer.isSaturated(nowMs) && message.body.length >= CHEAP_BYTES);
    const isBehind = this.#links.get(to)?.hasRoom === false || this.#reporter.isSlow(to);
    if (isCostly && (holders.size >= COSTLY_COPIES || isBehind)) return this.offer(to, message, nowMs, true);
    holders.add(to);
    this.send(to, message, "gossip", nowMs);
  }

  /**
   * The peers that this node has just sent a rush's blocks to, which are the council, need only the outline of their
   * commit. Returns true if enough of them have it to pass it on, so that the leader need not upload the blocks again.
   */
  #sendToCouncil(message: SignedMessage, holders: Set<NodeId>, nowMs: number): boolean {
    const blocks = split(message)?.parts.filter(({ bytes }) => bytes.length >= RUSH_BLOCK_BYTES) ?? [];
    if (blocks.length === 0) return false;
    const council = [...this.#links.values()].filter(({ connection }) =>
      blocks.every(({ name }) => connection?.known.get(name) !== undefined),
    );
    for (const { peer } of council) {
      if (holders.has(peer)) continue;
      holders.add(peer);
      this.send(peer, message, "gossip", nowMs);
    }
    return council.length >= COSTLY_COPIES;
  }

  /** Passes gossip on to a peer that may have it already. A last resort is asked only if no one else offers it. */
  offer(to: NodeId, message: SignedMessage, nowMs: number, isLastResort = false): void {
    const connection = this.#linkTo(to)?.connection;
    if (connection === undefined) return this.send(to, message, "gossip", nowMs);
    const name = connection.window.hasUrgentRoom ? this.#offers.offer(to, message, nowMs) : undefined;
    const busy = isLastResort || this.#line.pacer.isSaturated(nowMs);
    if (name !== undefined) connection.count(connection.write({ type: "offer", name, busy }), true);
  }

  pass(to: NodeId, passage: Passage, place: Place, nowMs: number): void {
    const link = this.#linkTo(to);
    if (link === undefined) passage.end(false);
    else link.pass(passage, place, nowMs);
  }

  open(peer: NodeId, path: Path): void {
    this.#linkTo(peer)?.open(path);
  }

  /** What was written to the peer may not have arrived. */
  close(peer: NodeId): void {
    const link = this.#links.get(peer);
    if (link === undefined) return;
    const confirmation = link.connection && this.#receivers.get(peer)?.confirmation;
    link.close();
    // The peer's window would stay full without it.
    if (confirmation !== undefined) link.signal(confirmation);
    this.#touched.add(link);
  }

  /** The peer may be reachable now, so the driver is asked again if anything waits for it. */
  reconnect(peer: NodeId): void {
    if (this.#links.has(peer)) this.#linkTo(peer);
  }

  /** The last connection from the peer has closed. Only unfinished parts are kept, so that it can resume them. */
  forgetReceived(peer: NodeId): void {
    const receiver = this.#receivers.get(peer);
    this.#receivers.delete(peer);
    if (receiver === undefined || receiver.heldBytes === 0) return;
    receiver.confirmation = undefined;
    this.#interrupted.set(peer, receiver, receiver.heardMs, receiver.heldBytes);
  }

  /** The peers that have no connection, and something waiting. */
  wanted(): readonly NodeId[] {
    const closed = [...this.#links.values()].filter(({ connection }) => connection === undefined);
    return closed.filter(({ waiting }) => waiting.size > 0).map(({ peer }) => peer);
  }

  /** Whether a long message may still be travelling to or from the peer. */
  isUnderWay(peer: NodeId, nowMs: number): boolean {
    const arrivingMs = this.#receivers.get(peer)?.arrivingMs ?? Number.NEGATIVE_INFINITY;
    return (this.#links.get(peer)?.waiting.size ?? 0) > 0 || nowMs - arrivingMs < CONNECTION_IDLE_MS;
  }

  timingOf(peer: NodeId, nowMs: number): PeerTiming | undefined {
    return this.#links.get(peer)?.timing(nowMs);
  }

  receive(from: NodeId, packet: readonly Frame[], nowMs: number): void {
    const receiver =
      this.#receivers.get(from) ??
      this.#interrupted.get(from) ??
      new Receiver(this.#line.cache, this.#line.wire.compression);
    this.#interrupted.delete(from);
    this.#receivers.set(from, receiver);
    receiver.heardMs = nowMs;
    this.#links.get(from)?.arrivals.note(packet, nowMs);
    for (const frame of packet) this.#onFrame(from, receiver, frame, nowMs);
  }

  #onFrame(from: NodeId, receiver: Receiver, frame: Frame, nowMs: number): void {
    switch (frame.type) {
      case "direct":
      case "gossip":
        return this.#deliver(from, frame.message, frame.type, nowMs);
      case "piece":
        return this.#onPiece(from, receiver, frame, nowMs);
      case "outline":
        return this.#onOutline(from, receiver, frame, nowMs);
      case "lack":
        return this.#links.get(from)?.onLack(frame);
      case "have":
        this.#links.get(from)?.connection?.resumeAfter(frame.name);
        return this.#noteKnown(from, frame.name, nowMs);
      case "offer":
        return this.#offers.onOffer(from, frame, nowMs);
      case "want": {
        const message = this.#offers.onWant(from, frame.name);
        return message && this.send(from, message, "gossip", nowMs);
      }
      case "probe":
        receiver.confirmation = {
          type: "confirm",
          serial: frame.serial,
          at: Math.round(nowMs),
          rate: this.#line.pacer.capacityBytesPerSecond(nowMs),
        };
        return this.#linkTo(from)?.signal(receiver.confirmation);
      case "confirm":
        return this.#onConfirm(from, frame, nowMs);
      default:
        return unreachable(frame);
    }
  }

  #deliver(from: NodeId, message: SignedMessage, via: Via, nowMs: number): void {
    if (via === "gossip") this.#offers.note(message, nowMs).receivedMs = nowMs;
    this.#line.wire.deliver(from, message, via);
  }

  #noteKnown(peer: NodeId, name: Name, nowMs: number): void {
    this.#links.get(peer)?.connection?.known.set(name, this.#line.serial, nowMs);
  }

  #onPiece(from: NodeId, receiver: Receiver, piece: FrameOf<"piece">, nowMs: number): void {
    const { name, at, of } = piece;
    if (this.#line.cache.get(name) !== undefined) {
      // Another peer was faster.
      const isNews = receiver.abandon(name) || at === 0;
      if (isNews && of >= LARGE_BYTES) this.#linkTo(from)?.signal({ type: "have", name });
      return;
    }
    const heldBytes = at === 0 ? receiver.prefixBytesOf(piece) : 0;
    if (heldBytes >= LARGE_BYTES) this.#linkTo(from)?.signal({ type: "have", name: nameOfPrefix(name, of, heldBytes) });
    const outcome = receiver.addPiece(piece, nowMs);
    if (outcome === "invalid") return this.#line.wire.onFault?.(from);
    if (outcome === "complete") this.#noteKnown(from, name, nowMs);
    this.#reporter.noteArriving(from);
  }

  #onOutline(from: NodeId, receiver: Receiver, { serial, gossip, outline }: FrameOf<"outline">, nowMs: number): void {
    const result = receiver.assemble(outline, nowMs);
    if (result.type === "complete") this.#deliver(from, result.message, gossip ? "gossip" : "direct", nowMs);
    else if (result.type === "lacking") this.#linkTo(from)?.signal({ type: "lack", serial, names: result.names });
    else if (result.type === "invalid") this.#line.wire.onFault?.(from);
    else this.#line.wire.onDropped?.();
  }

  #onConfirm(from: NodeId, { serial, at }: FrameOf<"confirm">, nowMs: number): void {
    const link = this.#linkTo(from);
    this.#line.pacer.capacity.confirm(from, serial, at);
    const sample = link?.connection?.window.confirm(serial, at, this.#line.pacer.burstMs, nowMs);
    if (link === undefined || sample === undefined) return;
    if (link.connection?.path.isLocal === false) {
      const { pacer } = this.#line;
      if (!this.#isNeighbour(link, nowMs)) pacer.measure(from, sample, sample.sentMs - this.#busyMs < BUSY_MS, nowMs);
      if (pacer.needsSecondSample) this.#probeOtherPeers(link, nowMs);
      this.#reporter.noteMeasurement();
    }
    for (const message of link.confirm(serial)) this.#reporter.noteDelivered(from, message);
  }

  /** A teammate in the same home is never late, and would hide the queue on the way to everyone else. */
  #isNeighbour({ connection }: Link, nowMs: number): boolean {
    const fastestMs = connection?.window.fastestMs ?? Number.POSITIVE_INFINITY;
    const { roundTripMs, factor } = NEIGHBOUR;
    if (fastestMs >= roundTripMs) return false;
    const usualMs = Math.max(this.#usualRoundTripMs, this.budget.roundTripMs(nowMs));
    return usualMs > Math.max(roundTripMs, factor * fastestMs);
  }

  #probeOtherPeers(late: Link, nowMs: number): void {
    if (nowMs - this.#extraProbesMs < EXTRA_PROBES_EVERY_MS) return;
    this.#extraProbesMs = nowMs;
    let asked = 0;
    for (const link of this.#links.values()) {
      const { connection } = link;
      if (link === late || connection?.path.isLocal !== false || connection.window.isProbing) continue;
      if (this.#isNeighbour(link, nowMs)) continue;
      connection.wantsProbe = true;
      this.#touched.add(link);
      if (++asked === EXTRA_PROBES) return;
    }
  }

  #linkTo(peer: NodeId): Link | undefined {
    let link = this.#links.get(peer);
    if (link === undefined && this.#links.size < LINKS_MAX) this.#links.set(peer, (link = new Link(peer, this.#line)));
    if (link !== undefined) this.#touched.add(link);
    return link;
  }

  #takeTurns(nowMs: number): void {
    const { local, paced, pacer } = this.#line;
    while (this.#writePiece(local, PIECE_BYTES_MAX, nowMs) !== undefined);
    pacer.refill(nowMs);
    const bytesBefore = pacer.lineBytes;
    while (this.budget.takeTurn(this.#sender, nowMs, () => this.#writePiece(paced, pacer.pieceBytes, nowMs) ?? 0));
    if (pacer.lineBytes > bytesBefore && (paced.size > 0 || !pacer.hasTokens)) this.#busyMs = nowMs;
  }

  #waiting(): Traffic | undefined {
    const { paced } = this.#line;
    if (paced.has("normal") || paced.has("sources")) return "messages";
    return paced.has("bulk") ? "downloads" : undefined;
  }

  /** Returns its bytes, or undefined if nothing can be written. */
  #writePiece(lanes: Lanes<Item>, pieceBytes: number, nowMs: number): number | undefined {
    const item = lanes.size === 0 ? undefined : lanes.next();
    if (item === undefined) return undefined;
    const bytes = item.link.advance(item, pieceBytes, nowMs);
    lanes.charge(item, bytes);
    this.#touched.add(item.link);
    return bytes;
  }

  /** Writes what may be sent now. Returns when there may be more to do, or infinity. */
  flush(nowMs: number): number {
    const { wire, pacer, paced } = this.#line;
    if (nowMs - this.#expiredMs >= EXPIRE_EVERY_MS) this.#expire(nowMs);
    const retryMs = this.#offers.retry(nowMs);
    this.#takeTurns(nowMs);
    for (const link of this.#touched) {
      this.#touched.delete(link);
      const { connection } = link;
      if (!this.#isNeighbour(link, nowMs)) connection?.timeBurst(this.#line, nowMs);
      if (connection?.isProbeDue(nowMs, nowMs - this.#busyMs < pacer.pieceBytes / pacer.bytesPerMs) === true)
        connection.probe(++this.#line.serial, nowMs);
      connection?.flush();
      if (link.needsConnection) wire.connect(link.peer, link.waiting.size > 0);
    }
    if (this.#reporter.dueMs <= nowMs) wire.report(this.#reporter.take(this.#links.values(), pacer, nowMs));
    const isHeldBack = pacer.hasTokens ? this.#waiting() !== undefined : paced.size > 0;
    const turnMs = isHeldBack ? nowMs + Math.max(1, pacer.waitMs) : Number.POSITIVE_INFINITY;
    return Math.min(retryMs, turnMs, this.#reporter.dueMs);
  }

  #expire(nowMs: number): void {
    this.#expiredMs = nowMs;
    this.#usualRoundTripMs = medianOf(
      [...this.#links.values()].flatMap(({ connection }) => connection?.window.fastestMs ?? []),
    );
    this.#line.cache.expire(nowMs);
    this.#offers.expire(nowMs);
    this.#interrupted.expire(nowMs);
    for (const [peer, receiver] of this.#receivers) {
      receiver.expire(nowMs);
      if (nowMs - receiver.heardMs >= REMEMBERED_MS) this.#receivers.delete(peer);
    }
    for (const [peer, link] of this.#links) {
      link.expire(nowMs);
      if (link.connection?.wantsProbe === true) this.#touched.add(link);
      const isUnused = link.connection === undefined && link.waiting.size === 0;
      if (isUnused && !this.#receivers.has(peer)) this.#links.delete(peer);
    }
  }
}
