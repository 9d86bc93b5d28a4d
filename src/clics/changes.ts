/** Computes what a feed client that knows an earlier state has to receive. */
import type { FeedEvent } from "./feed.ts";

/** The object no longer exists. */
export interface Deletion {
  readonly type: string;
  readonly id: string;
  readonly data: null;
}

/** Each object as the client knows it, by type and id. */
export type Known = Map<string, string>;

function keyOf({ type, id }: Pick<FeedEvent, "type" | "id">): string {
  return id === null ? type : `${type}/${id}`;
}

/**
 * Returns deletions first, referring objects before those that they refer to. New and changed objects follow in the
 * feed's order, so the state comes last. Updates `known`.
 */
export function changesSince(known: Known, events: Iterable<FeedEvent>): readonly (FeedEvent | Deletion)[] {
  const changed: FeedEvent[] = [];
  const there = new Set<string>();
  for (const event of events) {
    const key = keyOf(event);
    const text = JSON.stringify(event.data);
    there.add(key);
    if (known.get(key) === text) continue;
    known.set(key, text);
    changed.push(event);
  }
  // If every known object still exists, there are no deletions.
  if (known.size === there.size) return changed;
  const gone: Deletion[] = [];
  for (const key of known.keys()) {
    if (there.has(key)) continue;
    known.delete(key);
    const slash = key.indexOf("/");
    gone.unshift({ type: key.slice(0, slash), id: key.slice(slash + 1), data: null });
  }
  return [...gone, ...changed];
}
