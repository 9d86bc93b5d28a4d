/**
 * How the engine compiles an interpreter. The run processes make every function optimal at its first call, which suits
 * a contestant's long run; an interpreter has thousands of functions, of which a program uses few for long, so it
 * starts with quick code and optimizes what is used. None of this changes a result.
 */
import { engineFlags, setEngineFlag } from "../host/index.ts";

/**
 * The number of runs that warm up an interpreter without cached code. The engine optimizes gradually in the background.
 */
export const WARMING_RUNS = 4;
/**
 * When an interpreter's machine code is saved: once it is warm, and again later, because the engine keeps optimizing
 * for seconds and a contest's programs use more code than warming does.
 */
export const CODE_KEPT = { keptAfter: new Set([WARMING_RUNS, 30]), lookAgainMs: 4_000 } as const;

const startedWithoutQuickCode = engineFlags().includes("--no-liftoff");
let optimizesAtOnce = startedWithoutQuickCode;

/**
 * Functions that are first called during `body` start with quick code. The engine optimizes each of them in the
 * background: a process that began with `--no-liftoff` does not count which ones are hot.
 */
export function withQuickStart<T>(body: () => T): T {
  if (!optimizesAtOnce) return body();
  setEngineFlag("--liftoff");
  optimizesAtOnce = false;
  try {
    return body();
  } finally {
    setEngineFlag("--no-liftoff");
    optimizesAtOnce = true;
  }
}

/** As `withQuickStart`, for a module whose runs are over before optimized code would be of use: none is made. */
export function withQuickCodeOnly<T>(body: () => T): T {
  if (!optimizesAtOnce) return body();
  setEngineFlag("--no-wasm-tier-up");
  try {
    return withQuickStart(body);
  } finally {
    setEngineFlag("--wasm-tier-up");
  }
}

/** Inside `withQuickStart`: functions that are first called during `body` are optimized at once, as outside it. */
export function withOptimizedCode<T>(body: () => T): T {
  if (optimizesAtOnce || !startedWithoutQuickCode) return body();
  setEngineFlag("--no-liftoff");
  try {
    return body();
  } finally {
    setEngineFlag("--liftoff");
  }
}
