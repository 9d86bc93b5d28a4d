/**
 * Rations secret tests for nodes that cannot open them yet. Such a node never insists. It wants its copy for later: to
 * judge once it has solved the problem, to upsolve, or to supply a machine that takes the contest over.
 */
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { Pacer } from "../../../sessions/sending/index.ts";

/** So many nodes get a bundle from the sage without waiting, so that it survives the loss of the sage and one more. */
const RECOVERY_COPIES = 2;
/** The share of an idle uplink that all further copies get together. */
const SPARE_SHARE = 0.05;

type Uplink = Pick<Pacer, "claimedBytesPerSecond" | "isSaturated">;

export class SpareCopies {
  /** The contest's locked bundles bound this. */
  readonly #keepers = new Map<Hash, Set<NodeId>>();
  #freeAtMs = 0;

  /** Returns whether a sage may send the peer so many bytes of the bundle now, and counts them if so. */
  take(bundle: Hash, peer: NodeId, bytes: number, uplink: Uplink, nowMs: number): boolean {
    const keepers = this.#keepers.get(bundle) ?? new Set();
    this.#keepers.set(bundle, keepers);
    if (keepers.size < RECOVERY_COPIES) keepers.add(peer);
    const isSpare = nowMs >= this.#freeAtMs && !uplink.isSaturated(nowMs);
    if (!isSpare && !keepers.has(peer)) return false;
    const restMs = (1000 * bytes) / (SPARE_SHARE * uplink.claimedBytesPerSecond);
    this.#freeAtMs = Math.max(this.#freeAtMs, nowMs + restMs);
    return true;
  }
}

/** The pause between two attempts to get a spare copy. It grows with the contest, because every node asks. */
export function spareRetryMs(contestants: number, fraction: number): number {
  return 1_000 + 500 * contestants * fraction;
}
