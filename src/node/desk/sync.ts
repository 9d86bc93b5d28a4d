/** Synchronizes the organizers' shared map: each machine compares digests with the others and fetches newer entries. */
import type { ContestId, Hash, NodeId } from "../../../protocol/model/index.ts";
import type { Host } from "../network/host.ts";
import { requestSharedNotes, requestSharedNotesDigest } from "../sages/index.ts";
import type { LwwMap } from "./lww-map.ts";

/** While a page is open, one organizer's change reaches the others within a second. */
const WATCHED_INTERVAL_MS = 300;
/** Without an open page, synchronizing only guards against losing a machine. */
const IDLE_INTERVAL_MS = 10_000;
/** A machine that has never answered runs an older version, or does not know of its authority. */
const SILENT_MS = 15_000;

export interface LwwMapSyncOptions {
  readonly desk: LwwMap;
  readonly host: Host;
  readonly contest: ContestId;
  /** The other organizers' machines. Empty if this node is not an organizer's. */
  readonly others: () => readonly NodeId[];
}

export class LwwMapSync {
  readonly #options: LwwMapSyncOptions;
  /** Machines that did not answer, and when to try them again. */
  readonly #silent = new Map<NodeId, number>();
  /** The digest last fetched from each machine. A full map may never match it, so it is fetched only once. */
  readonly #taken = new Map<NodeId, Hash>();
  readonly #answered = new Set<NodeId>();
  #watchers = 0;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(options: LwwMapSyncOptions) {
    this.#options = options;
  }

  start(): void {
    this.#schedule();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** Synchronizes quickly until the returned function is called. */
  watch(): () => void {
    this.#watchers += 1;
    if (this.#watchers === 1) this.#schedule(0);
    return () => {
      this.#watchers -= 1;
    };
  }

  #schedule(inMs = this.#watchers > 0 ? WATCHED_INTERVAL_MS : IDLE_INTERVAL_MS): void {
    clearTimeout(this.#timer);
    if (this.#isStopped) return;
    this.#timer = setTimeout(() => void this.#syncWithPeers(), inMs);
    this.#timer.unref();
  }

  async #syncWithPeers(): Promise<void> {
    const nowMs = performance.now();
    const asked = this.#options.others().filter((id) => (this.#silent.get(id) ?? 0) <= nowMs);
    // One unreachable machine does not stop the others from being asked.
    await Promise.allSettled(asked.map(async (id) => await this.#ask(id)));
    this.#schedule();
  }

  async #ask(id: NodeId): Promise<void> {
    const { desk, host, contest } = this.#options;
    const digest = await requestSharedNotesDigest(host, contest, id);
    if (digest === undefined) {
      if (!this.#answered.has(id)) this.#silent.set(id, performance.now() + SILENT_MS);
      return;
    }
    this.#answered.add(id);
    if (digest === desk.digest() || digest === this.#taken.get(id)) return;
    const entries = await requestSharedNotes(host, contest, id);
    if (entries === undefined) return;
    await desk.merge(entries);
    this.#taken.set(id, digest);
  }
}
