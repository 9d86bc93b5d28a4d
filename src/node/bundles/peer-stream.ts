/**
 * One stream to one peer during the download of a bundle: a request, its reply, and then the chunks.
 *
 * A bundle has a problem's or a compiler's files. It travels in chunks, and its index lists their hashes.
 */
import type { Stream } from "@libp2p/interface";
import { setTimeout, timeoutSignal } from "../../../system/clock/index.ts";
import { PeerError } from "../../../system/errors/index.ts";
import { codec, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import { type Frames, framesOf } from "../network/frames.ts";
import type { Libp2pHost } from "../network/host.ts";
import { BUNDLE_CHUNK_BYTES, BUNDLE_READ_TIMEOUT_MS } from "../network/limits.ts";
import { bestConnection } from "../network/paths.ts";
import { answer, ANSWER_BYTES_MAX, BUNDLE_PROTOCOL, question } from "./wire.ts";

/** Less than this is no progress, so a peer that trickles bytes is given up. */
const PROGRESS_BYTES = 8 * 1024;

export class PeerStream {
  readonly #stream: Stream;
  readonly #frames: Frames;
  readonly #signal: AbortSignal;

  private constructor(stream: Stream, signal: AbortSignal) {
    this.#stream = stream;
    this.#signal = signal;
    const frameBytesMax = Math.max(ANSWER_BYTES_MAX, BUNDLE_CHUNK_BYTES);
    this.#frames = framesOf(stream, { maxDataLength: frameBytesMax, maxBufferSize: 8 * frameBytesMax });
  }

  static async open(
    peer: NodeId,
    { host, signal }: { readonly host: Libp2pHost; readonly signal: AbortSignal },
  ): Promise<PeerStream> {
    const connection = bestConnection(host, peer);
    if (connection === undefined) throw new PeerError("not connected");
    const openSignal = AbortSignal.any([signal, timeoutSignal(BUNDLE_READ_TIMEOUT_MS)]);
    const stream = await connection.newStream(BUNDLE_PROTOCOL, { signal: openSignal, runOnLimitedConnection: true });
    return new PeerStream(stream, signal);
  }

  /**
   * Requests the chunks with the numbers in `wanted`. The reply says which of them follow, and is undefined if it is
   * malformed. `index` also asks for the index, and `insist` for chunks that the peer would leave to others to send.
   */
  async ask(
    bundle: Hash,
    wanted: readonly number[],
    flags: { readonly index: boolean; readonly insist: boolean },
  ): Promise<codec.ShapeOf<typeof answer> | undefined> {
    const options = { signal: this.#withTimeout() };
    await this.#frames.write(codec.encode(question, { bundle, wanted, ...flags }), options);
    const frame = await this.#frames.read(options);
    return codec.decode(answer, frame.subarray(), ANSWER_BYTES_MAX);
  }

  /** Reads the next chunk. It may take minutes on a slow link, as long as its bytes keep arriving. */
  async chunk(onProgress: () => void): Promise<Uint8Array> {
    const stalled = new AbortController();
    const startTimer = (): NodeJS.Timeout => setTimeout(() => stalled.abort(), BUNDLE_READ_TIMEOUT_MS);
    let timer = startTimer();
    let bytes = 0;
    const onBytes = ({ data }: { readonly data: { readonly byteLength: number } }): void => {
      bytes += data.byteLength;
      if (bytes < PROGRESS_BYTES) return;
      bytes = 0;
      clearTimeout(timer);
      timer = startTimer();
      onProgress();
    };
    this.#stream.addEventListener("message", onBytes);
    try {
      return (await this.#frames.read({ signal: AbortSignal.any([this.#signal, stalled.signal]) })).subarray();
    } finally {
      clearTimeout(timer);
      this.#stream.removeEventListener("message", onBytes);
    }
  }

  close(): void {
    this.#stream.abort(new Error("done"));
  }

  #withTimeout(): AbortSignal {
    return AbortSignal.any([this.#signal, timeoutSignal(BUNDLE_READ_TIMEOUT_MS)]);
  }
}
