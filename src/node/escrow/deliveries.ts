/** Keeps the escrow current on every connected node. After a first comparison, a node gets only what changes. */
import type { Connection } from "@libp2p/interface";
import { monotonicTime } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { differingBuckets } from "../desk/buckets.ts";
import { requestDigest } from "./exchange.ts";
import { isWorthSharing } from "./neighbours.ts";
import type { Merge, OwnCopy } from "./own-copy.ts";
import { PUSH_BYTES_MAX, pushRecords, requestPull, requestSummary } from "./record-exchange.ts";
import { bytesOf, type EscrowRecord } from "./records.ts";

/** A changed login reaches the other machines this soon. */
export const DELIVERY_INTERVAL_MS = 500;
const RETRY_MS_MAX = 60_000;
/** The organizer's uplink also carries the contest. */
const DELIVERIES_MAX = 8;
/** More changes than this, as after an import, are fetched by buckets, which neighbours can pass on. */
const PUSHED_SHARE_MAX = 0.25;
/** A node of an earlier release takes only whole copies, and gets no more than this on average. */
const WHOLE_BYTES_PER_MS = 50;

interface Delivery {
  readonly peer: NodeId;
  /** The revision of this machine's records that the peer has. Null before the first comparison. */
  revision: number | null;
  failures: number;
  /** Infinite while a delivery is under way. */
  notBeforeMs: number;
  /** The peer has shown a copy that does not open, so no more are downloaded from it. */
  isUnreliable: boolean;
  /** The size of the last whole copy, if the peer takes nothing else. */
  wholeBytes?: number;
}

export interface Receivers {
  readonly connectionTo: (peer: NodeId) => Connection | undefined;
  readonly isHolder: (peer: NodeId) => boolean;
  readonly onError: (error: unknown) => void;
}

export class Deliveries {
  readonly #own: OwnCopy;
  readonly #receivers: Receivers;
  readonly #deliveries = new Map<NodeId, Delivery>();
  #underWay = 0;

  constructor(own: OwnCopy, receivers: Receivers) {
    this.#own = own;
    this.#receivers = receivers;
  }

