/**
 * Reads a machine's stored records in batches. Restoring a long contest creates ten times more garbage than live data,
 * so this collects it along the way. Otherwise the process would keep much of that memory.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Restoring } from "../../../protocol/model/index.ts";
import type { Store } from "../store/index.ts";

/** Restoring a shorter contest leaves too little garbage to be worth collecting. */
const LONG_BYTES = 512 * 1024;

export async function restored<T>(restoring: Restoring<T>, store: Store): Promise<T> {
  let [bytes, isLong] = [0, false];
  // By default V8 lets the heap grow to several times its live size, and the process keeps that memory.
  setFlagsFromString("--heap-growing-percent=30");
  setFlagsFromString("--semi-space-growth-factor=1");
  try {
    for (let next = restoring.next(); ; ) {
      if (next.done === true) {
        if (!isLong) return next.value;
        await store.release();
        collect();
        return next.value;
      }
      const records = await store.read(next.value);
      for (const { value } of records) bytes += value.length;
      if (!isLong && bytes > LONG_BYTES) {
        isLong = true;
        // First collects the garbage from loading the program.
        collect();
      }
      next = restoring.next(records);
    }
  } finally {
    // Frequent collection pays off only for a long log.
    if (!isLong) setFlagsFromString("--heap-growing-percent=0");
    setFlagsFromString("--semi-space-growth-factor=2");
  }
}

/** Forces a collection, which also returns free pages to the operating system. */
function collect(): void {
  setFlagsFromString("--expose-gc");
  const all = runInNewContext("globalThis.gc") as ((options: object) => void) | undefined;
  setFlagsFromString("--no-expose-gc");
  all?.({ type: "major", execution: "sync", flavor: "last-resort" });
}
