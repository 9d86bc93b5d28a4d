/**
 * Direct messages: one outgoing stream per peer, opened on the first message and reused (docs/internals/libp2p.md),
 * length-prefixed. The other direction is the peer's own stream.
 */
import type { Connection, Stream } from "@libp2p/interface";
import { decodeMessage, encodeMessage, type NodeId, type SignedMessage } from "../../../protocol/model/index.ts";
import { framesOf } from "./frames.ts";
import type { Host } from "./host.ts";
import {
  FRAME_BYTES_MAX,
  OUTBOX_AGE_MS_MAX,
  OUTBOX_PEERS_MAX,
  PEER_FAULTS_MAX,
  STREAM_READ_BUFFER_BYTES_MAX,
} from "./limits.ts";
import { FrameWriter } from "./frame-writer.ts";
import { Outbox, type Waiting } from "./outbox.ts";
import { bestConnection } from "./paths.ts";
import { nodeIdOf, peerIdOf } from "./peer-ids.ts";

export const MESSAGE_PROTOCOL = "/dikast/message/1";

export interface DirectMessageEvents {
  onMessage(from: NodeId, message: SignedMessage): void;
  /** The peer exceeded a limit or sent a malformed frame. `fatal` is true if it has done so too often. */
  onFault(from: NodeId, fatal: boolean): void;
  onDropped(count: number): void;
  /** Called when a message is waiting for a peer that is not connected. */
  onWanted(peer: NodeId): void;
  /** Kinds that overtake others in the outbox. */
  isUrgent(kind: string): boolean;
}

const BATCH_BYTES = 64 * 1024;

interface Outgoing {
  readonly outbox: Outbox;
  writing: boolean;
  writer: FrameWriter | undefined;
  /** The connection that the writer uses. */
  connection?: Connection;
}

export class DirectMessages {
  readonly #host: Host;
  readonly #events: DirectMessageEvents;
  readonly #outgoing = new Map<NodeId, Outgoing>();
  readonly #faults = new Map<NodeId, number>();
  #stopped = false;

  constructor(host: Host, events: DirectMessageEvents) {
    this.#host = host;
    this.#events = events;
  }

