/**
 * Weighted fair queueing. Lanes share the uplink by weight, so that none starves. The flows of a lane are served round
 * robin, one piece at a time, and each flow is first in, first out.
 *
 * A sender takes the `next` item, sends one piece of it, and calls `charge`. The item stays queued until `remove`, and
 * must not be added again before that.
 */
import { invariant } from "../../protocol/model/index.ts";

const WEIGHTS = { normal: 12, sources: 4, bulk: 1 };
export type Lane = keyof typeof WEIGHTS;

export interface Queued {
  readonly lane: Lane;
  readonly flow: string;
  /** Increases with the time of queueing. */
  readonly rank: number;
  /** A flow may serve several peers, and one that has no room does not hold up the others. */
  readonly link: { readonly hasRoom: boolean };
}

interface LaneState<Item extends Queued> {
  /** The bytes that it has sent, divided by its weight. */
  served: number;
  readonly flows: Map<string, Map<Item["link"], Item[]>>;
}

export class Lanes<Item extends Queued> {
  size = 0;
  readonly #lanes: Readonly<Record<Lane, LaneState<Item>>> = {
    normal: { served: 0, flows: new Map() },
    sources: { served: 0, flows: new Map() },
    bulk: { served: 0, flows: new Map() },
  };
  readonly #all = Object.values(this.#lanes);

  add(item: Item): void {
    const { flows } = this.#lanes[item.lane];
    const flow = flows.get(item.flow) ?? new Map<Item["link"], Item[]>();
    const items = flow.get(item.link) ?? [];
    const index = items.findLastIndex(({ rank }) => rank < item.rank) + 1;
    invariant(items[index] !== item, "an item is queued only once");
    items.splice(index, 0, item);
    flows.set(item.flow, flow.set(item.link, items));
    this.size += 1;
  }

  remove(item: Item): void {
    const { flows } = this.#lanes[item.lane];
    const flow = flows.get(item.flow);
    const items = flow?.get(item.link) ?? [];
    const index = items.indexOf(item);
    if (flow === undefined || index < 0) return;
    items.splice(index, 1);
    if (items.length === 0) flow.delete(item.link);
    if (flow.size === 0) flows.delete(item.flow);
    this.size -= 1;
  }

  /** Returns undefined if nothing waits for a peer that has room. */
  next(): Item | undefined {
    let next: Item | undefined;
    let least = Number.POSITIVE_INFINITY;
    for (const lane of this.#all) {
      const first = lane.served < least ? firstIn(lane) : undefined;
      if (first === undefined) continue;
      next = first;
      least = lane.served;
    }
    return next;
  }

  /** Whether something in this lane waits for a peer that has room. */
  has(lane: Lane): boolean {
    return this.size > 0 && firstIn(this.#lanes[lane]) !== undefined;
  }

  /** Ends the item's turn, in which it has sent this much. */
  charge(item: Item, bytes: number): void {
    const lane = this.#lanes[item.lane];
    // A lane cannot save up the turns that it did not use.
    for (const other of this.#all) other.served = Math.max(other.served, lane.served);
    lane.served += bytes / WEIGHTS[item.lane];
    const flow = lane.flows.get(item.flow);
    if (flow === undefined) return;
    lane.flows.delete(item.flow);
    lane.flows.set(item.flow, flow);
  }
}

function firstIn<Item extends Queued>({ flows }: LaneState<Item>): Item | undefined {
  for (const flow of flows.values()) {
    let oldest: Item | undefined;
    for (const [link, [item]] of flow) {
      if (link.hasRoom && item !== undefined && item.rank < (oldest?.rank ?? Number.POSITIVE_INFINITY)) oldest = item;
    }
    if (oldest !== undefined) return oldest;
  }
  return undefined;
}
