/**
 * Builds clang's snapshot into the sandbox's cache, which takes some seconds the first time on a machine. Given the
 * folder of a built package, it copies the snapshot into that package.
 */
import { spawnSync } from "node:child_process";
import path from "node:path";
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { createClangToolchain, shipSnapshot } from "../../../sandbox/wasm/clang/index.ts";
import { SHORT_LIVED_COMPILE_PROCESS_FLAGS, defaultCacheDirectory } from "../../../sandbox/wasm/evaluator/index.ts";

/** Clang recurses over deeply nested sources. */
const STACK_MIB = 256;

if (isMainThread && process.execArgv.join() !== SHORT_LIVED_COMPILE_PROCESS_FLAGS.join()) {
  const args = [...SHORT_LIVED_COMPILE_PROCESS_FLAGS, import.meta.filename, ...process.argv.slice(2)];
  process.exitCode = spawnSync(process.execPath, args, { stdio: "inherit", windowsHide: true }).status ?? 1;
} else if (isMainThread) {
  const [directory] = process.argv.slice(2);
  const worker = new Worker(new URL(import.meta.url), {
    resourceLimits: { stackSizeMb: STACK_MIB },
    workerData: directory === undefined ? undefined : path.resolve(directory),
  });
  worker.on("error", (error) => {
    console.error(error);
    process.exitCode = 1;
  });
} else if (typeof workerData === "string") shipSnapshot(defaultCacheDirectory(), workerData);
else await createClangToolchain({ cacheDirectory: defaultCacheDirectory() }).cpp.warmPart?.(0);
