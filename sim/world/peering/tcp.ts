/**
 * Carries bytes from one node to another, in order. A full queue or a partition drops a segment, and everything behind
 * it waits for the retransmission. There is no congestion window.
 */
import type { UplinkWorld } from "../uplinks.ts";
import type { Peer } from "./peer.ts";

/** Linux's shortest timeout, which doubles with every loss. */
const RETRANSMIT_MICROS = { first: 200_000, max: 6_400_000 };

export interface Load {
  readonly bytes: number;
  /** How many separate writes make up these bytes. */
  readonly writes: number;
}

interface Segment {
  readonly load: Load;
  readonly arrive: () => void;
}

export class Tcp {
  readonly #world: UplinkWorld;
  /** By pair, what waits for a retransmission. */
  readonly #held = new Map<number, Segment[]>();

  constructor(world: UplinkWorld) {
    this.#world = world;
  }

  send(from: Peer, to: Peer, load: Load, arrive: () => void): void {
    const pair = from.index * this.#world.hosts.length + to.index;
    const segment = {
      load,
      arrive() {
        if (to.isAlive) to.host.whenRunning(arrive);
      },
    };
    const held = this.#held.get(pair);
    if (held !== undefined) return void held.push(segment);
    if (this.#transmit(from, to, segment)) return;
    const waiting = [segment];
    this.#held.set(pair, waiting);
    const retransmitAfter = (micros: number): void =>
      this.#world.after(micros, () => {
        const sent = waiting.findIndex((each) => !this.#transmit(from, to, each));
        if (sent < 0) return void this.#held.delete(pair);
        waiting.splice(0, sent);
        retransmitAfter(sent > 0 ? RETRANSMIT_MICROS.first : Math.min(RETRANSMIT_MICROS.max, 2 * micros));
      });
    retransmitAfter(RETRANSMIT_MICROS.first);
  }

  #transmit(from: Peer, to: Peer, { load, arrive }: Segment): boolean {
    const { network, now } = this.#world;
    const arrival = network.deliverSegments(from.index, to.index, load.bytes, load.writes, now);
    if (arrival !== undefined) this.#world.after(arrival - now, arrive);
    return arrival !== undefined;
  }
}
