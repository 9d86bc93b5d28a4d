/**
 * Builds the files in `sandbox/wasm/clang/prebuilt`: the precompiled header, the runtime's objects, their fixed prices,
 * and the places where the compiler is counted and paused. Run it after every change to
 * `sandbox/wasm/clang/{include,runtime}`, to the compiler's flags or to its version. It takes about a minute, or less
 * with `--cache DIRECTORY`, which keeps unchanged parts.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { pricesOf } from "../sandbox/wasm/clang/fixed-prices.ts";
import {
  buildRuntime,
  HEADER_PATH,
  PREBUILT_PATH,
  packRuntime,
  shipSites,
  writeFixedPrices,
} from "../sandbox/wasm/clang/shipping.ts";
import { packHeader } from "./pack-compiler.ts";

/** Clang recurses over deeply nested sources. */
const STACK_MIB = 256;

if (isMainThread) {
  const { values } = parseArgs({ options: { cache: { type: "string" } } });
  const worker = new Worker(new URL(import.meta.url), {
    workerData: values.cache,
    resourceLimits: { stackSizeMb: STACK_MIB },
  });
  worker.on("error", (error) => {
    console.error(error);
    process.exitCode = 1;
  });
} else {
  const kept = workerData as string | undefined;
  const cacheDirectory = kept ?? mkdtempSync(path.join(tmpdir(), "dikast-prebuild-"));
  try {
    const { profile, header, objects, calls } = buildRuntime(cacheDirectory);
    const packed = packRuntime(profile, objects);
    mkdirSync(path.dirname(PREBUILT_PATH), { recursive: true });
    writeFileSync(PREBUILT_PATH, packed);
    await packHeader(HEADER_PATH, header);
    writeFixedPrices(pricesOf(objects));
    shipSites(cacheDirectory, calls);
    console.log(`${path.relative(process.cwd(), PREBUILT_PATH)}: ${objects.size} objects, ${packed.length} bytes`);
  } finally {
    if (kept === undefined) rmSync(cacheDirectory, { recursive: true, force: true });
  }
}
