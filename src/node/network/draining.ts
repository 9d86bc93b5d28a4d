/** Waits for a stream's write buffer. */
import type { Stream } from "@libp2p/interface";
import { setTimeout } from "../../../system/clock/index.ts";
import { WRITE_STALL_MS_MAX } from "./limits.ts";
import { PeerError } from "../../../system/errors/index.ts";

/** `Stream.onDrain` resolves immediately on every call after the first, so this listens for the event directly. */
export async function drained(stream: Stream): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const onClose = (): void => reject(new PeerError("the stream was closed"));
  const onDrain = (): void => resolve();
  const timer = setTimeout(() => reject(new PeerError("the peer reads nothing")), WRITE_STALL_MS_MAX);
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
