/**
 * A model of the node's network layer (`src/node/network/`), for worlds that should predict a real one. Nodes dial, pay
 * for their connections, relay for each other and keep a mesh, by the limits and rules of `sessions/peering/`.
 */
import { PEER_CHECK_MS } from "../../../sessions/peering/index.ts";
import { encodePacket, type Frame } from "../../../sessions/sending/index.ts";
import type { RandomStream } from "../../engine/random.ts";
import type { GossipRecord } from "../gossip.ts";
import type { Host } from "../host.ts";
import { type Carrier, type Deliver, peerAt, Uplinks, type UplinkWorld } from "../uplinks.ts";
import { WRITE_BYTES } from "./costs.ts";
import { Dialling } from "./dialling.ts";
import { Discovery } from "./discovery.ts";
import { Mesh } from "./mesh.ts";
import { Peer, type PeeringOptions } from "./peer.ts";
import { Switchboard } from "./switchboard.ts";
import { Upkeep } from "./upkeep.ts";

export class Peering implements Carrier {
  readonly uplinks: Uplinks;
  readonly #options: PeeringOptions;
  readonly #board: Switchboard;
  readonly #discovery: Discovery;
  readonly #dialling: Dialling;
  readonly #upkeep: Upkeep;
  readonly #mesh: Mesh;
  /** The address books of nodes that are down. */
  readonly #stored = new Map<number, ReadonlySet<number>>();

  constructor(world: UplinkWorld, options: PeeringOptions, random: RandomStream, deliver: Deliver) {
    this.uplinks = new Uplinks(world, deliver, this);
    this.#options = options;
    this.#board = new Switchboard(world, random, {
      opened: (peer, remote) => this.#opened(peer, remote),
      closed: (peer, remote) => this.#closed(peer, remote),
    });
    this.#discovery = new Discovery(this.#board);
    this.#dialling = new Dialling(this.#board, this.#discovery, options);
    this.#upkeep = new Upkeep(this.#board, options);
    this.#mesh = new Mesh(this.#board, this.uplinks);
  }

  /** The running nodes, by index. */
  get peers(): ReadonlyMap<number, Peer> {
    return this.#board.peers;
  }

  started(node: number): void {
    const peer = new Peer(this.#board.world.hosts[node] as Host, this.#options);
    for (const other of this.#stored.get(node) ?? []) peer.learn(other);
    this.#board.peers.set(node, peer);
    this.#tick(peer);
  }

  crashed(node: number): void {
    const peer = this.peers.get(node) as Peer;
    peer.isAlive = false;
    this.#board.peers.delete(node);
    this.#stored.set(node, peer.known);
    for (const { connection } of peer.ends.values()) this.#board.close(connection);
  }

  /** A direct message keeps its connection open. */
  noteUse(from: number, to: number): void {
    const end = this.peers.get(from)?.ends.get(to);
    if (end !== undefined) end.connection.usedMs = this.#board.nowMs;
  }

  /** @param source the node that it came from, or −1 at its publisher */
  spread(record: GossipRecord, from: number, source: number): void {
    const peer = this.peers.get(from);
    if (peer === undefined) return;
    if (source < 0) this.#mesh.publish(peer, record);
    else this.#mesh.forward(peer, record, source);
  }

  connect(from: number, to: number, isWorthDialling: boolean): void {
    const peer = this.peers.get(from);
    if (peer !== undefined && isWorthDialling) this.#dialling.want(peer, to);
  }

  write(from: number, to: number, packet: readonly Frame[]): void {
    const load = { bytes: WRITE_BYTES + encodePacket(packet).length, writes: 1 };
    const arrive = (): void => this.uplinks.of(to).receive(peerAt(from), packet, this.#board.nowMs);
    this.#board.send(this.peers.get(from) as Peer, to, load, arrive);
  }

  #tick(peer: Peer): void {
    this.#upkeep.tick(peer);
    for (const other of this.uplinks.of(peer.index).wanted()) this.#dialling.want(peer, Number(other));
    this.#dialling.tick(peer);
    this.#discovery.tick(peer);
    this.#mesh.tick(peer);
    this.#board.after(peer, PEER_CHECK_MS, () => this.#tick(peer));
  }

  #opened(peer: Peer, remote: Peer): void {
    this.uplinks.of(peer.index).open(peerAt(remote.index), { isLocal: false });
    this.#discovery.opened(peer, remote);
    this.#notify(peer, "peer-connected", remote);
  }

  #closed(peer: Peer, remote: Peer): void {
    const uplink = this.uplinks.of(peer.index);
    uplink.forgetReceived(peerAt(remote.index));
    uplink.close(peerAt(remote.index));
    peer.mesh.delete(remote);
    this.#dialling.closed(peer, remote);
    this.#notify(peer, "peer-disconnected", remote);
  }

  #notify(peer: Peer, type: "peer-connected" | "peer-disconnected", remote: Peer): void {
    const { host } = peer;
    this.#board.after(peer, 0, () =>
      host.step({ type, at: host.clock.read(this.#board.world.now), peer: remote.host.id }),
    );
  }
}
