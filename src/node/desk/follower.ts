/**
 * Keeps a map up to date with that of one other machine of the organizer, by fetching pages of its changes. The map is
 * either the desk, or says which guests are online there. In both, the last writer wins (LWW).
 */
import type { ContestId, NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { type MapName, requestChanges } from "./exchange.ts";
import { LwwMap } from "./lww-map.ts";

/** Twice what the largest desk takes. A machine that keeps sending must not hold up the others for ever. */
const PAGES_MAX = 2_000;

export interface Followed {
  readonly host: Libp2pHost;
  readonly contest: ContestId;
  readonly peer: NodeId;
}

export class Follower {
  readonly #followed: Followed;
  readonly #name: MapName;
  #map: LwwMap;
  /** Identifies the peer's process, whose revisions begin again at a restart. Empty before the first page. */
  #run = "";
  /** The peer's revision up to which its changes are merged here. */
  #after = 0;
  /** Until it is true, requests carry a summary of this map, so that the peer leaves out what is equal. */
  #hasCaughtUp = false;

  /** Without a desk, it follows who is online there. */
  constructor(followed: Followed, desk?: LwwMap) {
    this.#followed = followed;
    this.#name = desk === undefined ? "online" : "desk";
    this.#map = desk ?? LwwMap.unstored();
  }

  get map(): LwwMap {
    return this.#map;
  }

  /** Returns false if the machine did not answer. */
  async catchUp(): Promise<boolean> {
    const { host, contest, peer } = this.#followed;
    for (let pages = 0; pages < PAGES_MAX; pages += 1) {
      const summary = this.#hasCaughtUp ? null : this.#map.buckets.summary();
      const request = { contest, map: this.#name, run: this.#run, after: this.#after, summary };
      const page = await requestChanges(host, peer, request);
      if (page === undefined) return false;

      // A machine that has restarted has forgotten its guests, so it will never say that they have left.
      if (this.#name === "online" && this.#run !== "" && page.run !== this.#run) {
        [this.#map, this.#run, this.#hasCaughtUp] = [LwwMap.unstored(), "", false];
        continue;
      }
      // A cut page is followed by more. It undoes having caught up only if the peer has restarted.
      await this.#map.merge(page.entries, peer);
      this.#hasCaughtUp = !page.isCut || (this.#hasCaughtUp && page.run === this.#run);
      [this.#run, this.#after] = [page.run, page.until];
      if (!page.isCut) break;
    }
    return true;
  }
}
