/**
 * The order in which trusted judges get their tasks. Submitters take turns, and one that has not been served lately
 * goes first, so that a flood from one contestant delays no other.
 */
import type { Hash, NodeId } from "../../protocol/model/index.ts";

/** An overdue task has had its turn already. Rejudgings, practice and disputes are background tasks. */
export type Priority = "overdue" | "live" | "background";

export class WaitingLine {
  readonly #overdue = new Set<Hash>();
  readonly #newcomers = new Map<NodeId, Set<Hash>>();
  readonly #served = new Map<NodeId, Set<Hash>>();
  readonly #background = new Set<Hash>();
  readonly #places = new Map<Hash, Set<Hash>>();

  /** A submission that is in the line with this priority keeps its place. */
  add(id: Hash, submitter: NodeId, priority: Priority): void {
    const place = this.#placeFor(submitter, priority);
    if (this.#places.get(id) === place) return;
    this.remove(id);
    this.#places.set(id, place.add(id));
  }

  remove(id: Hash): void {
    this.#places.get(id)?.delete(id);
    this.#places.delete(id);
  }

  /** Removes a submission, and sends its submitter to the back. */
  serve(id: Hash, submitter: NodeId): void {
    this.remove(id);
    const rest = this.#placeFor(submitter, "live");
    this.#newcomers.delete(submitter);
    this.#served.delete(submitter);
    this.#served.set(submitter, rest);
  }

  /** The candidates for the next turn, best first. The live tasks of `passedOver` keep their places. */
  *candidates(passedOver: ReadonlySet<NodeId>): Generator<Hash> {
    yield* this.#overdue;
    for (const turns of [this.#newcomers, this.#served]) {
      for (const [submitter, ids] of turns) {
        if (ids.size === 0) turns.delete(submitter);
        if (!passedOver.has(submitter)) yield* ids;
      }
    }
    yield* this.#background;
  }

  #placeFor(submitter: NodeId, priority: Priority): Set<Hash> {
    if (priority !== "live") return priority === "overdue" ? this.#overdue : this.#background;
    const known = this.#served.get(submitter) ?? this.#newcomers.get(submitter);
    if (known !== undefined) return known;
    const ids = new Set<Hash>();
    this.#newcomers.set(submitter, ids);
    return ids;
  }
}
