/**
 * Drives the product's own uplink (`sessions/sending/`) for each host, in worlds whose lines have a limited rate. A
 * connection loses nothing until it breaks. Nothing is compressed, because simulated sources are mostly padding.
 */
import type { NodeId, SignedMessage } from "../../protocol/model/index.ts";
import { type Frame, Uplink, type Via } from "../../sessions/sending/index.ts";
import type { Host } from "./host.ts";
import type { Network } from "./network.ts";

export interface UplinkWorld {
  readonly now: number;
  readonly hosts: readonly Host[];
  readonly network: Network;
  after(micros: number, run: () => void): void;
}

export type Deliver = (to: number, from: number, message: SignedMessage, via: Via) => void;

/** The connections under the uplinks. It calls their `open`, `close` and `receive`. */
export interface Carrier {
  connect(from: number, to: number, isWorthDialling: boolean): void;
  write(from: number, to: number, packet: readonly Frame[]): void;
  crashed(node: number): void;
}

interface Driven {
  readonly uplink: Uplink;
  flushMicros: number;
}

/** Twins share an id, so uplinks know their peers by index. */
export const peerAt = (node: number): NodeId => String(node) as NodeId;

export class Uplinks {
  readonly #world: UplinkWorld;
  readonly #deliver: Deliver;
  readonly #carrier: Carrier;
  readonly #driven = new Map<number, Driven>();

  constructor(world: UplinkWorld, deliver: Deliver, carrier: Carrier) {
    this.#world = world;
    this.#deliver = deliver;
    this.#carrier = carrier;
  }

  get running(): ReadonlyMap<number, { readonly uplink: Uplink }> {
    return this.#driven;
  }

  send(from: number, to: number, message: SignedMessage, via: Via = "direct"): void {
    this.of(from).send(peerAt(to), message, via, this.#nowMs);
  }

  publish(from: number, to: number, message: SignedMessage): void {
    this.of(from).publish(peerAt(to), message, this.#nowMs);
  }

  offer(from: number, to: number, message: SignedMessage, isLastResort = false): void {
    this.of(from).offer(peerAt(to), message, this.#nowMs, isLastResort);
  }

  crashed(node: number): void {
    this.#driven.delete(node);
    this.#carrier.crashed(node);
  }

  get #nowMs(): number {
    return this.#world.now / 1000;
  }

  #host(node: number): Host {
    return this.#world.hosts[node] as Host;
  }

  /** The node's uplink, which is flushed after this use. */
  of(node: number): Uplink {
    const driven = this.#driven.get(node) ?? this.#create(node);
    this.#flushAt(node, driven, this.#world.now);
    return driven.uplink;
  }

  #create(node: number): Driven {
    const host = this.#host(node);
    const idOf = (peer: NodeId): NodeId => this.#host(Number(peer)).id;
    const uplink = new Uplink({
      connect: (peer, isWorthDialling) => this.#carrier.connect(node, Number(peer), isWorthDialling),
      write: (peer, packet) => this.#carrier.write(node, Number(peer), packet),
      deliver: (peer, message, via) => this.#deliver(node, Number(peer), message, via),
      report: (report) => {
        const delivered = report.delivered.map(({ peer, submission }) => ({ peer: idOf(peer), submission }));
        const line = {
          ...report,
          arriving: report.arriving.map(idOf),
          peers: new Map([...report.peers].map(([peer, timing]) => [idOf(peer), timing])),
          delivered,
        };
        host.handle(() => ({ type: "line-measured", at: host.clock.read(this.#world.now), line }));
      },
    });
    const driven: Driven = { uplink, flushMicros: Number.POSITIVE_INFINITY };
    this.#driven.set(node, driven);
    return driven;
  }

  /** Runs when the node's process does, unless it has crashed by then. */
  later(node: number, micros: number, run: () => void): void {
    const host = this.#host(node);
    const { incarnation } = host;
    this.#world.after(micros, () => {
      if (host.incarnation === incarnation) host.whenRunning(run);
    });
  }

  #flushAt(node: number, driven: Driven, micros: number): void {
    if (micros >= driven.flushMicros) return;
    driven.flushMicros = micros;
    this.later(node, micros - this.#world.now, () => {
      if (driven.flushMicros !== micros) return;
      driven.flushMicros = Number.POSITIVE_INFINITY;
      const nextMs = driven.uplink.flush(this.#nowMs);
      this.#flushAt(node, driven, Math.max(this.#world.now + 1, Math.ceil(1000 * nextMs)));
    });
  }
}
