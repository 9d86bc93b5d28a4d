/** What a reader of the event feed has to hear who knows an earlier state of the contest. */
import type { FeedEvent } from "./feed.ts";

/** An object is no more. */
export interface Deletion {
  readonly type: string;
  readonly id: string;
  readonly data: null;
}

/** Each object as the reader knows it, by type and id. */
export type Known = Map<string, string>;

function keyOf({ type, id }: Pick<FeedEvent, "type" | "id">): string {
  return id === null ? type : `${type}/${id}`;
}

/**
 * Deletions first, in the reverse order of what refers to what, then new and changed objects in the feed's own order, so that the state comes
 * last. `known` is brought up to date.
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
  // Nothing has gone where all that is known is there.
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
