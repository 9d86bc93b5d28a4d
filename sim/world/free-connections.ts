/** Carries packets in worlds without a model of peering, where any two nodes can connect at no cost. */
import { bytesOfFrame, type Frame, PACKET_OVERHEAD_BYTES } from "../../sessions/sending/index.ts";
import { OVERHEAD_BYTES } from "./network.ts";
import { type Carrier, type Deliver, peerAt, Uplinks, type UplinkWorld } from "./uplinks.ts";

const REDIAL_MICROS = 250_000;

interface Outgoing {
  /** A token for each open connection. Packets of an earlier one go nowhere. */
  readonly open: Map<number, object>;
  readonly dialling: Set<number>;
}

export class FreeConnections implements Carrier {
  readonly uplinks: Uplinks;
  readonly #world: UplinkWorld;
  readonly #outgoing = new Map<number, Outgoing>();

  constructor(world: UplinkWorld, deliver: Deliver) {
    this.uplinks = new Uplinks(world, deliver, this);
    this.#world = world;
  }

  crashed(node: number): void {
    this.#outgoing.delete(node);
    for (const [peer, { uplink }] of this.uplinks.running) {
      uplink.forgetReceived(peerAt(node));
      this.#close(peer, node);
    }
  }

  /** The network adds the time of the handshake to the first packet. */
  connect(from: number, to: number): void {
    const { open, dialling } = this.#outgoingOf(from);
    if (dialling.has(to)) return;
    if (this.#world.hosts[to]?.status !== "down" && !this.#world.network.blocked(from, to)) {
      open.set(to, {});
      return this.uplinks.of(from).open(peerAt(to), { isLocal: false });
    }
    dialling.add(to);
    this.uplinks.later(from, REDIAL_MICROS, () => {
      dialling.delete(to);
      this.uplinks.of(from).reconnect(peerAt(to));
    });
  }

  write(from: number, to: number, packet: readonly Frame[]): void {
    const { network, now } = this.#world;
    const { open } = this.#outgoingOf(from);
    const token = open.get(to);
    const bytes = packet.reduce((sum, frame) => sum + bytesOfFrame(frame), PACKET_OVERHEAD_BYTES);
    // The network adds the overhead of a whole message.
    const arrival = network.deliverPacket(from, to, bytes - OVERHEAD_BYTES, now);
    this.uplinks.later(to, (arrival ?? now) - now, () => {
      if (open.get(to) !== token) return;
      if (arrival === undefined || network.blocked(from, to)) this.#close(from, to);
      else this.uplinks.of(to).receive(peerAt(from), packet, this.#world.now / 1000);
    });
  }

  #outgoingOf(node: number): Outgoing {
    if (!this.#outgoing.has(node)) this.#outgoing.set(node, { open: new Map(), dialling: new Set() });
    return this.#outgoing.get(node) as Outgoing;
  }

  #close(from: number, to: number): void {
    if (this.#outgoing.get(from)?.open.delete(to) === true) this.uplinks.of(from).close(peerAt(to));
  }
}
