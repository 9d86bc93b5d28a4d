/** Keeps looking for a direct path to every relayed peer, and closes the relayed connection once there is one. */
import type { Connection } from "@libp2p/interface";
import { currentTime, setTimeout } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { isPublic, isRelayed } from "./addresses.ts";
import { backoffMs } from "./backoff.ts";
import { directSteps, race } from "./dialer.ts";
import type { HolePunching } from "./hole-punching.ts";
import type { Libp2pHost } from "./host.ts";
import { bestConnection, directConnection, isSilent } from "./paths.ts";
import { PeerError } from "../../../system/errors/index.ts";

const RETRY_FIRST_MS = 3_000;
const RETRY_MAX_MS = 120_000;
const ATTEMPTS_MAX = 8;
/** A node that has just started needs this long to find out whether it can be dialled. */
const REACH_KNOWN_MS = 6_000;
const DIAL_TIMEOUT_MS = 3_000;
/** Both sides move their streams to the direct connection in this time, and what is on its way arrives. */
const HANDOVER_MS = 3_000;

export interface DirectPathsView {
  addressesOf(peer: NodeId): readonly string[];
  /** Whether nodes on the internet can dial this one. */
  isReachable(): boolean;
  /** Resolves to whether a contestant has taken this circuit over from a sage. */
  leaveSage(peer: NodeId, connection: Connection): Promise<boolean>;
}

interface Relayed {
  readonly peer: NodeId;
  failures: number;
  nextAttemptMs: number;
  directSinceMs: number | undefined;
}

export class DirectPaths {
  readonly #host: Libp2pHost;
  readonly #self: NodeId;
  readonly #punching: HolePunching;
  readonly #view: DirectPathsView;
  readonly #relayed = new Map<Connection, Relayed>();
  readonly #attempts = new Set<NodeId>();

  constructor(host: Libp2pHost, self: NodeId, punching: HolePunching, view: DirectPathsView) {
    this.#host = host;
    this.#self = self;
    this.#punching = punching;
    this.#view = view;
  }

  onRelayedConnection(peer: NodeId, connection: Connection): void {
    this.#relayed.set(connection, { peer, failures: 0, nextAttemptMs: 0, directSinceMs: undefined });
  }

  /** The network has changed, so what failed before may work now. */
  retrySoon(): void {
    for (const relayed of this.#relayed.values()) Object.assign(relayed, { failures: 0, nextAttemptMs: 0 });
  }

  onTick(nowMs: number): void {
    for (const [connection, relayed] of this.#relayed) {
      if (connection.status !== "open") {
        this.#relayed.delete(connection);
        continue;
      }
      // A connection that has broken unnoticed is older than the relayed one that replaces it.
      const direct = directConnection(this.#host, relayed.peer);
      relayed.directSinceMs = direct === undefined ? undefined : (relayed.directSinceMs ?? nowMs);
      const isNewer = direct !== undefined && direct.timeline.open >= connection.timeline.open;
      if (nowMs - (relayed.directSinceMs ?? nowMs) >= (isNewer ? 1 : 2) * HANDOVER_MS)
        connection.abort(new PeerError("replaced by a direct connection"));
      else if (nowMs >= relayed.nextAttemptMs && this.#mayTry(connection, relayed)) void this.#try(connection, relayed);
    }
  }

  #mayTry(connection: Connection, { peer }: Relayed): boolean {
    const hasRoom = this.#attempts.size < ATTEMPTS_MAX && !this.#attempts.has(peer);
    // Until the peer says whether it can be dialled, a hole might be punched where TCP works, which is better.
    const isReachabilityKnown = this.#view.addressesOf(peer).some((address) => isPublic(address) || isRelayed(address));
    if (!isReachabilityKnown && currentTime() - connection.timeline.open < REACH_KNOWN_MS) return false;
    return hasRoom && !isSilent(connection) && bestConnection(this.#host, peer) === connection;
  }

  #closeCircuitsBesideBest(peer: NodeId): void {
    const best = bestConnection(this.#host, peer);
    for (const [connection, relayed] of this.#relayed)
      if (relayed.peer === peer && connection !== best) connection.abort(new PeerError("replaced by another relay"));
  }

  async #try(connection: Connection, relayed: Relayed): Promise<void> {
    const { peer, failures } = relayed;
    const addresses = this.#view.addressesOf(peer);
    const tcpMayWork = this.#view.isReachable() || (addresses.some(isPublic) && !addresses.some(isRelayed));
    const shouldPunch = this.#self < peer && (failures > 0 || !tcpMayWork);
    this.#attempts.add(peer);
    // Both sides dial, because TCP may work in only one direction.
    const dialled = race(this.#host, directSteps(this.#host, peer, addresses), DIAL_TIMEOUT_MS);
    if (tcpMayWork) await dialled;
    if (shouldPunch && directConnection(this.#host, peer) === undefined) await this.#punching.punch(peer, connection);
    await dialled;
    if (
      shouldPunch &&
      bestConnection(this.#host, peer) === connection &&
      (await this.#view.leaveSage(peer, connection))
    )
      setTimeout(() => this.#closeCircuitsBesideBest(peer), HANDOVER_MS).unref();
    this.#attempts.delete(peer);
    relayed.nextAttemptMs = currentTime() + backoffMs(failures, RETRY_FIRST_MS, RETRY_MAX_MS, Math.random());
    relayed.failures += 1;
  }
}
