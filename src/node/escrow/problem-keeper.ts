/**
 * Finds a connected machine that has all of the problems' files. The escrow has only their keys, and nodes download
 * the files later. Until one has them, a recovered machine could judge nothing.
 */
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import { askForHolding, type BundleFiles } from "../bundles/index.ts";
import type { Libp2pHost } from "../network/host.ts";

export interface ProblemBundles {
  readonly files: BundleFiles;
  /** These change when the organizer replaces tests. */
  readonly needed: () => readonly Hash[];
}

export class ProblemKeeper {
  readonly #host: Libp2pHost;
  readonly #bundles: ProblemBundles;
  #found: { readonly peer: NodeId; readonly bundles: readonly Hash[] } | undefined;
  #turn = 0;
  #isAsking = false;

  constructor(host: Libp2pHost, bundles: ProblemBundles) {
    this.#host = host;
    this.#bundles = bundles;
  }

  isAmong(peers: ReadonlySet<NodeId>): boolean {
    const found = this.#found;
    if (found === undefined || !peers.has(found.peer)) return false;
    return this.#bundles.needed().every((bundle) => found.bundles.includes(bundle));
  }

  /** Asks the next peer, unless one is known. Call this regularly. */
  async lookAmong(peers: ReadonlySet<NodeId>): Promise<void> {
    if (this.#isAsking || this.isAmong(peers)) return;
    const peer = [...peers][this.#turn % peers.size];
    if (peer === undefined) return;
    this.#turn += 1;
    this.#isAsking = true;
    try {
      const bundles = this.#bundles.needed();
      if (await this.#hasAll(peer, bundles)) this.#found = { peer, bundles };
    } finally {
      this.#isAsking = false;
    }
  }

  async #hasAll(peer: NodeId, bundles: readonly Hash[]): Promise<boolean> {
    const counts = await askForHolding(this.#host, peer, bundles);
    if (counts === undefined) return false;
    for (const [at, bundle] of bundles.entries())
      if (counts[at] !== (await this.#bundles.files.index(bundle))?.index.chunkHashes.length) return false;
    return true;
  }
}
