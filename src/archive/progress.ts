/** A running node exports on the thread that gives receipts, so an export works in slices, and says how far it is. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { monotonicTime } from "../../system/clock/index.ts";

const SLICE_MS = 10;

export interface ExportProgress {
  /** It verifies the log's blocks, collects the submissions' sources, and then writes files or events. */
  readonly step: "log" | "sources" | "writing";
  readonly done: number;
  /** Null if it is not known beforehand. */
  readonly total: number | null;
}

export type OnExportProgress = (progress: ExportProgress) => void;

/** Passes the items on. Whenever the consumer has used up a slice, it reports how many are done, and pauses. */
export async function* inSlices<Item>(
  items: Iterable<Item> | AsyncIterable<Item>,
  report: (done: number) => void,
): AsyncGenerator<Item> {
  let done = 0;
  let endMs = monotonicTime() + SLICE_MS;
  report(done);
  for await (const item of items) {
    yield item;
    done += 1;
    if (monotonicTime() < endMs) continue;
    report(done);
    await nextTurn();
    endMs = monotonicTime() + SLICE_MS;
  }
}
