/** Each of the organizer's machines asks the others what has changed on their desks, and who is online there. */
import { monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import type { ContestId, NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { serveChanges } from "./exchange.ts";
import { Follower } from "./follower.ts";
import type { LwwMap } from "./lww-map.ts";
import { Presence } from "./presence.ts";

/** While a page is open, one organizer's change reaches the others within a second. */
const WATCHED_INTERVAL_MS = 300;
/** Without an open page, synchronizing only guards against losing a machine. */
const IDLE_INTERVAL_MS = 10_000;
/** A machine that has never answered may not know of its authority. */
const SILENT_MS = 15_000;
/** The organizer's page reads who is online every few seconds. */
const ONLINE_INTERVAL_MS = 2_000;

export interface LwwMapSyncOptions {
  readonly desk: LwwMap;
  readonly host: Libp2pHost;
  readonly contest: ContestId;
  /** The other organizers' machines. Empty if this node is not an organizer's. */
  readonly others: () => readonly NodeId[];
}

interface Peer {
  readonly desk: Follower;
  readonly online: Follower;
  hasAnswered: boolean;
  /** The request in progress, which resolves with whether the machine has answered. */
  asking?: Promise<boolean> | undefined;
  /** When to ask again for its desk, and for who is online. */
  dueMs: number;
  onlineDueMs: number;
}

export class LwwMapSync {
  readonly presence = new Presence(() => this.#options.others().flatMap((id) => this.#peers.get(id)?.online.map ?? []));
  readonly #options: LwwMapSyncOptions;
  readonly #peers = new Map<NodeId, Peer>();
  /** How far each machine that follows this desk had read when it last asked. */
  readonly #readers = new Map<NodeId, { readonly revision: number; readonly atMs: number }>();
  #watchers = 0;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(options: LwwMapSyncOptions) {
    this.#options = options;
  }

  /** Answers the machines that `isEntitled` accepts. */
  async serve(isEntitled: (client: NodeId) => boolean): Promise<void> {
    const { host, contest, desk } = this.#options;
    await serveChanges(
      host,
      contest,
      (client, name) => {
        if (!isEntitled(client)) return undefined;
        return name === "desk" ? desk : this.presence.here;
      },
      (client, map, revision) => {
        if (map === desk) this.#readers.set(client, { revision, atMs: monotonicTime() });
      },
    );
  }

  /** Every machine that has asked recently has the desk up to this revision. */
  sharedRevision(): number {
    const recent = [...this.#readers.values()].filter(({ atMs }) => monotonicTime() - atMs < SILENT_MS);
    return Math.min(this.#options.desk.revision, ...recent.map(({ revision }) => revision));
  }

  start(): void {
    this.#schedule();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  syncNow(): void {
    if (this.#timer !== undefined) this.#schedule(0);
  }

  /** Fetches what that machine's desk has now. Returns false if it does not answer. */
  async catchUpWith(id: NodeId): Promise<boolean> {
    if (!this.#options.others().includes(id)) return false;
    const peer = this.#peerOf(id);
    // The reply to a request that is already on its way may lack the latest changes.
    await peer.asking;
    return await this.#ask(peer);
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
    const peers = this.#options.others().map((id) => this.#peerOf(id));
    const due = peers.filter(({ asking, dueMs }) => asking === undefined && dueMs <= monotonicTime());
    // One unreachable machine does not stop the others from being asked.
    await Promise.allSettled(due.map(async (peer) => await this.#ask(peer)));
    this.#schedule();
  }

  #peerOf(id: NodeId): Peer {
    const { desk, host, contest } = this.#options;
    const followed = { host, contest, peer: id };
    const peer = this.#peers.get(id) ?? {
      desk: new Follower(followed, desk),
      online: new Follower(followed),
      hasAnswered: false,
      dueMs: 0,
      onlineDueMs: 0,
    };
    this.#peers.set(id, peer);
    return peer;
  }

  /** Two requests must not read from the same place, so a second caller shares the first one's. */
  async #ask(peer: Peer): Promise<boolean> {
    peer.asking ??= this.#fetchFrom(peer).finally(() => {
      peer.asking = undefined;
      peer.dueMs = peer.hasAnswered ? 0 : monotonicTime() + SILENT_MS;
    });
    return await peer.asking;
  }

  async #fetchFrom(peer: Peer): Promise<boolean> {
    if (!(await peer.desk.catchUp())) return false;
    peer.hasAnswered = true;
    if (monotonicTime() < peer.onlineDueMs) return true;
    peer.onlineDueMs = monotonicTime() + ONLINE_INTERVAL_MS;
    await peer.online.catchUp();
    return true;
  }
}