  /** How many connected machines have the current copy. */
  get copies(): number {
    return [...this.#deliveries.values()].filter((delivery) => this.#isCurrent(delivery)).length;
  }

  /** Starts the deliveries that are due. */
  deliverTo(peers: ReadonlySet<NodeId>): void {
    const { connectionTo, isHolder, onError } = this.#receivers;
    for (const peer of this.#deliveries.keys()) if (!peers.has(peer)) this.#deliveries.delete(peer);
    for (const peer of peers)
      if (!this.#deliveries.has(peer))
        this.#deliveries.set(peer, { peer, revision: null, failures: 0, notBeforeMs: 0, isUnreliable: false });

    const queue = [...this.#deliveries.values()];
    for (const delivery of queue) {
      const hasRoom = this.#underWay < DELIVERIES_MAX || isHolder(delivery.peer);
      if (!hasRoom || this.#isCurrent(delivery) || monotonicTime() < delivery.notBeforeMs) continue;
      const connection = connectionTo(delivery.peer);
      if (connection === undefined) continue;
      // It goes to the back of the queue. While guests keep joining, the first eight would otherwise get every turn.
      this.#deliveries.delete(delivery.peer);
      this.#deliveries.set(delivery.peer, delivery);
      this.#deliver(connection, delivery).catch(onError);
    }
  }

  #isCurrent({ revision }: Delivery): boolean {
    return revision === this.#own.records.journal.revision;
  }

  async #deliver(peer: Connection, delivery: Delivery): Promise<void> {
    this.#underWay += 1;
    delivery.notBeforeMs = Number.POSITIVE_INFINITY;
    let revision: number | null = null;
    try {
      revision = (await this.#push(peer, delivery)) ?? (await this.#compare(peer, delivery));
    } finally {
      this.#underWay -= 1;
      delivery.revision = revision;
      delivery.failures = revision === null ? delivery.failures + 1 : 0;
      const retryMs = Math.min(RETRY_MS_MAX, DELIVERY_INTERVAL_MS * (2 ** delivery.failures - 1));
      delivery.notBeforeMs = monotonicTime() + retryMs + (delivery.wholeBytes ?? 0) / WHOLE_BYTES_PER_MS;
    }
  }

  /** Like the other ways to deliver, it returns the revision that the peer now has, or null. */
  async #push(peer: Connection, delivery: Delivery): Promise<number | null> {
    const { records } = this.#own;
    if (delivery.revision === null || delivery.wholeBytes !== undefined) return null;
    const { revision } = records.journal;
    const changed = [...records.journal.since(delivery.revision)]
      .filter(({ source }) => source !== delivery.peer)
      .map(({ key }) => records.get(key) as EscrowRecord);
    const isMuch = bytesOf(changed) > Math.max(PUSH_BYTES_MAX, PUSHED_SHARE_MAX * records.bytes);
    if (isMuch || changed.some((record) => bytesOf([record]) > PUSH_BYTES_MAX)) return null;

    for (const part of inParts(changed)) if (!(await pushRecords(peer, records.keyId, part))) return null;
    return revision;
  }

  /** A peer's copy may be newer than a restored machine's, so it is merged first. */
  async #compare(peer: Connection, delivery: Delivery): Promise<number | null> {
    const own = this.#own;
    const theirs = await requestSummary(peer);
    if (theirs === "unsupported") return await this.#deliverWhole(peer, delivery);
    if (theirs === undefined) return null;
    delete delivery.wholeBytes;
    if (!(await this.#mergeFirst(delivery, async () => await own.mergeFrom(peer, delivery.peer, theirs)))) return null;

    const { keyId, journal, buckets } = own.records;
    const { revision } = journal;
    const differing = differingBuckets(buckets.digests(), theirs.keyId === keyId ? theirs.digests : new Map());
    if (differing.length === 0 && theirs.box === null) return revision;
    const bytes = bytesOf(differing.flatMap((bucket) => own.records.in(bucket)));
    const isShared = isWorthSharing(bytes, this.#deliveries.size);
    return (await requestPull(peer, { isShared, mergedBox: theirs.box })) ? revision : null;
  }

  async #deliverWhole(peer: Connection, delivery: Delivery): Promise<number | null> {
    const own = this.#own;
    const theirs = await requestDigest(peer, "digest");
    if (theirs === undefined) return null;
    if (theirs !== null && !(await this.#mergeFirst(delivery, async () => await own.mergeWholeFrom(peer, theirs))))
      return null;

    const [{ revision }, whole] = [own.records.journal, own.whole()];
    if (whole === undefined) return null;
    delivery.wholeBytes = whole.box.length;
    if (theirs === whole.digest) return revision;
    const shared = isWorthSharing(whole.box.length, this.#deliveries.size) ? whole.digest : "";
    // The peer fetches the copy a moment later, so it may get a newer one than this.
    return (await requestDigest(peer, "pull", shared)) == null ? null : revision;
  }

  /** Returns false if the peer did not answer. */
  async #mergeFirst(delivery: Delivery, merge: () => Promise<Merge>): Promise<boolean> {
    const outcome = delivery.isUnreliable ? "unreadable" : await merge();
    delivery.isUnreliable = outcome === "unreadable";
    await this.#own.update();
    return outcome !== "unanswered";
  }
}

function* inParts(records: readonly EscrowRecord[]): Generator<readonly EscrowRecord[]> {
  let part: EscrowRecord[] = [];
  let bytes = 0;
  for (const record of records) {
    if (bytes + bytesOf([record]) > PUSH_BYTES_MAX) {
      yield part;
      [part, bytes] = [[], 0];
    }
    part.push(record);
    bytes += bytesOf([record]);
  }
  if (part.length > 0) yield part;
}
