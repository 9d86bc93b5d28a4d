/** Shortens the events of a client that takes patches. */
import { patchBetween } from "../../../protocol/model/json-patch.ts";
import { jsonable } from "../../../system/platform/index.ts";
import type { PageEvent, StreamEvent } from "../operations/types.ts";
import { submissionSummary } from "../views/index.ts";

interface Snapshot {
  readonly status: object;
  /** By the status before. Most pages have the same one, so their event is computed and encoded once. */
  readonly events: WeakMap<object, StreamEvent>;
}

const snapshots = new WeakMap<PageEvent, Snapshot>();

/** Each stream needs its own, because it remembers the last status. */
export function createEventShortener(): (event: PageEvent) => StreamEvent {
  let last: object | undefined;
  return (event) => {
    if (event.type === "submission") return { ...event, submission: submissionSummary(event.submission) };
    if (event.type !== "status") return event;
    const snapshot: Snapshot = snapshots.get(event) ?? {
      status: JSON.parse(JSON.stringify(event.status, jsonable)) as object,
      events: new WeakMap(),
    };
    snapshots.set(event, snapshot);
    const before = last;
    last = snapshot.status;
    if (before === undefined) return event;
    const short = snapshot.events.get(before) ?? { type: "status-patch", patch: patchBetween(before, last) ?? {} };
    snapshot.events.set(before, short);
    return short;
  };
}
