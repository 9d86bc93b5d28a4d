/** The open connections of a world, and the way that bytes take over each of them. */
import { PING_DEADLINES } from "../../../sessions/peering/index.ts";
import type { RandomStream } from "../../engine/random.ts";
import type { UplinkWorld } from "../uplinks.ts";
import { HANDSHAKE, WRITE_BYTES } from "./costs.ts";
import type { Connection, Peer } from "./peer.ts";
import { type Load, Tcp } from "./tcp.ts";

/** Each is called for both ends. */
export interface ConnectionEvents {
  opened(peer: Peer, remote: Peer): void;
  closed(peer: Peer, remote: Peer): void;
}

const FLIGHT: Load = { bytes: HANDSHAKE.bytes / HANDSHAKE.roundTrips, writes: HANDSHAKE.writes / HANDSHAKE.roundTrips };

function bothWays({ dialler, listener }: Connection): readonly (readonly [Peer, Peer])[] {
  return [
    [dialler, listener],
    [listener, dialler],
  ];
}

export class Switchboard {
  readonly world: UplinkWorld;
  readonly random: RandomStream;
  /** The running nodes, by index. */
  readonly peers = new Map<number, Peer>();
  readonly #tcp: Tcp;
  readonly #events: ConnectionEvents;

  constructor(world: UplinkWorld, random: RandomStream, events: ConnectionEvents) {
    this.world = world;
    this.random = random;
    this.#tcp = new Tcp(world);
    this.#events = events;
  }

  get nowMs(): number {
    return this.world.now / 1000;
  }

  /** Runs when the node's process does, unless it has crashed by then. */
  after(peer: Peer, ms: number, run: () => void): void {
    this.world.after(Math.ceil(1000 * ms), () => {
      if (peer.isAlive) peer.host.whenRunning(run);
    });
  }

  /** `done` is never called if one of the nodes dies meanwhile. */
  shakeHands(dialler: Peer, listener: Peer, relay: Peer | undefined, done: () => void): void {
    const fly = (from: Peer, to: Peer, left: number): void =>
      left === 0 ? done() : this.#carry(from, to, relay, FLIGHT, () => fly(to, from, left - 1));
    fly(dialler, listener, 2 * HANDSHAKE.roundTrips);
  }

  open(dialler: Peer, listener: Peer, relay: Peer | undefined): Connection {
    const { nowMs } = this;
    const connection = {
      dialler,
      listener,
      relay,
      sinceMs: nowMs,
      usedMs: nowMs,
      better: undefined,
      underWay: 0,
      isOpen: true,
    };
    relay?.circuits.add(connection);
    for (const [peer, remote] of bothWays(connection)) {
      const nextPingMs = nowMs + PING_DEADLINES.local.quietMs * this.random.fraction();
      peer.ends.set(remote.index, { connection, remote, heardMs: nowMs, nextPingMs, askedMs: undefined });
    }
    for (const [peer, remote] of bothWays(connection)) this.#events.opened(peer, remote);
    return connection;
  }

  /** Both ends notice at once. The circuits that the connection carries end with it. */
  close(connection: Connection): void {
    if (!connection.isOpen) return;
    connection.isOpen = false;
    connection.relay?.circuits.delete(connection);
    for (const [peer, remote] of bothWays(connection)) peer.ends.delete(remote.index);
    for (const [peer, remote] of bothWays(connection)) {
      for (const circuit of peer.circuits)
        if (circuit.dialler === remote || circuit.listener === remote) this.close(circuit);
      if (peer.isAlive) this.#events.closed(peer, remote);
    }
  }

  /** Does nothing unless the two are connected. */
  send(from: Peer, to: number, load: Load, arrive?: () => void): void {
    const end = from.ends.get(to);
    if (end === undefined) return;
    const { connection, remote } = end;
    if (connection.underWay === 0) this.#takeBetterPath(connection);
    connection.underWay += 1;
    this.#carry(from, remote, connection.relay, load, () => {
      connection.underWay -= 1;
      const far = remote.ends.get(from.index);
      if (far?.connection !== connection) return;
      far.heardMs = this.nowMs;
      far.askedMs = undefined;
      arrive?.();
    });
  }

  #takeBetterPath(connection: Connection): void {
    if (connection.better === undefined) return;
    const { relay } = connection.better;
    connection.better = undefined;
    if (relay !== undefined && !bothWays(connection).every(([peer]) => relay.isDirectlyConnected(peer))) return;
    connection.relay?.circuits.delete(connection);
    connection.relay = relay;
    relay?.circuits.add(connection);
  }

  #carry(from: Peer, to: Peer, relay: Peer | undefined, load: Load, arrive: () => void): void {
    if (relay === undefined) return this.#tcp.send(from, to, load, arrive);
    const wrapped = { bytes: load.bytes + load.writes * WRITE_BYTES, writes: load.writes };
    this.#tcp.send(from, relay, wrapped, () => this.#tcp.send(relay, to, wrapped, arrive));
  }
}
