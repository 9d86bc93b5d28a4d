/**
 * `/dikast/guests/1`: a byte stream on which one of the organizer's machines passes guests' HTTP requests to another.
 * It uses the nodes' own connection, so it needs no further port, and Noise says who is at the other end.
 *
 * Such a stream is called a pipe. Noise is the handshake that encrypts and authenticates libp2p's connections.
 */
import { Duplex } from "node:stream";
import type { Connection, Stream } from "@libp2p/interface";
import { setInterval, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "./host.ts";
import { allowStreams, lastHeardMs, pingOver } from "./muxer.ts";
import { directConnection } from "./paths.ts";
import { nodeIdOf } from "./peer-ids.ts";

const PROTOCOL = "/dikast/guests/1";
/** One for each of a host's open pages, and as many requests again. */
const PIPES_MAX = 4_000;
/** The node's other protocols keep the room that they have on any connection. */
const STREAMS_MAX = PIPES_MAX + 1_000;
/**
 * Guests wait on a pipe, so a machine that has lost its power is given up sooner than its connection. The silence is
 * counted in ticks and not by the clock, so that a pause of this process is not taken for it.
 */
const SILENCE = { tickMs: 1_000, pingTicks: 2, deadTicks: 7 };
const OPEN_MS_MAX = 5_000;

/** Returns what takes this peer's pipe, or undefined to refuse it. */
export type PipeTaker = (peer: NodeId) => ((pipe: Duplex) => void) | undefined;

export class GuestPipes {
  readonly #host: Libp2pHost;
  #taker: PipeTaker | undefined;
  /** The pipes that this node has opened. */
  readonly #opened = new Map<Connection, Set<Duplex>>();
  /** When each connection that was given up had last been heard. Any further byte revives it. */
  readonly #givenUp = new WeakMap<Connection, number>();

  constructor(host: Libp2pHost) {
    this.#host = host;
  }

  async start(): Promise<void> {
    const accept = (stream: Stream, connection: Connection): void => {
      const peer = nodeIdOf(connection.remotePeer);
      const take = peer && this.#taker?.(peer);
      if (take === undefined) return stream.abort(new PeerError("this peer may not pass on guests' requests"));
      allowStreams(connection, STREAMS_MAX);
      take(new Pipe(stream));
    };
    await this.#host.handle(PROTOCOL, accept, { maxInboundStreams: PIPES_MAX, maxOutboundStreams: PIPES_MAX });
  }

  /** Undefined refuses all further pipes. */
  serve(taker: PipeTaker | undefined): void {
    this.#taker = taker;
  }

  reaches(peer: NodeId): boolean {
    return this.#connectionTo(peer) !== undefined;
  }

  /** @throws if the peer does not answer, or is of a release without pipes */
  async open(peer: NodeId): Promise<Duplex> {
    const connection = this.#connectionTo(peer);
    if (connection === undefined) throw new PeerError("the peer is not connected");
    allowStreams(connection, STREAMS_MAX);

    const heardMs = lastHeardMs(connection);
    const signal = timeoutSignal(OPEN_MS_MAX);
    const stream = await connection.newStream(PROTOCOL, { signal }).catch((error: unknown) => {
      if (signal.aborted) this.#givenUp.set(connection, heardMs);
      throw error;
    });

    const pipe = new Pipe(stream);
    const pipes = this.#opened.get(connection) ?? this.#watch(connection);
    pipes.add(pipe);
    return pipe.on("close", () => pipes.delete(pipe));
  }

  /** The direct connection to the peer, unless it was given up and has been silent since. */
  #connectionTo(peer: NodeId): Connection | undefined {
    const connection = directConnection(this.#host, peer);
    return connection && this.#givenUp.get(connection) !== lastHeardMs(connection) ? connection : undefined;
  }

  /**
   * Returns a new set for the connection's pipes, and ends them when it falls silent. The watch ends with the last
   * pipe.
   */
  #watch(connection: Connection): Set<Duplex> {
    const pipes = new Set<Duplex>();
    let heardMs = lastHeardMs(connection);
    let silentTicks = 0;
    const onTick = (): void => {
      silentTicks = lastHeardMs(connection) === heardMs ? silentTicks + 1 : 0;
      heardMs = lastHeardMs(connection);
      if (silentTicks === SILENCE.pingTicks)
        pingOver(connection, OPEN_MS_MAX, this.#host.services.ping).catch(logRoutine(NETWORK_ERRORS, "ping a peer"));

      const isDead = silentTicks >= SILENCE.deadTicks;
      if (isDead) this.#givenUp.set(connection, heardMs);
      if (!isDead && pipes.size > 0) return;
      clearInterval(timer);
      this.#opened.delete(connection);
      for (const pipe of pipes) pipe.destroy();
    };
    const timer = setInterval(onTick, SILENCE.tickMs).unref();
    this.#opened.set(connection, pipes);
    return pipes;
  }
}

/** A libp2p stream that Node's HTTP client and server can use as their socket. */
class Pipe extends Duplex {
  readonly #stream: Stream;

  constructor(stream: Stream) {
    super({ allowHalfOpen: false });
    this.#stream = stream;
    stream.addEventListener("message", ({ data }) => {
      // A full buffer pauses the stream, until `_read` resumes it.
      if (!this.push(data.subarray()) && stream.readStatus === "readable") stream.pause();
    });
    stream.addEventListener("end", () => this.push(null));
    // After an orderly close, the reader may still be catching up.
    stream.addEventListener("close", () => {
      if (!this.writableEnded) this.destroy();
    });
  }

  override _read(): void {
    if (this.#stream.readStatus === "paused") this.#stream.resume();
  }

  /** An HTTP message's head and its body travel in one frame. */
  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: (error?: Error) => void): void {
    try {
      if (this.#stream.send(Buffer.concat(chunks.map(({ chunk }) => chunk)))) return done();
      this.#stream.onDrain().then(() => done(), done);
    } catch (error) {
      done(error as Error);
    }
  }

  override _final(done: (error?: Error) => void): void {
    this.#stream.close().then(() => done(), done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#stream.abort(error ?? new Error("done"));
    done(error);
  }

  /** HTTP calls these on its sockets. A pipe lasts as long as its connection, which has its own pings. */
  setTimeout(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}
