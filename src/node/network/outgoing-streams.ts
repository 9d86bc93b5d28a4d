/** The streams on which this node writes to its peers. Each is opened for the first message, and then reused. */
import type { Connection, Stream } from "@libp2p/interface";
import { setTimeout, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { type NodeId, PROTOCOL } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "./host.ts";
import { bestConnection } from "./paths.ts";

export const PACKET_PROTOCOL_PREFIX = "/dikast/message/";
/** It has the protocol's version, so that no message reaches a node with other rules. 0.11.0 and earlier have 2. */
export const PACKET_PROTOCOL = `${PACKET_PROTOCOL_PREFIX}${PROTOCOL}`;

const OPEN_TIMEOUT_MS = 5_000;
const REOPEN_MS = 50;

export interface Outgoing {
  readonly connection: Connection;
  /** Undefined if the peer only downloads. */
  readonly stream: Stream | undefined;
}

export interface OutgoingEvents {
  onOpen(peer: NodeId, outgoing: Outgoing): void;
  /** The streams have broken, or could not be opened. */
  onClosed(peer: NodeId): void;
}

export class OutgoingStreams {
  readonly #host: Libp2pHost;
  readonly #events: OutgoingEvents;
  readonly #open = new Map<NodeId, Outgoing>();
  readonly #opening = new Set<NodeId>();

  constructor(host: Libp2pHost, events: OutgoingEvents) {
    this.#host = host;
    this.#events = events;
  }

  /** Returns false if the peer is not connected. */
  open(peer: NodeId): boolean {
    if (this.#opening.has(peer) || this.#open.has(peer)) return true;
    const connection = bestConnection(this.#host, peer);
    if (connection === undefined) return false;
    this.#opening.add(peer);
    openStream(connection).then(
      (stream) => this.#onOpen(peer, { connection, stream }),
      (error: unknown) => {
        logRoutine(NETWORK_ERRORS, "open streams to a peer")(error);
        setTimeout(() => this.#onFailed(peer), REOPEN_MS).unref();
      },
    );
    return true;
  }

  #onOpen(peer: NodeId, outgoing: Outgoing): void {
    this.#opening.delete(peer);
    this.#open.set(peer, outgoing);
    outgoing.stream?.addEventListener("close", () => this.#breakOff(peer, outgoing));
    this.#events.onOpen(peer, outgoing);
    this.followBestPath(peer);
  }

  #onFailed(peer: NodeId): void {
    this.#opening.delete(peer);
    this.#events.onClosed(peer);
  }

  write(peer: NodeId, bytes: Uint8Array): void {
    const outgoing = this.#open.get(peer);
    if (outgoing === undefined) return;
    try {
      outgoing.stream?.send(bytes);
    } catch (error) {
      logRoutine(NETWORK_ERRORS, "write to a stream")(error);
      this.#breakOff(peer, outgoing);
    }
  }

  /** Leaves a connection that has closed, or that is no longer the best one. */
  followBestPath(peer: NodeId): void {
    const outgoing = this.#open.get(peer);
    if (outgoing !== undefined && outgoing.connection !== bestConnection(this.#host, peer)) this.close(peer, outgoing);
  }

  /** A stream can break in the middle of a write, when the uplink must not be called. */
  #breakOff(peer: NodeId, outgoing: Outgoing): void {
    queueMicrotask(() => this.close(peer, outgoing));
  }

  /** What was written still arrives if the connection works. */
  close(peer: NodeId, outgoing: Outgoing): void {
    if (this.#open.get(peer) !== outgoing) return;
    this.#open.delete(peer);
    const { stream } = outgoing;
    stream?.close({ signal: timeoutSignal(OPEN_TIMEOUT_MS) }).catch((error: unknown) => stream.abort(error as Error));
    this.#events.onClosed(peer);
  }
}

async function openStream(connection: Connection): Promise<Stream | undefined> {
  const options = { signal: timeoutSignal(OPEN_TIMEOUT_MS), runOnLimitedConnection: true };
  try {
    return await connection.newStream(PACKET_PROTOCOL, options);
  } catch (error) {
    if ((error as Error).name === "UnsupportedProtocolError") return undefined;
    throw error;
  }
}
