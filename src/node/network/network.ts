/**
 * The interface between the driver and a network. `libp2p-network.ts` is the real one; tests also use an in-memory one
 * that passes the same compliance suite (`test/compliance/network.ts`).
 */
import type { NodeId, SignedMessage } from "../../../protocol/model/index.ts";
import type { LineReport } from "../../../protocol/model/machine.ts";

/** What gossip does with a message: forward it, drop it, or drop it and count it against the forwarder. */
export type GossipValidity = "accept" | "ignore" | "reject";

export interface NetworkHandlers {
  /** A direct message; well-formed and within the size bounds, the signature unchecked. Never throws. */
  onMessage(from: NodeId, message: SignedMessage): void;
  /** A gossiped message; `from` is the forwarder. It is ignored unless validated within `VALIDATION_MS_MAX`. */
  onGossip(from: NodeId, message: SignedMessage): GossipValidity | Promise<GossipValidity>;
  /** The first connection to a peer is open. */
  onPeerConnected(peer: NodeId): void;
  /** The last connection to a peer is closed. */
  onPeerDisconnected(peer: NodeId): void;
  onLineMeasured?(line: LineReport): void;
}

export type PeerPath =
  | {
      readonly type: "direct";
      /** `webrtc` is a hole that was punched through the routers. */
      readonly transport: "tcp" | "websocket" | "webrtc";
      /** The other end, such as `192.0.2.7:9000`. */
      readonly address: string;
    }
  | { readonly type: "relayed"; readonly relay: NodeId };

export interface PeerStatus {
  readonly id: NodeId;
  readonly connected: boolean;
  /** The path in use; absent while the peer is not connected. */
  readonly path?: PeerPath;
  /** The known multiaddrs, the one in use first. */
  readonly addresses: readonly string[];
  /** Round trip of the last ping in milliseconds; undefined before the first. */
  readonly roundTripMs: number | undefined;
  /** Failed dials in a row. */
  readonly failures: number;
}

/** Monotonic counters since the start. */
export interface NetworkCounters {
  readonly sent: number;
  readonly received: number;
  readonly published: number;
  readonly gossiped: number;
  /** Dropped because a bounded queue was full or a peer could not be reached in time. */
  readonly dropped: number;
  /** Frames that were malformed or too large. */
  readonly malformed: number;
}

export interface Network {
  readonly id: NodeId;
  /** Multiaddrs (with `/p2p/<id>`) under which others reach this node; empty before `start`. */
  addresses(): readonly string[];
  /**
   * Listens, dials the known peers, and calls the handlers from now on.
   * @throws NetworkError `DIKAST_ADDRESS_IN_USE` and `DIKAST_LISTEN_FAILED`.
   */
  start(handlers: NetworkHandlers): Promise<void>;
  /** Best effort, in order per peer and kind while connected; dials a known peer if need be. Never throws. */
  send(to: NodeId, message: SignedMessage): void;
  /** To every node of the contest by gossip. Never throws. */
  publish(message: SignedMessage): void;
  /** Adds a peer's addresses. With `keep`, the peer (a sage) is always kept connected. */
  remember(peer: NodeId, addresses: readonly string[], keep?: boolean): void;
  peers(): readonly PeerStatus[];
  counters(): NetworkCounters;
  /** Closes every connection; idempotent. */
  stop(): Promise<void>;
}

/** The network cannot work; `code` is stable. */
export class NetworkError extends Error {
  override readonly name = "NetworkError";
  readonly code: string;
  constructor(code: `DIKAST_${string}`, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
