/**
 * The virtual network: when a message sent now arrives, if at all. Links are streams (in order per pair while
 * connected) over a lossy, jittery, partitionable net; gossip hops are unordered.
 */
import type { RandomStream, Randomness } from "../engine/random.ts";
import { drawLatency, type LatencyModel } from "./latency.ts";
import { type Line, Lines } from "./lines.ts";
import { Streams } from "./streams.ts";

export interface NetworkOptions {
  readonly latency: LatencyModel;
  /** Share of messages that never arrive. */
  readonly loss: number;
  /** Share of messages that arrive twice. */
  readonly duplication: number;
  /** Share of gossip hops held back by up to ten latencies, so that later ones overtake them. */
  readonly reordering: number;
  /** Each node's uplink, bits per second; 0 is unbounded. */
  readonly uplinkBitsPerSecond: number;
  /** By node index. A node that has none has only the uplink above. */
  readonly lines?: readonly Line[] | undefined;
  /** The maximum time, in microseconds, until a broken or new link is noticed. The delay is drawn uniformly. */
  readonly detectionMicros: number;
}

export const CALM_NETWORK: NetworkOptions = {
  latency: { type: "log-normal", medianMicros: 500, sigma: 0.3 },
  loss: 0,
  duplication: 0,
  reordering: 0,
  uplinkBitsPerSecond: 0,
  detectionMicros: 50_000,
};

/** A partition: messages from a node on one side do not reach the other. */
export interface Cut {
  /** 1 for nodes on the near side, 0 for the others; indexed by node. */
  readonly side: Uint8Array;
  /** Only messages from the near side to the far side are lost. */
  readonly oneWay: boolean;
}

/** What a message costs on the wire besides its body: envelope, signature, stream and TCP/IP headers. */
export const OVERHEAD_BYTES = 220;
/** A first message to a peer pays for dialling: TCP, Noise, Yamux and identify take three round trips. */
const DIAL_LATENCIES = 6;
/** What TCP puts into one Ethernet frame, and the headers around it. */
const SEGMENT = { payloadBytes: 1448, headerBytes: 66 };

export class Network {
  options: NetworkOptions;
  readonly nodes: number;
  /** Loss and latency are raised by faults for a while. */
  extraLoss = 0;
  latencyFactor = 1;
  sent = 0;
  lost = 0;
  duplicated = 0;
  readonly #random: RandomStream;
  readonly #faultRandom: RandomStream;
  readonly #cuts = new Map<number, Cut>();
  #nextCut = 0;
  /** What each node has sent, headers included. */
  readonly sentBytes: Float64Array;
  /** In a world with peering, the part of that which is TCP's payload. */
  readonly payloadBytes: Float64Array;
  readonly #streams: Streams;
  /** Undefined if no node's line has a limit. */
  readonly lines: Lines | undefined;

  constructor(nodes: number, options: NetworkOptions, randomness: Randomness) {
    this.nodes = nodes;
    this.options = options;
    this.#random = randomness.stream(-1, "network/latency");
    this.#faultRandom = randomness.stream(-1, "network/faults");
    const usual = { upBitsPerSecond: options.uplinkBitsPerSecond, downBitsPerSecond: 0, delayMicros: 0 };
    if (options.lines !== undefined || options.uplinkBitsPerSecond > 0)
      this.lines = new Lines(Array.from({ length: nodes }, (_, node) => options.lines?.[node] ?? usual));
    this.sentBytes = new Float64Array(nodes);
    this.payloadBytes = new Float64Array(nodes);
    this.#streams = new Streams(nodes);
  }

  get hasLines(): boolean {
    return this.lines !== undefined;
  }

  cut(cut: Cut): number {
    const id = this.#nextCut;
    this.#nextCut += 1;
    this.#cuts.set(id, cut);
    return id;
  }

  heal(id: number): void {
    this.#cuts.delete(id);
  }

  healAll(): void {
    this.#cuts.clear();
    this.extraLoss = 0;
    this.latencyFactor = 1;
  }

