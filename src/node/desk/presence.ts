/**
 * Which guests are online at the organizer's machines. Each machine writes its own guests into a last-writer-wins map,
 * which the others follow. It is never stored, and only arrivals and departures travel.
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { LwwMap } from "./lww-map.ts";

/** A guest counts as online for this long after her last request, or after her last page was closed. */
const ONLINE_MS = 120_000;
/** The value of an online guest's entry. After she has left, it is empty. */
const ONLINE = "1";

export class Presence {
  /** Every guest that this process has seen, and whether she is online. */
  readonly #here = LwwMap.unstored();
  /** The last request of each guest who is online, oldest first. */
  readonly #seenAtMs = new Map<NodeId, number>();
  /** How many pages each guest has open. */
  readonly #openPages = new Map<NodeId, number>();
  readonly #elsewhere: () => readonly LwwMap[];

  /** `elsewhere` gives what {@link here} is on the other machines. */
  constructor(elsewhere: () => readonly LwwMap[]) {
    this.#elsewhere = elsewhere;
  }

  /** Records a request of the guest. Only registered guests may be noted, which bounds the list. */
  note(guest: NodeId): void {
    // Deleting her first moves her to the end of the order.
    if (!this.#seenAtMs.delete(guest)) this.#set(guest, ONLINE);
    this.#seenAtMs.set(guest, monotonicTime());
  }

  /** Keeps a guest who has been noted online until the returned function is called. A quiet page asks for nothing. */
  keep(guest: NodeId): () => void {
    this.#openPages.set(guest, (this.#openPages.get(guest) ?? 0) + 1);
    let isOpen = true;
    return () => {
      if (!isOpen) return;
      isOpen = false;
      const stillOpen = (this.#openPages.get(guest) ?? 1) - 1;
      if (stillOpen === 0) this.#openPages.delete(guest);
      else this.#openPages.set(guest, stillOpen);
    };
  }

  /** This machine's map. Reading it marks as gone those who have been silent for too long and have no page open. */
  get here(): LwwMap {
    const since = monotonicTime() - ONLINE_MS;
    for (const [guest, atMs] of this.#seenAtMs) {
      if (atMs >= since) break;
      if (this.#openPages.has(guest)) this.note(guest);
      else if (this.#seenAtMs.delete(guest)) this.#set(guest, "");
    }
    return this.#here;
  }

  isOnline(guest: NodeId): boolean {
    return this.#maps().some((map) => map.get(guest)?.value === ONLINE);
  }

  online(): readonly NodeId[] {
    const entries = this.#maps().flatMap((map) => map.entries());
    return [...new Set(entries.flatMap(({ key, value }) => (value === ONLINE ? [key as NodeId] : [])))];
  }

  /** Those who have been online since the machines were started. */
  seen(): readonly NodeId[] {
    return [...new Set(this.#maps().flatMap((map) => map.entries().map(({ key }) => key as NodeId)))];
  }

  #maps(): readonly LwwMap[] {
    return [this.here, ...this.#elsewhere()];
  }

  #set(guest: NodeId, value: string): void {
    this.#here.write(guest, value, "").catch(logFailure("note who is online"));
  }
}
