/**
 * Keeps uploads from filling the queues between two nodes, where heartbeats would wait behind them. TCP sends until the
 * router's buffer overflows, which at home holds seconds. Here a connection may have only as many bytes unconfirmed as
 * it delivers in a round trip plus `QUEUE_MS`. The answer to a ping confirms everything that was written before it.
 */
import type { Connection, Stream } from "@libp2p/interface";
import type { Host } from "../network/host.ts";
import { BUNDLE_READ_TIMEOUT_MS } from "../network/limits.ts";
import { pingOver } from "../network/muxer.ts";

/** The delay that uploads may add to other messages. */
const QUEUE_MS = 50;
const SLICE_BYTES = 16 * 1024;
const WINDOW_BYTES = { min: 2 * SLICE_BYTES, max: 2 * 1024 * 1024 };
/** The delivery rate is the best of so many samples, each at least `SAMPLE_MS` long. */
const SAMPLES = 6;
const SAMPLE_MS = 150;

export class Pacer {
  readonly #ping: () => Promise<number>;
  #writtenBytes = 0;
  #confirmedBytes = 0;
  #confirming: Promise<void> | undefined;
  #roundTripMs = Number.POSITIVE_INFINITY;
  #sample = { sinceMs: 0, bytes: 0 };
  #bytesPerMs: readonly number[] = [];

  /** `ping` resolves to the round trip in milliseconds. */
  constructor(ping: () => Promise<number>) {
    this.#ping = ping;
  }

  /** @throws if the stream breaks or the peer stops answering. */
  async write(stream: Pick<Stream, "send">, bytes: Uint8Array): Promise<void> {
    for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
      while (this.#writtenBytes - this.#confirmedBytes >= this.#windowBytes()) await this.#confirm();
      const slice = bytes.subarray(at, at + SLICE_BYTES);
      stream.send(slice);
      this.#writtenBytes += slice.length;
      // Asking when half of the window is used keeps the line busy while the answer is on its way.
      if (this.#writtenBytes - this.#confirmedBytes >= this.#windowBytes() / 2) this.#confirm().catch(() => undefined);
    }
  }

  #windowBytes(): number {
    // The first answer measures the round trip of the empty line.
    if (this.#roundTripMs === Number.POSITIVE_INFINITY) return 0;
    // Only one ping is under way at a time, so a byte is confirmed after one to two round trips.
    const bytes = Math.max(0, ...this.#bytesPerMs) * (2 * this.#roundTripMs + QUEUE_MS);
    return Math.min(WINDOW_BYTES.max, Math.max(WINDOW_BYTES.min, bytes));
  }

  async #confirm(): Promise<void> {
    this.#confirming ??= this.#ask().finally(() => (this.#confirming = undefined));
    await this.#confirming;
  }

  async #ask(): Promise<void> {
    const askedBytes = this.#writtenBytes;
    this.#roundTripMs = Math.min(await this.#ping(), this.#roundTripMs);
    this.#confirmedBytes = askedBytes;
    const nowMs = performance.now();
    const { sinceMs, bytes } = this.#sample;
    if (nowMs - sinceMs < SAMPLE_MS) return;
    this.#bytesPerMs = [(askedBytes - bytes) / (nowMs - sinceMs), ...this.#bytesPerMs].slice(0, SAMPLES);
    this.#sample = { sinceMs: nowMs, bytes: askedBytes };
  }
}

const pacers = new WeakMap<Connection, Pacer>();

/** All uploads on one connection share a pacer. */
export function pacerOf(host: Host, connection: Connection): Pacer {
  const pacer =
    pacers.get(connection) ??
    new Pacer(async () => await pingOver(connection, BUNDLE_READ_TIMEOUT_MS, host.services.ping));
  pacers.set(connection, pacer);
  return pacer;
}
