/**
 * Makes the runtime's objects and finds the compiler's calls, in a thread with a stack for clang, and says whether they
 * are those shipped.
 */
import { isDeepStrictEqual } from "node:util";
import { parentPort, workerData } from "node:worker_threads";
import { fixedPrices, pricesOf } from "../../../../sandbox/wasm/clang/fixed-prices.ts";
import { openInstallation } from "../../../../sandbox/wasm/clang/installation.ts";
import { countedVersion } from "../../../../sandbox/wasm/clang/llvm.ts";
import { prebuiltCalls, prebuiltRuntime } from "../../../../sandbox/wasm/clang/prebuilt.ts";
import { buildRuntime, HEADER_PATH } from "../../../../sandbox/wasm/clang/shipping.ts";
import { unpackFile } from "../../../../sandbox/wasm/host/node/packed-file.ts";
import { DiskCache } from "../../../../sandbox/wasm/interpreter/disk-cache.ts";

const { cacheDirectory } = workerData as { readonly cacheDirectory: string };
const { profile, header, objects, calls } = buildRuntime(cacheDirectory);
const shipped = prebuiltRuntime(profile);
const differing = [...objects].filter(
  ([name, bytes]) => Buffer.compare(bytes, shipped.get(name) ?? Buffer.alloc(0)) !== 0,
);
const { llvmHash } = openInstallation(new DiskCache(cacheDirectory));
const hasPrices = isDeepStrictEqual(pricesOf(objects), fixedPrices());
const hasCalls = isDeepStrictEqual(calls, prebuiltCalls(countedVersion(llvmHash)));
parentPort?.postMessage([
  ...differing.map(([name]) => name),
  ...(unpackFile(HEADER_PATH).equals(header) ? [] : ["header"]),
  ...(hasCalls ? [] : ["calls"]),
  ...(hasPrices ? [] : ["prices"]),
]);
