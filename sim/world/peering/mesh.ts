/** Gossipsub's mesh and its announcements, with the receivers that `src/node/network/gossip.ts` chooses. */
import { ANNOUNCED_TO, INTRODUCTION_MS, isCrowd, MESH, receiversWanted } from "../../../sessions/peering/index.ts";
import { type GossipRecord, hasSeen, HEARTBEAT_MICROS, LAZY_PULLS_MAX } from "../gossip.ts";
import type { Uplinks } from "../uplinks.ts";
import { CONTROL_BYTES, MESSAGE_ID_BYTES } from "./costs.ts";
import { type Peer, perPeer } from "./peer.ts";
import type { Switchboard } from "./switchboard.ts";

/** Gossipsub's defaults: how long a pruned peer stays away, and how much of a mesh the node must have dialled. */
const PRUNE_BACKOFF_MS = 60_000;
const OUTBOUND_MIN = 2;

const control = (ids: number) => ({ bytes: CONTROL_BYTES + ids * MESSAGE_ID_BYTES, writes: 1 });

export class Mesh {
  readonly #board: Switchboard;
  readonly #uplinks: Uplinks;
  readonly #stateOf = perPeer(() => ({
    nextHeartbeatMs: 0,
    prunedUntilMs: new Map<number, number>(),
    /** What it has passed on, for each of the last heartbeats. */
    history: [[]] as GossipRecord[][],
  }));

  constructor(board: Switchboard, uplinks: Uplinks) {
    this.#board = board;
    this.#uplinks = uplinks;
  }

  publish(peer: Peer, record: GossipRecord): void {
    const { message } = record;
    const served = new Set<Peer>();
    const serve = (other: Peer): void => {
      if (served.has(other)) return;
      served.add(other);
      const relay = peer.relayTo(other);
      if (relay === undefined) return this.#uplinks.publish(peer.index, other.index, message);
      serve(relay);
      this.#uplinks.offer(peer.index, other.index, message, true);
    };
    for (const other of peer.mesh) serve(other);
    // Gossipsub itself tops up a mesh that is too small.
    const wanted = Math.max(MESH.degree, receiversWanted(message, isCrowd(peer.known.size)));
    if (served.size < wanted)
      for (const other of this.#board.random.shuffle(peer.neighbours())) if (served.size < wanted) serve(other);
    for (const other of this.#clientsOf(peer))
      if (!served.has(other)) this.#uplinks.offer(peer.index, other.index, message);
    this.#stateOf(peer).history[0]?.push(record);
  }

  forward(peer: Peer, record: GossipRecord, source: number): void {
    const receivers = new Set(this.#clientsOf(peer));
    for (const other of peer.mesh) receivers.add(peer.relayTo(other) ?? other);
    for (const { index } of receivers) if (index !== source) this.#uplinks.offer(peer.index, index, record.message);
    this.#stateOf(peer).history[0]?.push(record);
  }

  tick(peer: Peer): void {
    const state = this.#stateOf(peer);
    if (this.#board.nowMs < state.nextHeartbeatMs) return;
    state.nextHeartbeatMs = Math.floor(this.#board.nowMs) + HEARTBEAT_MICROS / 1000;
    this.#maintain(peer);
    const recent = state.history.flat();
    if (recent.length > 0)
      for (const other of this.#outside(peer).slice(0, ANNOUNCED_TO)) this.#announce(peer, other, recent);
    state.history = [[], ...state.history].slice(0, LAZY_PULLS_MAX);
  }

  /** A sage in a crowd leaves out the nodes that it only introduces to each other. */
  #clientsOf(peer: Peer): readonly Peer[] {
    if (peer.circuits.size === 0) return [];
    if (!peer.isSage || !isCrowd(peer.known.size)) return [...peer.clients()];
    const lasting = peer.clients(this.#board.nowMs - INTRODUCTION_MS);
    return [...peer.clients()].filter((other) => lasting.has(other) || other.dependsOn(peer));
  }

  #outside(peer: Peer): readonly Peer[] {
    return this.#board.random.shuffle(peer.neighbours().filter((other) => !peer.mesh.has(other)));
  }

  #maintain(peer: Peer): void {
    const { mesh } = peer;
    const { prunedUntilMs } = this.#stateOf(peer);
    const candidates = (): readonly Peer[] =>
      this.#outside(peer).filter(({ index }) => (prunedUntilMs.get(index) ?? 0) <= this.#board.nowMs);
    const dialledAmong = (others: Iterable<Peer>): readonly Peer[] =>
      [...others].filter((each) => peer.hasDialled(each));
    if (mesh.size < MESH.low)
      for (const other of candidates().slice(0, MESH.degree - mesh.size)) this.#graft(peer, other);
    if (mesh.size > MESH.high) {
      const shuffled = this.#board.random.shuffle([...mesh]);
      const ranked = new Set([...dialledAmong(shuffled).slice(0, OUTBOUND_MIN), ...shuffled]);
      for (const other of [...ranked].slice(MESH.degree)) this.#prune(peer, other);
    }
    const lacking = OUTBOUND_MIN - dialledAmong(mesh).length;
    if (lacking > 0) for (const other of dialledAmong(candidates()).slice(0, lacking)) this.#graft(peer, other);
  }

  #graft(peer: Peer, other: Peer): void {
    peer.mesh.add(other);
    this.#board.send(peer, other.index, control(0), () => {
      if (other.mesh.has(peer)) return;
      if (other.mesh.size >= MESH.high && !other.hasDialled(peer)) this.#prune(other, peer);
      else other.mesh.add(peer);
    });
  }

  #prune(peer: Peer, other: Peer): void {
    const remove = (owner: Peer, member: Peer): void => {
      owner.mesh.delete(member);
      this.#stateOf(owner).prunedUntilMs.set(member.index, this.#board.nowMs + PRUNE_BACKOFF_MS);
    };
    remove(peer, other);
    this.#board.send(peer, other.index, control(0), () => remove(other, peer));
  }

  /** IHAVE, and IWANT for what is missing. */
  #announce(peer: Peer, other: Peer, records: readonly GossipRecord[]): void {
    this.#board.send(peer, other.index, control(records.length), () => {
      const missing = records.filter((record) => !hasSeen(record, other.index));
      if (missing.length === 0) return;
      this.#board.send(other, peer.index, control(missing.length), () => {
        for (const { message } of missing) this.#uplinks.send(peer.index, other.index, message, "gossip");
      });
    });
  }
}
