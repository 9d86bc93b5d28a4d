/** The parts that this node has lately sent or received, which any peer may refer to by name. */
import type { Name } from "./frames.ts";
import type { Part } from "./parts.ts";
import { Recent } from "./recent.ts";

/** Room for five of the largest messages. A part that is forgotten too early is simply sent again. */
const CACHE_BYTES_MAX = 32 * 1024 * 1024;
/** What an entry costs besides its bytes. */
export const ENTRY_BYTES = 400;
/** Twice the longest pause between two retries. */
export const REMEMBERED_MS = 60_000;

export interface Compression {
  compress(bytes: Uint8Array): Uint8Array;
  /** Returns undefined if the input is invalid, or would grow beyond `bytesMax`. */
  decompress(packed: Uint8Array, bytesMax: number): Uint8Array | undefined;
}

interface Cached {
  readonly bytes: Uint8Array;
  /** Whether it came from a peer. */
  readonly isReceived: boolean;
  /** The compressed bytes, or `bytes` itself if those are no shorter. */
  readonly packed?: Uint8Array;
}

export class PartCache {
  readonly #parts = new Recent<Name, Cached>(CACHE_BYTES_MAX, REMEMBERED_MS);
  readonly #compression: Compression | undefined;

  constructor(compression: Compression | undefined) {
    this.#compression = compression;
  }

  get(name: Name): Cached | undefined {
    return this.#parts.get(name);
  }

  keep(name: Name, cached: Cached, nowMs: number): Cached {
    const { bytes, packed = bytes } = cached;
    this.#parts.set(name, cached, nowMs, ENTRY_BYTES + bytes.length + (packed === bytes ? 0 : packed.length));
    return cached;
  }

  /** Keeps a part that is about to be sent, and returns the bytes to send. They are compressed if they are shorter. */
  prepare(part: Part, shouldCompress: boolean, nowMs: number): Uint8Array {
    // A view would keep its whole message in memory.
    const cached = this.get(part.name) ?? { bytes: new Uint8Array(part.bytes), isReceived: false };
    if (!shouldCompress || !part.mayCompress) return this.keep(part.name, cached, nowMs).bytes;
    const compressed = cached.packed ?? this.#compression?.compress(cached.bytes) ?? cached.bytes;
    const packed = compressed.length < cached.bytes.length ? compressed : cached.bytes;
    this.keep(part.name, { ...cached, packed }, nowMs);
    return packed;
  }

  expire(nowMs: number): void {
    this.#parts.expire(nowMs);
  }
}