  get cuts(): readonly Cut[] {
    return [...this.#cuts.values()];
  }

  get cutCount(): number {
    return this.#cuts.size;
  }

  blocked(from: number, to: number): boolean {
    if (this.#cuts.size === 0) return false;
    for (const { side, oneWay } of this.#cuts.values()) {
      if (side[from] !== side[to] && (!oneWay || side[from] === 1)) return true;
    }
    return false;
  }

  /** Whether a connection between the two can live: both directions are needed. */
  severed(a: number, b: number): boolean {
    return this.#cuts.size > 0 && (this.blocked(a, b) || this.blocked(b, a));
  }

  /** Closes the pair's streams. The next message dials again. */
  disconnect(a: number, b: number): void {
    this.#streams.close(a, b);
  }

  /** All streams of a node that crashed are gone. */
  forget(node: number): void {
    for (let peer = 0; peer < this.nodes; peer += 1) this.#streams.close(node, peer);
  }

  /** Arrival of a message on the stream from → to, or undefined when it is lost. */
  deliverDirect(from: number, to: number, bytes: number, now: number): number | undefined {
    const departure = this.#transmit(from, to, bytes, now);
    return this.#drops(from, to) ? undefined : this.#arrivalInOrder(from, to, departure);
  }

  /** As `deliverDirect`, on a reliable stream: only a partition loses it. */
  deliverPacket(from: number, to: number, bytes: number, now: number): number | undefined {
    const departure = this.#transmit(from, to, bytes, now);
    this.sent += 1;
    if (!this.blocked(from, to)) return this.#arrivalInOrder(from, to, departure);
    this.lost += 1;
    return undefined;
  }

  /** Arrival of so many writes to an open TCP connection, or undefined if a partition or a full queue drops them. */
  deliverSegments(from: number, to: number, bytes: number, writes: number, now: number): number | undefined {
    this.sent += 1;
    if (this.severed(from, to) || this.lines?.hasRoom(from, to, now) === false) {
      this.lost += 1;
      return undefined;
    }
    const segments = Math.max(writes, Math.ceil(bytes / SEGMENT.payloadBytes));
    this.payloadBytes[from] = (this.payloadBytes[from] as number) + bytes;
    // Every second segment is acknowledged, and so is the last. A lost acknowledgement is not repeated.
    if (this.lines?.hasRoom(to, from, now) !== false)
      this.#occupy(to, from, Math.ceil(segments / 2) * SEGMENT.headerBytes, now);
    return this.#arrivalInOrder(from, to, this.#occupy(from, to, bytes + segments * SEGMENT.headerBytes, now), 0);
  }

  #arrivalInOrder(from: number, to: number, departure: number, dialLatencies = DIAL_LATENCIES): number {
    const last = this.#streams.lastArrival(from, to);
    const latency = this.#drawLatency(from, to) * (last === undefined ? 1 + dialLatencies : 1);
    const arrival = Math.max(departure + latency, (last ?? 0) + 1);
    this.#streams.note(from, to, arrival);
    return arrival;
  }

  /** Arrival over one edge of the overlay, whose streams are always open; undefined when lost. */
  deliverGossip(from: number, to: number, bytes: number, now: number): number | undefined {
    const departure = this.#transmit(from, to, bytes, now);
    if (this.#drops(from, to)) return undefined;
    let latency = this.#drawLatency(from, to);
    if (this.options.reordering > 0 && this.#faultRandom.chance(this.options.reordering)) {
      latency = Math.ceil(latency * (1 + 9 * this.#faultRandom.fraction()));
    }
    return departure + latency;
  }

  /** Whether a message is lost although all its packets have arrived. */
  loses(): boolean {
    const loss = this.options.loss + this.extraLoss;
    if (loss === 0 || !this.#faultRandom.chance(loss)) return false;
    this.lost += 1;
    return true;
  }

  duplicates(): boolean {
    if (this.options.duplication === 0 || !this.#faultRandom.chance(this.options.duplication)) return false;
    this.duplicated += 1;
    return true;
  }

  #drawLatency(from: number, to: number): number {
    return Math.ceil(drawLatency(this.options.latency, from, to, this.#random) * this.latencyFactor);
  }

  #drops(from: number, to: number): boolean {
    this.sent += 1;
    const loss = this.options.loss + this.extraLoss;
    if (this.blocked(from, to) || (loss > 0 && this.#faultRandom.chance(loss))) {
      this.lost += 1;
      return true;
    }
    return false;
  }

  #transmit(from: number, to: number, bytes: number, now: number): number {
    return this.#occupy(from, to, bytes + OVERHEAD_BYTES, now);
  }

  #occupy(from: number, to: number, bytes: number, now: number): number {
    this.sentBytes[from] = (this.sentBytes[from] as number) + bytes;
    return this.lines?.carry(from, to, bytes, now) ?? now;
  }
}
