/** Fetches the bundles that a node stores without opening them as problems. */
import { monotonicTime } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import { type BundleFiles, fetchBundle, type FetchOptions } from "../bundles/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { backOff, type Pauses } from "./waiting.ts";

export interface BundleSources {
  readonly files: BundleFiles;
  readonly host: Libp2pHost;
  readonly peers: () => readonly NodeId[];
  readonly swarm?: FetchOptions["swarm"];
  /** Searches beyond the connected peers for a node that has a bundle. */
  readonly find?: (bundle: Hash) => void;
}

export class KeptBundles {
  readonly #sources: BundleSources;
  readonly #pauses: Pauses;
  readonly #signal: AbortSignal;
  readonly #keepFromMs = new Map<Hash, number>();
  readonly #keeping = new Map<Hash, Promise<void>>();

  constructor(sources: BundleSources, pauses: Pauses, signal: AbortSignal) {
    this.#sources = sources;
    this.#pauses = pauses;
    this.#signal = signal;
  }

  /**
   * Fetches bundles that are not opened here, after `inMs`. The earliest deadline wins. Resolves when they are
   * complete, or when the node stops.
   */
  async keep(bundles: readonly Hash[], inMs: number, onProgress?: FetchOptions["onProgress"]): Promise<void> {
    const fromMs = monotonicTime() + inMs;
    for (const bundle of bundles) {
      const known = this.#keepFromMs.get(bundle);
      this.#keepFromMs.set(bundle, Math.min(known ?? fromMs, fromMs));
      if (known === undefined)
        this.#keeping.set(
          bundle,
          this.#fetchToKeep(bundle, onProgress)
            .catch(logRoutine(NETWORK_ERRORS, "keep a copy of a bundle"))
            // If it is damaged later, it has to be fetched again.
            .finally(() => this.#keepFromMs.delete(bundle)),
        );
    }
    this.#pauses.endAll();
    for (const bundle of bundles) await this.#keeping.get(bundle);
  }

  /** Fetches now what it has put off. Returns false if nothing is left to fetch. */
  hurry(): boolean {
    const postponed = [...this.#keepFromMs].filter(([, fromMs]) => fromMs > monotonicTime());
    for (const [bundle] of postponed) this.#keepFromMs.set(bundle, 0);
    if (postponed.length > 0) this.#pauses.endAll();
    return this.#keepFromMs.size > 0;
  }

  async #fetchToKeep(bundle: Hash, onProgress: FetchOptions["onProgress"] = () => undefined): Promise<void> {
    const { files, host, peers, swarm, find } = this.#sources;
    const signal = this.#signal;
    const leftMs = (): number => (this.#keepFromMs.get(bundle) ?? 0) - monotonicTime();
    for (let failures = 0; !(await files.isComplete(bundle)); signal.throwIfAborted()) {
      if (leftMs() > 0) {
        await this.#pauses.wait(leftMs());
        continue;
      }
      if (
        await fetchBundle(bundle, { files, host, sources: peers, swarm, signal, onProgress }).catch(
          logRoutine(NETWORK_ERRORS, "download a bundle", false),
        )
      )
        return;
      find?.(bundle);
      await this.#pauses.wait(backOff(failures));
      failures += 1;
    }
  }
}
