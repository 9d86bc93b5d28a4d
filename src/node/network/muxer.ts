/**
 * Yamux, tuned for many small messages on connections that last for hours. js-yamux answers every frame with a window
 * update, which doubles the traffic; here the update waits until a quarter of the smallest window has been read. Pings
 * use the muxer, because libp2p's own ping opens a stream.
 */
import type { Connection, MessageStream, StreamMuxerFactory } from "@libp2p/interface";
import type { Ping } from "@libp2p/ping";
import { yamux } from "@libp2p/yamux";
import { currentTime, setTimeout, timeoutSignal } from "../../../system/clock/index.ts";
import type { Pieces } from "./encryption.ts";
import { STREAM_READ_BUFFER_BYTES_MAX, STREAM_WRITE_BUFFER_BYTES_MAX } from "./limits.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";

type Muxer = ReturnType<ReturnType<ReturnType<typeof yamux>>["createStreamMuxer"]>;
type MuxedStream = ReturnType<Muxer["onCreateStream"]>;

/** The longest possible timer. Streams live as long as their connection, and our own pings detect dead ones. */
const NEVER_MS = 2 ** 31 - 1;
/** A window is 256 KiB at least (Yamux specification, "Flow Control"). */
const RENEWED_BYTES = 64 * 1024;

export function thriftyYamux(): () => StreamMuxerFactory {
  const make = yamux({
    // Pings only once, at the start, because window growth depends on the round trip.
    keepAliveInterval: NEVER_MS,
    streamOptions: {
      maxReadBufferLength: STREAM_READ_BUFFER_BYTES_MAX,
      maxWriteBufferLength: STREAM_WRITE_BUFFER_BYTES_MAX,
      maxStreamWindowSize: 4 * 1024 * 1024,
      inactivityTimeout: NEVER_MS,
    },
  });
  return () => {
    const factory = make();
    const createMuxer = factory.createStreamMuxer.bind(factory);
    factory.createStreamMuxer = (connection: MessageStream) =>
      trackLastReceive(withQuietEnd(withThrift(createMuxer(withWholeWrites(withQuietReads(connection))))), connection);
    return factory;
  };
}

const heard = new WeakMap<object, { atMs: number }>();

function trackLastReceive(muxer: Muxer, connection: MessageStream): Muxer {
  const last = { atMs: currentTime() };
  heard.set(muxer, last);
  connection.addEventListener("message", () => (last.atMs = currentTime()));
  return muxer;
}

/** When the last bytes arrived on the connection. */
export function lastHeardMs(connection: Connection): number {
  return heard.get(muxerOf(connection) ?? connection)?.atMs ?? currentTime();
}

/** Raises Yamux's limit of 1,000 streams each way, for one trusted peer. */
export function allowStreams(connection: Connection, count: number): void {
  // These fields are private to Yamux; `test/src/node/network/guest-pipes.test.ts` fails if they change.
  Object.assign(muxerOf(connection) ?? {}, { maxInboundStreams: count, maxOutboundStreams: count });
}

/** libp2p does not expose it; `test/src/node/network/muxer.test.ts` fails if it moves. */
function muxerOf(connection: Connection): Partial<Muxer> | undefined {
  return (connection as unknown as { readonly muxer?: Partial<Muxer> }).muxer;
}

interface NoiseDecoder {
  lengthDecoder(buffer: { readonly byteLength: number; getUint16(offset: number): number }): number;
}

/**
 * Noise detects the end of each read by throwing an error with a stack trace, which costs a twentieth of a node's time.
 * This decoder returns 0 for an incomplete length, and Noise still waits for its two bytes.
 */
function withQuietReads(connection: MessageStream): MessageStream {
  // This field is private to Noise; `test/src/node/network/muxer.test.ts` fails if it changes.
  const { decoder } = connection as unknown as { readonly decoder?: NoiseDecoder };
  if (decoder !== undefined) decoder.lengthDecoder = (buffer) => (buffer.byteLength < 2 ? 0 : buffer.getUint16(0));
  return connection;
}

/**
 * Noise hands over a frame and its length separately, and TCP makes a system call for each. Joined, they take one call
 * and one packet.
 */
function withWholeWrites(connection: MessageStream): MessageStream {
  // This method is private to Noise; `test/src/node/network/muxer.test.ts` fails if it changes.
  const noise = connection as unknown as { encrypt?: (chunk: Pieces) => Pieces };
  const encrypt = noise.encrypt?.bind(noise);
  if (encrypt !== undefined) noise.encrypt = (chunk) => encrypt(chunk).subarray();
  return connection;
}

function withThrift(muxer: Muxer): Muxer {
  const create = muxer.onCreateStream.bind(muxer);
  const accept = muxer.onRemoteStream.bind(muxer);
  muxer.onCreateStream = () => renewingLate(create());
  muxer.onRemoteStream = (stream) => accept(renewingLate(stream));
  return muxer;
}

/**
 * A write to a dead connection throws. js-yamux makes two such writes outside any `try`, which would end the process:
 * it opens a stream in a microtask, and sends its goodbye in a listener.
 */
function withQuietEnd(muxer: Muxer): Muxer {
  const create = muxer.onCreateStream.bind(muxer);
  const abort = muxer.abort.bind(muxer);
  muxer.abort = (reason) => {
    try {
      abort(reason);
    } catch (error) {
      // The close frame comes last, when all streams have ended.
      logRoutine(NETWORK_ERRORS, "send a close frame")(error);
    }
  };
  muxer.onCreateStream = () => {
    const stream = create();
    const renew = stream.sendWindowUpdate.bind(stream);
    stream.sendWindowUpdate = () => {
      try {
        renew();
      } catch (error) {
        muxer.abort(error as Error);
      }
    };
    return stream;
  };
  return muxer;
}

function renewingLate(stream: MuxedStream): MuxedStream {
  let unrenewedBytes = 0;
  const handle = stream.handleData.bind(stream);
  const renew = stream.sendWindowUpdate.bind(stream);
  stream.handleData = (frame) => {
    unrenewedBytes += frame.header.length;
    handle(frame);
  };
  stream.sendWindowUpdate = () => {
    // Before that, the update also opens or accepts the stream.
    if (isEstablished(stream) && unrenewedBytes < RENEWED_BYTES) return;
    renew();
    // A paused stream does not renew its window until it resumes.
    if (isEstablished(stream)) unrenewedBytes = 0;
  };
  return stream;
}

/** `StreamState.Established`, which js-yamux does not export. */
const ESTABLISHED = 3;

function isEstablished({ state }: { readonly state: number }): boolean {
  return state === ESTABLISHED;
}

/**
 * The round trip in milliseconds; by libp2p's own ping where the muxer has none. @throws when there is no answer in
 * time
 */
export async function pingOver(connection: Connection, timeoutMs: number, byStream: Ping): Promise<number> {
  const muxer = muxerOf(connection);
  if (muxer?.ping === undefined)
    return await byStream.ping(connection.remotePeer, { signal: timeoutSignal(timeoutMs) });
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(() => late.reject(new PeerError("no answer")), timeoutMs).unref();
  try {
    // Without a signal: js-yamux would forget that it asked, and close a connection whose answer comes late.
    return await Promise.race([muxer.ping(), late.promise]);
  } finally {
    clearTimeout(timer);
  }
}
