/**
 * Builds the metered Python interpreter and its snapshot into the sandbox's cache. It runs while the dependencies are
 * still being installed, so it may import none of them. Only Pyodide's files are there.
 */
import path from "node:path";
import { isMainThread, Worker } from "node:worker_threads";
import { cacheDirectory } from "../runtime.cjs";

/** CPython recurses as it imports its library. */
const STACK_MIB = 64;

if (isMainThread) void new Worker(new URL(import.meta.url), { resourceLimits: { stackSizeMb: STACK_MIB } });
else {
  const { createPythonEngine } = await import("../../../sandbox/wasm/python/index.ts");
  createPythonEngine({ cacheDirectory: path.join(cacheDirectory(), "sandbox") });
}
