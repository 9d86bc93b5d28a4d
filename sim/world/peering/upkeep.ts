/** Pings, and the closing of connections that are dead, idle or too many. The rules are the node's own. */
import {
  CONNECTION_REVIEW_MS,
  type HeldConnection,
  idleAmong,
  isCrowd,
  lastingPlacesOf,
  PING_DEADLINES,
  PING_EVERY_MS,
  placesOf,
  surplusAmong,
} from "../../../sessions/peering/index.ts";
import { PING_BYTES } from "./costs.ts";
import { type Peer, type PeeringOptions, perPeer } from "./peer.ts";
import type { Switchboard } from "./switchboard.ts";

const PING = { bytes: PING_BYTES, writes: 1 };

export class Upkeep {
  readonly #board: Switchboard;
  readonly #options: PeeringOptions;
  readonly #stateOf = perPeer(() => ({ reviewedMs: Number.NEGATIVE_INFINITY }));

  constructor(board: Switchboard, options: PeeringOptions) {
    this.#board = board;
    this.#options = options;
  }

  tick(peer: Peer): void {
    this.#ping(peer);
    const state = this.#stateOf(peer);
    const isShort = peer.ends.size >= lastingPlacesOf(peer.places);
    if (this.#board.nowMs - state.reviewedMs < CONNECTION_REVIEW_MS[isShort ? "shortOfRoom" : "usual"]) return;
    state.reviewedMs = this.#board.nowMs;
    this.#review(peer);
  }

  #ping(peer: Peer): void {
    const board = this.#board;
    const { nowMs } = board;
    const { quietMs, deadMs } = PING_DEADLINES[this.#options.isLocal === true ? "local" : "internet"];
    for (const end of peer.ends.values()) {
      const { connection, remote, askedMs } = end;
      if (askedMs !== undefined) {
        if (nowMs - askedMs >= deadMs) board.close(connection);
        continue;
      }
      const isQuiet = connection.dialler === peer && nowMs - end.heardMs >= quietMs;
      if (!isQuiet && nowMs < end.nextPingMs) continue;
      end.askedMs = nowMs;
      end.nextPingMs = nowMs + PING_EVERY_MS;
      board.send(peer, remote.index, PING, () => board.send(remote, peer.index, PING));
    }
  }

  #review(peer: Peer): void {
    const { nowMs } = this.#board;
    const { partners, clusters } = this.#options.roleOf(peer.host);
    peer.places = this.#options.connectionsMax ?? placesOf(peer.isSage, clusters);
    const carrying = new Set([...peer.clients(), ...peer.neighbours().map((other) => peer.relayTo(other))]);
    const needOf = (other: Peer): HeldConnection["need"] => {
      if (other.isSage || partners.has(other.host.id) || peer.relays.includes(other)) return "role";
      if (other.relays.includes(peer)) return other.dependsOn(peer) ? "dependent" : "useful";
      return peer.mesh.has(other) || carrying.has(other) ? "useful" : "none";
    };
    const held = [...peer.ends.values()].map(({ connection, remote }) => ({
      connection,
      sinceMs: connection.sinceMs,
      usedMs: connection.usedMs,
      isOwn: connection.dialler === peer && !remote.isSage,
      need: needOf(remote),
    }));
    const idle = isCrowd(peer.known.size) && !peer.isSage ? idleAmong(held, nowMs) : [];
    for (const { connection } of [...idle, ...surplusAmong(held, peer.places, nowMs)]) this.#board.close(connection);
  }
}
