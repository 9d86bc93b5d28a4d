/**
 * Relays: a node joins two peers that it is directly connected to. They run their own handshake through it, so it can
 * neither read nor change what they say. Unlike libp2p's circuit relay, this needs no reservation, so a node behind a
 * router can introduce its neighbours when no reachable node is left, and it limits the rate and not the total.
 *
 * `/dikast/relay/1` asks a relay for a peer by id; `/dikast/relayed/1` tells that peer the id of the caller.
 */
import type { Connection, Stream } from "@libp2p/interface";
import { currentTime, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import { type NodeId, parseNodeId } from "../../../protocol/model/index.ts";
import { CIRCUITS_MAX } from "../../../sessions/peering/index.ts";
import type { DialOptions } from "./dialer.ts";
import { writeInTurn } from "./direct-messages.ts";
import { drained } from "./draining.ts";
import { framesOf } from "./frames.ts";
import type { Libp2pHost } from "./host.ts";
import { directConnection } from "./paths.ts";
import { nodeIdOf } from "./peer-ids.ts";
import { RateLimiter } from "./rate-limiter.ts";
import { WireConnection } from "./wire-connection.ts";

export const RELAY_PROTOCOL = "/dikast/relay/1";
const RELAYED_PROTOCOL = "/dikast/relayed/1";

/** A relayed central leader has a circuit to every cluster. */
const CIRCUITS_PER_PEER_MAX = 900;
const STREAMS = { maxInboundStreams: CIRCUITS_PER_PEER_MAX, maxOutboundStreams: CIRCUITS_PER_PEER_MAX };
const OPEN_TIMEOUT_MS = 3_000;
const HEADER = { maxDataLength: 64 };
const ACCEPTED = new Uint8Array([1]);
/** Circuits take turns after each slice, so a download delays the heartbeats of other circuits by one slice at most. */
const SLICE_BYTES = 8 * 1024;
const SHORT_BYTES = 1024;
/** Above this the sender's window is no longer renewed. */
const QUEUED_BYTES_MAX = 64 * 1024;
/** libp2p takes a connection with limits for a relayed one, even if it names none. */
const RELAYED = { limits: {} };

export class Relays {
  readonly #host: Libp2pHost;
  readonly #circuits = new Set<readonly [NodeId, NodeId]>();
  readonly #ends = new Map<NodeId, { circuits: number; readonly sinceMs: number }>();
  #limiter = new RateLimiter(Number.POSITIVE_INFINITY);
  #circuitsMax: number = CIRCUITS_MAX.other;
  #relayedBytes = 0;

  constructor(host: Libp2pHost) {
    this.#host = host;
  }

  /** Lets peers connect to this node through a relay. */
  async accept(): Promise<void> {
    await this.#host.handle(RELAYED_PROTOCOL, (stream, connection) => this.#onRelayed(stream, connection), STREAMS);
  }

  /** Relays for others from now on, unless the limit is 0. A later call changes the limit. */
  async serve(megabitsPerSecond: number, role: keyof typeof CIRCUITS_MAX): Promise<void> {
    if (megabitsPerSecond === 0) return await this.#stopServing();
    this.#limiter = new RateLimiter(megabitsPerSecond);
    this.#circuitsMax = CIRCUITS_MAX[role];
    await this.#host.handle(RELAY_PROTOCOL, (stream, connection) => this.#onRequest(stream, connection), {
      ...STREAMS,
      force: true,
    });
  }

  /** The peers of the open circuits look for another relay. */
  async #stopServing(): Promise<void> {
    if (!this.#host.getProtocols().includes(RELAY_PROTOCOL)) return;
    await this.#host.unhandle(RELAY_PROTOCOL);
    for (const stream of this.#host.getConnections().flatMap(({ streams }) => streams))
      if (stream.protocol === RELAY_PROTOCOL && stream.direction === "inbound")
        stream.abort(new PeerError("this node no longer relays"));
  }

  /** The peers at both ends of the circuits that pass through this node. */
  relayedPeers(): ReadonlyMap<NodeId, { readonly sinceMs: number }> {
    return this.#ends;
  }

  #count(circuit: readonly NodeId[], change: 1 | -1): void {
    for (const id of circuit) {
      const end = this.#ends.get(id) ?? { circuits: 0, sinceMs: currentTime() };
      end.circuits += change;
      if (end.circuits === 0) this.#ends.delete(id);
      else this.#ends.set(id, end);
    }
  }

  get relayedBytes(): number {
    return this.#relayedBytes;
  }

  /** @throws if this node has no direct connection to the relay, or the relay has none to the peer. */
  async dial(relay: NodeId, peer: NodeId, { signal, upgrader }: DialOptions): Promise<Connection> {
    const stream = await this.#open(relay, RELAY_PROTOCOL, peer, signal);
    try {
      return await upgrader.upgradeOutbound(this.#wrap(stream, relay, peer), { signal, ...RELAYED });
    } catch (error) {
      stream.abort(error as Error);
      throw error;
    }
  }

  async #open(to: NodeId, protocol: string, id: NodeId, cancel?: AbortSignal): Promise<Stream> {
    const connection = directConnection(this.#host, to);
    if (connection === undefined) throw new PeerError("no direct connection");
    const timeout = timeoutSignal(OPEN_TIMEOUT_MS);
    const signal = cancel === undefined ? timeout : AbortSignal.any([cancel, timeout]);
    const stream = await connection.newStream(protocol, { signal });
    try {
      const frames = framesOf(stream, HEADER);
      await frames.write(new TextEncoder().encode(id), { signal });
      await frames.read({ signal });
      return frames.unwrap();
    } catch (error) {
      stream.abort(error as Error);
      throw error;
    }
  }

  async #onRequest(stream: Stream, connection: Connection): Promise<void> {
    let onward: Stream | undefined;
    let circuit: readonly [NodeId, NodeId] | undefined;
    try {
      const { frames, id: peer, from } = await readHeader(stream, connection);
      if (this.#circuits.size >= this.#circuitsMax) throw new PeerError("too many circuits");
      circuit = [from, peer];
      this.#circuits.add(circuit);
      this.#count(circuit, 1);
      onward = await this.#open(peer, RELAYED_PROTOCOL, from);
      await frames.write(ACCEPTED);
      frames.unwrap();
      await Promise.race([this.#forward(stream, onward, peer), this.#forward(onward, stream, from)]);
    } catch (error) {
      // Either end has gone, or the request was refused. Both ends learn it from the reset below.
      logRoutine(NETWORK_ERRORS, "relay a connection")(error);
    } finally {
      if (circuit !== undefined && this.#circuits.delete(circuit)) this.#count(circuit, -1);
      for (const each of [stream, onward]) each?.abort(new PeerError("the circuit is closed"));
    }
  }

  async #forward(from: Stream, to: Stream, receiver: NodeId): Promise<void> {
    let queuedBytes = 0;
    const onMessage = ({ data }: { readonly data: { readonly byteLength: number } }): void => {
      queuedBytes += data.byteLength;
      if (queuedBytes > QUEUED_BYTES_MAX && from.readStatus === "readable") from.pause();
    };
    from.addEventListener("message", onMessage);
    for await (const data of from) {
      const bytes = data.subarray();
      for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
        const slice = bytes.subarray(at, at + SLICE_BYTES);
        await this.#limiter.take(slice.length);
        // A relay cannot read what it carries, but heartbeats and votes are short.
        await writeInTurn(this.#host, receiver, to, slice, slice.length < SHORT_BYTES ? "normal" : "sources");
        this.#relayedBytes += slice.length;
        while (to.writeBufferLength > QUEUED_BYTES_MAX) await drained(to);
      }
      queuedBytes -= bytes.length;
      if (queuedBytes <= QUEUED_BYTES_MAX && from.readStatus === "paused") from.resume();
    }
  }

  async #onRelayed(stream: Stream, connection: Connection): Promise<void> {
    try {
      const { frames, id: caller, from: relay } = await readHeader(stream, connection);
      await frames.write(ACCEPTED);
      const { upgrader } = this.#host.services.components();
      const raw = this.#wrap(frames.unwrap(), relay, caller);
      await upgrader.upgradeInbound(raw, { signal: new AbortController().signal, ...RELAYED });
    } catch (error) {
      stream.abort(error as Error);
    }
  }

  /** The handshake checks the peer's id at the end of the address, so a relay cannot pass off one node as another. */
  #wrap(stream: Stream, relay: NodeId, peer: NodeId): WireConnection {
    const connection = new WireConnection(
      { write: (bytes) => stream.send(bytes), close: () => stream.abort(new PeerError("the connection is closed")) },
      { remoteAddress: `/p2p/${relay}/p2p-circuit/p2p/${peer}`, direction: stream.direction, log: stream.log },
    );
    stream.addEventListener("message", ({ data }) => connection.onData(data));
    stream.addEventListener("drain", () => connection.onMuxerDrain());
    stream.addEventListener("close", () => connection.onTransportClosed());
    return connection;
  }
}

async function readHeader(
  stream: Stream,
  connection: Connection,
): Promise<{ readonly frames: ReturnType<typeof framesOf>; readonly id: NodeId; readonly from: NodeId }> {
  const frames = framesOf(stream, HEADER);
  const header = await frames.read({ signal: timeoutSignal(OPEN_TIMEOUT_MS) });
  const [id, from] = [parseNodeId(new TextDecoder().decode(header.subarray())), nodeIdOf(connection.remotePeer)];
  if (id === undefined || from === undefined || id === from) throw new PeerError("malformed request");
  return { frames, id, from };
}