  async start(): Promise<void> {
    await this.#host.handle(
      MESSAGE_PROTOCOL,
      (stream, connection) => this.#read(stream, nodeIdOf(connection.remotePeer)),
      {
        maxInboundStreams: 4,
        maxOutboundStreams: 4,
        runOnLimitedConnection: true,
      },
    );
  }

  stop(): void {
    this.#stopped = true;
    for (const outgoing of this.#outgoing.values()) outgoing.outbox.clear();
    this.#outgoing.clear();
  }

  send(to: NodeId, message: SignedMessage): void {
    if (this.#stopped) return;
    let outgoing = this.#outgoing.get(to);
    if (outgoing === undefined) {
      if (this.#outgoing.size >= OUTBOX_PEERS_MAX) return this.#events.onDropped(1);
      outgoing = { outbox: new Outbox(), writing: false, writer: undefined };
      this.#outgoing.set(to, outgoing);
    }
    if (!outgoing.outbox.push(encodeMessage(message), this.#events.isUrgent(message.kind), Date.now())) {
      return this.#events.onDropped(1);
    }
    this.flush(to);
  }

  /** Writes a peer's waiting messages if it is connected. Called again when it connects. */
  flush(peer: NodeId): void {
    const outgoing = this.#outgoing.get(peer);
    if (outgoing === undefined || outgoing.writing || outgoing.outbox.size === 0) return;
    if (this.#host.getConnections(peerIdOf(peer)).length === 0) return this.#events.onWanted(peer);
    outgoing.writing = true;
    void this.#write(peer, outgoing);
  }

  /** Unsent messages for a disconnected peer are kept for `OUTBOX_AGE_MS_MAX`. */
  disconnected(peer: NodeId): void {
    const outgoing = this.#outgoing.get(peer);
    if (outgoing !== undefined && !outgoing.writing) this.#breakOff(outgoing, new Error("disconnected"));
    this.#faults.delete(peer);
  }

  /** Drops messages that have waited too long, and empty outboxes. Called periodically. */
  expire(nowMs: number): void {
    let dropped = 0;
    for (const [peer, outgoing] of this.#outgoing) {
      if (outgoing.writing) continue;
      dropped += outgoing.outbox.expire(nowMs - OUTBOX_AGE_MS_MAX);
      if (outgoing.outbox.size === 0 && outgoing.writer === undefined) this.#outgoing.delete(peer);
    }
    if (dropped > 0) this.#events.onDropped(dropped);
  }

  /** The disconnected peers that have messages waiting. */
  wanted(): readonly NodeId[] {
    return [...this.#outgoing]
      .filter(([, { outbox, writer }]) => outbox.size > 0 && writer === undefined)
      .map(([id]) => id);
  }

  async #write(peer: NodeId, outgoing: Outgoing): Promise<void> {
    const { outbox } = outgoing;
    try {
      const writer = await this.#writerTo(peer, outgoing);
      for (let next = outbox.shift(); next !== undefined; next = outbox.shift()) {
        const batch: Waiting[] = [next];
        // Batches the waiting frames into one write of about a muxer frame.
        for (let bytes = next.frame.length; bytes < BATCH_BYTES; bytes += next.frame.length) {
          next = outbox.shift();
          if (next === undefined) break;
          batch.push(next);
        }
        await writer.write(batch);
      }
    } catch (error) {
      this.#breakOff(outgoing, error as Error);
    } finally {
      outgoing.writing = false;
    }
    if (outbox.size > 0 && !this.#stopped) setTimeout(() => this.flush(peer), 50).unref();
  }

  /** Frames that may not have been sent are queued for the next stream. Receivers tolerate duplicates. */
  #breakOff(outgoing: Outgoing, reason: Error): void {
    const unsent = outgoing.writer?.abort(reason) ?? [];
    outgoing.writer = undefined;
    if (!this.#stopped) outgoing.outbox.putBack(unsent);
  }

  async #writerTo(peer: NodeId, outgoing: Outgoing): Promise<FrameWriter> {
    const connection = bestConnection(this.#host, peer);
    if (outgoing.writer?.isOpen === true) {
      if (outgoing.connection === connection) return outgoing.writer;
      // A better path has opened. What was written to the old one still arrives.
      outgoing.writer.close();
      outgoing.writer = undefined;
    }
    this.#breakOff(outgoing, new Error("the stream is closed"));
    if (connection === undefined) throw new Error("not connected");
    const stream = await connection.newStream(MESSAGE_PROTOCOL, {
      signal: AbortSignal.timeout(5_000),
      runOnLimitedConnection: true,
    });
    outgoing.writer = new FrameWriter(stream);
    outgoing.connection = connection;
    return outgoing.writer;
  }

  async #read(stream: Stream, from: NodeId | undefined): Promise<void> {
    if (from === undefined) return stream.abort(new Error("not a node of this protocol"));
    const frames = framesOf(stream, { maxDataLength: FRAME_BYTES_MAX, maxBufferSize: STREAM_READ_BUFFER_BYTES_MAX });
    try {
      while (!this.#stopped) {
        const frame = await frames.read();
        const message = decodeMessage(frame.subarray());
        if (message === undefined) this.#fault(from);
        else this.#events.onMessage(from, message);
      }
    } catch (error) {
      // The end of the stream is expected. An oversized frame is the peer's fault.
      const code = (error as { code?: string }).code;
      if (code === "ERR_MSG_DATA_TOO_LONG" || code === "ERR_MSG_LENGTH_TOO_LONG" || code === "ERR_INVALID_MSG_LENGTH") {
        this.#fault(from);
      }
      stream.abort(error as Error);
    }
  }

  #fault(from: NodeId): void {
    const faults = (this.#faults.get(from) ?? 0) + 1;
    this.#faults.set(from, faults);
    this.#events.onFault(from, faults >= PEER_FAULTS_MAX);
  }
}
