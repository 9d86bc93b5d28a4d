/**
 * Writes frames to one stream. There is one writer per stream, because `lpStream` adds listeners when it is created. A
 * stream emits `drain` while megabytes may still be in its own buffer, and is aborted when that overflows, so the
 * writer waits for room.
 */
import type { Stream } from "@libp2p/interface";
import { type Frames, framesOf } from "./frames.ts";
import { FRAME_BYTES_MAX, STREAM_WRITE_BUFFER_BYTES_MAX, WRITE_STALL_MS_MAX } from "./limits.ts";
import type { Waiting } from "./outbox.ts";

export class FrameWriter {
  readonly #stream: Stream;
  readonly #frames: Frames;
  /** The frames written to the stream since its buffer was last empty. */
  #unsent: Waiting[] = [];

  constructor(stream: Stream) {
    this.#stream = stream;
    this.#frames = framesOf(stream, { maxDataLength: FRAME_BYTES_MAX });
  }

  get isOpen(): boolean {
    return this.#stream.status === "open" && this.#stream.writeStatus === "writable";
  }

  /** @throws when the stream breaks, or the peer reads nothing for `WRITE_STALL_MS_MAX` */
  async write(batch: readonly Waiting[]): Promise<void> {
    const bytes = batch.reduce((sum, { frame }) => sum + frame.length, 0);
    this.#unsent.push(...batch);
    await this.#waitForRoom(bytes);
    await this.#frames.writeV(
      batch.map(({ frame }) => frame),
      STALL,
    );
    if (this.#stream.writeBufferLength === 0) this.#unsent = [];
  }

  /** Ends the stream after everything that was written. */
  close(): void {
    this.#stream.close(STALL).catch((error: unknown) => this.#stream.abort(error as Error));
  }

  /** Aborts the stream, and returns the frames that may not have been sent, oldest first. */
  abort(reason: Error): readonly Waiting[] {
    this.#stream.abort(reason);
    const unsent = this.#unsent;
    this.#unsent = [];
    return unsent;
  }

  async #waitForRoom(bytes: number): Promise<void> {
    const room = Math.max(0, STREAM_WRITE_BUFFER_BYTES_MAX - bytes - FRAME_BYTES_MAX / 2);
    while (this.#stream.writeBufferLength > room) await drained(this.#stream);
  }
}

/** libp2p reads the signal only when the stream is full. Creating one per message would keep thousands of timers. */
const STALL = {
  get signal(): AbortSignal {
    return AbortSignal.timeout(WRITE_STALL_MS_MAX);
  },
};

/** `Stream.onDrain` resolves immediately on every call after the first, so this listens for the event directly. */
export async function drained(stream: Stream): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const onClose = (): void => reject(new Error("the stream was closed"));
  const onDrain = (): void => resolve();
  const timer = setTimeout(() => reject(new Error("the peer reads nothing")), WRITE_STALL_MS_MAX);
  stream.addEventListener("drain", onDrain);
  stream.addEventListener("close", onClose);
  try {
    if (stream.status !== "open") onClose();
    await promise;
    // The stream flushes its buffer after this event.
    await new Promise((next) => setImmediate(next));
  } finally {
    clearTimeout(timer);
    stream.removeEventListener("drain", onDrain);
    stream.removeEventListener("close", onClose);
  }
}
