/** How Node is started for the evaluator's processes. None of this changes a result: only speed and memory. */

/** Optimizes a function when it is first called: the engine has no other way to make a running loop fast. */
export const RUN_PROCESS_FLAGS: readonly string[] = [
  "--no-liftoff",
  "--experimental-wasm-branch-hinting",
  // V8 counts a growing memory as newly allocated each time, and by default collects after about 64 MiB. A collection
  // scans the whole call stack, so a deeply recursive run would take a hundred times as long.
  "--external-memory-accounted-in-global-limit",
  // Otherwise the few untouched stacks of each submission start a collection. Windows would commit them while they wait
  // for one.
  ...(process.platform === "win32" ? [] : ["--initial-old-space-size=8192"]),
];

/**
 * The heap limit of a thread that runs programs. V8 counts each memory at its full size, including the 256 MiB stack,
 * and with a small limit would collect every few runs, which takes three quarters of a short test's time.
 * `interpreter/reclaim.ts` tracks the memories' real size, and a guard watches the process.
 */
export const RUN_THREAD_HEAP_MIB = 65_536;

/**
 * A compile process keeps V8's background threads busy with optimizing clang, often at a low priority. After a
 * collection, the compiling thread would spin until one of them has had time to sweep.
 */
const COLLECT_ON_OWN_THREAD = "--single-threaded-gc";

/** clang spreads its time over thousands of functions, many of which never use up V8's usual budget of 13 million. */
export const COMPILE_PROCESS_FLAGS: readonly string[] = ["--wasm-tiering-budget=2000000", COLLECT_ON_OWN_THREAD];

/**
 * Optimizing all of those takes a minute of processor time, which a few dozen compilations never earn back. With these
 * flags V8 optimizes only the hottest functions, and spends less on each. Without inlining, its baseline code does not
 * count calls either.
 */
export const SHORT_LIVED_COMPILE_PROCESS_FLAGS: readonly string[] = [
  "--wasm-tiering-budget=100000000",
  "--no-wasm-inlining",
  "--no-wasm-loop-unrolling",
  "--no-wasm-loop-peeling",
  // Most of clang is never called. Each function is still validated before it runs.
  "--wasm-lazy-validation",
  COLLECT_ON_OWN_THREAD,
];
