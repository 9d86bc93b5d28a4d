/**
 * Frees the memories of finished runs. The engine is slow to notice their size, so a collection is forced when enough
 * has accumulated. Between runs the call stack is short, and that takes milliseconds.
 */
import { exposeCollector, residentBytes } from "../host/index.ts";

/**
 * V8 hashes its flags into machine code that it writes out (`native-code.ts`): ours are set before any module is
 * loaded.
 */
const collector = exposeCollector();

/** A few runs of an interpreter, or one large program. */
const GATHERED_BYTES_MAX = 128 * 2 ** 20;

let gathered = 0;
/** The process's minimum resident size since the last collection. */
let residentLeast = Infinity;

/** Frees the memories of ended runs at once; V8 sees only their small handles and would let them pile up. */
export function collectGarbage(): void {
  gathered = 0;
  collector();
  residentLeast = Infinity;
}

/** To be called between runs, with the size of a memory that is not used any more. */
export function dropMemory(bytes: number): void {
  gathered += bytes;
  if (gathered < GATHERED_BYTES_MAX) return;
  collectGarbage();
  // The caller's own variables may have kept it alive, and the next run must not start beside a large dead memory.
  if (bytes >= GATHERED_BYTES_MAX) gathered = bytes;
}

/**
 * Call this between runs. It frees memory that is not accounted for elsewhere: inputs, outputs and partly used stacks.
 */
export function collectIfGrown(): void {
  const resident = residentBytes();
  if (Math.max(gathered, resident - residentLeast) >= GATHERED_BYTES_MAX) collectGarbage();
  residentLeast = Math.min(residentLeast, resident);
}
