/**
 * Drives the product's own uplink (`sessions/sending/`) for each host, in worlds whose lines have a limited rate. A
 * connection loses nothing until it breaks. Nothing is compressed, because simulated sources are mostly padding.
 */
import type { NodeId, SignedMessage } from "../../protocol/model/index.ts";
import { bytesOfFrame, type Frame, PACKET_OVERHEAD_BYTES, Uplink, type Via } from "../../sessions/sending/index.ts";
import type { Host } from "./host.ts";
import { type Network, OVERHEAD_BYTES } from "./network.ts";

export interface UplinkWorld {
  readonly now: number;
  readonly hosts: readonly Host[];
  readonly network: Network;
  after(micros: number, run: () => void): void;
}

const REDIAL_MICROS = 250_000;

interface Driven {
  readonly uplink: Uplink;
  /** A token for each open connection. Packets of an earlier one go nowhere. */
  readonly open: Map<number, object>;
  readonly dialling: Set<number>;
  flushMicros: number;
}

/** Twins share an id, so uplinks know their peers by index. */
const peerAt = (node: number): NodeId => String(node) as NodeId;

export class Uplinks {
  readonly #world: UplinkWorld;
  readonly #deliver: (to: number, from: number, message: SignedMessage, via: Via) => void;
  readonly #driven = new Map<number, Driven>();

  constructor(world: UplinkWorld, deliver: (to: number, from: number, message: SignedMessage, via: Via) => void) {
    this.#world = world;
    this.#deliver = deliver;
  }

  send(from: number, to: number, message: SignedMessage): void {
    this.#use(from).uplink.send(peerAt(to), message, "direct", this.#nowMs);
  }

  publish(from: number, to: number, message: SignedMessage): void {
    this.#use(from).uplink.publish(peerAt(to), message, this.#nowMs);
  }

  offer(from: number, to: number, message: SignedMessage): void {
    this.#use(from).uplink.offer(peerAt(to), message, this.#nowMs);
  }

  crashed(node: number): void {
    this.#driven.delete(node);
    for (const [peer, { uplink }] of this.#driven) {
      uplink.forgetReceived(peerAt(node));
      this.#close(peer, node);
    }
  }

  get #nowMs(): number {
    return this.#world.now / 1000;
  }

  #host(node: number): Host {
    return this.#world.hosts[node] as Host;
  }

  #use(node: number): Driven {
    const driven = this.#driven.get(node) ?? this.#create(node);
    this.#flushAt(node, driven, this.#world.now);
    return driven;
  }

  #create(node: number): Driven {
    const host = this.#host(node);
    const idOf = (peer: NodeId): NodeId => this.#host(Number(peer)).id;
    const uplink = new Uplink({
      connect: (peer) => this.#dial(node, driven, Number(peer)),
      write: (peer, packet) => this.#write(node, driven, Number(peer), packet),
      deliver: (peer, message, via) => this.#deliver(node, Number(peer), message, via),
      report: (report) => {
        const delivered = report.delivered.map(({ peer, submission }) => ({ peer: idOf(peer), submission }));
        const line = { ...report, arriving: report.arriving.map(idOf), delivered };
        host.handle(() => ({ type: "line-measured", at: host.clock.read(this.#world.now), line }));
      },
    });
    const driven: Driven = { uplink, open: new Map(), dialling: new Set(), flushMicros: Number.POSITIVE_INFINITY };
    this.#driven.set(node, driven);
    return driven;
  }

  /** Runs when the node's process does, unless it has crashed by then. */
  #later(node: number, micros: number, run: () => void): void {
    const host = this.#host(node);
    const { incarnation } = host;
    this.#world.after(micros, () => {
      if (host.incarnation === incarnation) host.whenRunning(run);
    });
  }

  #flushAt(node: number, driven: Driven, micros: number): void {
    if (micros >= driven.flushMicros) return;
    driven.flushMicros = micros;
    this.#later(node, micros - this.#world.now, () => {
      if (driven.flushMicros !== micros) return;
      driven.flushMicros = Number.POSITIVE_INFINITY;
      const nextMs = driven.uplink.flush(this.#nowMs);
      this.#flushAt(node, driven, Math.max(this.#world.now + 1, Math.ceil(1000 * nextMs)));
    });
  }

  /** The network adds the time of the handshake to the first packet. */
  #dial(from: number, { uplink, open, dialling }: Driven, to: number): void {
    if (dialling.has(to)) return;
    if (this.#host(to).status !== "down" && !this.#world.network.blocked(from, to)) {
      open.set(to, {});
      this.#use(from);
      return uplink.open(peerAt(to), { isLocal: false });
    }
    dialling.add(to);
    this.#later(from, REDIAL_MICROS, () => {
      dialling.delete(to);
      this.#use(from).uplink.reconnect(peerAt(to));
    });
  }

  #write(from: number, driven: Driven, to: number, packet: readonly Frame[]): void {
    const { network, now } = this.#world;
    const token = driven.open.get(to);
    const bytes = packet.reduce((sum, frame) => sum + bytesOfFrame(frame), PACKET_OVERHEAD_BYTES);
    // The network adds the overhead of a whole message.
    const arrival = network.deliverPacket(from, to, bytes - OVERHEAD_BYTES, now);
    this.#later(to, (arrival ?? now) - now, () => {
      if (driven.open.get(to) !== token) return;
      if (arrival === undefined || network.blocked(from, to)) this.#close(from, to);
      else this.#use(to).uplink.receive(peerAt(from), packet, this.#nowMs);
    });
  }

  #close(from: number, to: number): void {
    if (this.#driven.get(from)?.open.delete(to) === true) this.#use(from).uplink.close(peerAt(to));
  }
}
