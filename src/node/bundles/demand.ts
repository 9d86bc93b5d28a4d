/**
 * Decides when a sage stops leaving a downloader to its peers, whose lines may be much slower than its own.
 *
 * Suppose that one copy takes the sage 10 s. It could serve four nodes in 40 s, and thirty in 300 s. After the first
 * copy it waits for a fifth of that time, and then serves those that still ask. Slow peers thus cost the four at most
 * 8 s, and thirty equal nodes have finished long before their minute is over.
 */
import { currentTime } from "../../../system/clock/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";

/** So many peers can share a sage's uplink, and still get more from it than from most contestants. */
const SERVED_PEERS_MAX = 2;
const WAITING_SHARE = 1 / 5;
/** However small a bundle is, a crowd needs about this long for each of its nodes to pass it around. */
const SPREADING_MS_PER_PEER = 300;
/** A peer that still lacks chunks asks again within this time. */
const ASKING_MS = 5_000;

interface Downloader {
  readonly sinceMs: number;
  answeredMs: number;
  openRequests: number;
  /** The most peers that it has downloaded with, itself included. */
  crowd: number;
  readonly bundleBytes: Map<Hash, number>;
}

export class Demand {
  /** Bounded by the peers that were connected within `ASKING_MS`. */
  readonly #downloaders = new Map<string, Downloader>();

  /** A peer asks for chunks of a bundle that this node has. Call the returned function once it has its answer. */
  begin(peer: string, bundle: { readonly id: Hash; readonly length: number }): () => void {
    const nowMs = currentTime();
    for (const [other, { openRequests, answeredMs }] of this.#downloaders)
      if (openRequests === 0 && nowMs - answeredMs >= ASKING_MS) this.#downloaders.delete(other);
    const downloader = this.#downloaders.get(peer) ?? {
      sinceMs: nowMs,
      answeredMs: nowMs,
      openRequests: 0,
      crowd: 0,
      bundleBytes: new Map<Hash, number>(),
    };
    this.#downloaders.set(peer, downloader);
    downloader.openRequests += 1;
    downloader.crowd = Math.max(downloader.crowd, this.#downloaders.size);
    downloader.bundleBytes.set(bundle.id, bundle.length);
    return () => {
      downloader.openRequests -= 1;
      downloader.answeredMs = currentTime();
    };
  }

  /** Whether the peer also gets the chunks that others have. `bytesPerMs` is the rate of the sage's uplink. */
  isServedInFull(peer: string, bytesPerMs: number): boolean {
    const downloader = this.#downloaders.get(peer);
    if (downloader === undefined) return false;
    if (this.#downloaders.size <= SERVED_PEERS_MAX) return true;
    const { sinceMs, crowd, bundleBytes } = downloader;
    const copyMs = [...bundleBytes.values()].reduce((sum, bytes) => sum + bytes, 0) / bytesPerMs;
    return currentTime() - sinceMs >= copyMs + crowd * Math.max(WAITING_SHARE * copyMs, SPREADING_MS_PER_PEER);
  }
}
