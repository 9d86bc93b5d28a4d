/**
 * Tracks which neighbours believe that they are connected. They notice starts, crashes and partitions after a delay.
 */
import type { RandomStream } from "../engine/random.ts";
import type { Host } from "./host.ts";
import type { Network } from "./network.ts";

/** What connections need of the world. */
export interface ConnectedWorld {
  readonly now: number;
  readonly hosts: readonly Host[];
  readonly network: Network;
  after(micros: number, run: () => void): void;
}

/** The time until peers notice that a process has died. */
const RESET_MICROS = 1_000;
/** A started node has dialled its neighbours within this time. */
const RECONNECT_MICROS = 20_000;

export class Connections {
  readonly #world: ConnectedWorld;
  readonly #overlay: readonly Int32Array[];
  readonly #random: RandomStream;
  /** Pairs a < b that are connected, as a · nodes + b. */
  readonly #connected = new Set<number>();

  constructor(world: ConnectedWorld, overlay: readonly Int32Array[], random: RandomStream) {
    this.#world = world;
    this.#overlay = overlay;
    this.#random = random;
  }

  started(node: number): void {
    for (const peer of this.#overlay[node] as Int32Array) this.#checkWithin(RECONNECT_MICROS, node, peer);
  }

  /** The kernel resets the connections of a dead process at once; a fast restart connects only afterwards. */
  crashed(node: number): void {
    for (const peer of this.#overlay[node] as Int32Array) {
      if (!this.#connected.delete(this.#pair(node, peer))) continue;
      this.#world.after(RESET_MICROS, () => this.#notify(peer, "peer-disconnected", node));
    }
  }

  cutsChanged(): void {
    const { detectionMicros } = this.#world.network.options;
    for (const [node, peers] of this.#overlay.entries()) {
      for (const peer of peers) if (peer > node) this.#checkWithin(detectionMicros, node, peer);
    }
  }

  #checkWithin(micros: number, a: number, b: number): void {
    this.#world.after(RESET_MICROS + 1 + Math.ceil(micros * this.#random.fraction()), () => this.#check(a, b));
  }

  /** Updates both ends' view of their connection. It does nothing if that has not changed. */
  #check(a: number, b: number): void {
    const { network } = this.#world;
    const key = this.#pair(a, b);
    const alive = this.#host(a).status !== "down" && this.#host(b).status !== "down" && !network.severed(a, b);
    if (alive === this.#connected.has(key)) return;
    if (alive) this.#connected.add(key);
    else {
      this.#connected.delete(key);
      network.disconnect(a, b);
    }
    const type = alive ? "peer-connected" : "peer-disconnected";
    this.#notify(a, type, b);
    this.#notify(b, type, a);
  }

  #notify(node: number, type: "peer-connected" | "peer-disconnected", peer: number): void {
    const host = this.#host(node);
    host.handle(() => ({ type, at: host.clock.read(this.#world.now), peer: this.#host(peer).id }));
  }

  #host(node: number): Host {
    return this.#world.hosts[node] as Host;
  }

  #pair(a: number, b: number): number {
    return Math.min(a, b) * this.#overlay.length + Math.max(a, b);
  }
}
