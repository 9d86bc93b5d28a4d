/** Writes the files that `prebuilt.ts` reads. Only a checkout's scripts do that. */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { brotliCompressSync } from "node:zlib";
import { installedPath } from "../host/node/installation.ts";
import { DiskCache } from "../interpreter/disk-cache.ts";
import type { FixedPrice } from "../meter/index.ts";
import { packedSites } from "./counting-sites.ts";
import { fileAt } from "./trees.ts";
import { PRICES_FILE } from "./fixed-prices.ts";
import { openInstallation } from "./installation.ts";
import { countedVersion, Llvm } from "./llvm.ts";
import { CALLS_FILE, type Contents, hashOf, RUNTIME_FILE, SITES_FILE, stampOf } from "./prebuilt.ts";
import type { OpenCall } from "./resumable.ts";
import { openingOf, SNAPSHOT_FILE, storedSnapshot } from "./snapshot.ts";
import { HEADER_FILE, RUNTIME_OBJECTS, sysroot } from "./sysroot.ts";
import { madeUnder, prebuiltParts, runtimeVersion } from "./toolchain.ts";

export const PREBUILT_PATH = installedPath(RUNTIME_FILE);
export const HEADER_PATH = installedPath(`clang/prebuilt/${HEADER_FILE}.packed`);

export function packRuntime(profile: string, objects: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const contents: Contents = {
    profile: hashOf(profile),
    objects: Array.from(objects, ([name, bytes]) => ({ name, sizeBytes: bytes.length })),
  };
  return brotliCompressSync(Buffer.concat([Buffer.from(`${JSON.stringify(contents)}\n`), ...objects.values()]));
}

/** Puts the snapshot into the built package at `root`. Blocks for some seconds. */
export function shipSnapshot(cacheDirectory: string, root: string): void {
  const cache = new DiskCache(cacheDirectory);
  const installation = openInstallation(cache);
  const profile = madeUnder(installation);
  const { usr, runtime } = installation;
  const llvm = new Llvm(installation, cache);
  const kit = sysroot({
    runtime,
    usr,
    llvm: () => llvm,
    cache,
    profile,
    prebuilt: prebuiltParts(installation, cache),
  });
  const { madeOf, bytes } = storedSnapshot(llvm, { usr, kit }, cache, profile);
  writePackaged(root, SNAPSHOT_FILE, madeOf, bytes);
}

/** Where the compiler's module is counted and paused, for the repository. Takes some seconds. */
export function shipSites(cacheDirectory: string, calls: readonly OpenCall[]): void {
  const { llvm, llvmHash } = openInstallation(new DiskCache(cacheDirectory));
  writeStamped(SITES_FILE, countedVersion(llvmHash), packedSites(llvm));
  writeStamped(CALLS_FILE, countedVersion(llvmHash), Buffer.from(JSON.stringify(calls)));
}

/** Builds the header and the runtime, and finds the compiler's open calls, for the repository. Blocks for a minute. */
export function buildRuntime(cacheDirectory: string): {
  readonly profile: string;
  /** Begins with its stamp. */
  readonly header: Uint8Array;
  readonly objects: ReadonlyMap<string, Uint8Array>;
  readonly calls: readonly OpenCall[];
} {
  const cache = new DiskCache(cacheDirectory);
  const installation = openInstallation(cache);
  const profile = madeUnder(installation);
  const llvm = new Llvm(installation, cache, { calls: [] });
  const { usr, runtime } = installation;
  const directory = sysroot({ runtime, usr, llvm: () => llvm, cache, profile, prebuilt: new Map() });
  const objects = RUNTIME_OBJECTS.map((name) => [name, fileAt(directory, name) ?? new Uint8Array(0)] as const);
  const calls = llvm.callsAt(openingOf({ usr, kit: directory }));
  const header = Buffer.concat([stampOf(profile), fileAt(directory, HEADER_FILE) ?? new Uint8Array(0)]);
  return { profile: runtimeVersion(installation), header, objects: new Map(objects), calls };
}

export function writeFixedPrices(prices: readonly FixedPrice[]): void {
  writeFileSync(installedPath(PRICES_FILE), `${JSON.stringify(prices, null, 2)}\n`);
}

function writeStamped(name: string, version: string, bytes: Uint8Array): void {
  writeFileSync(installedPath(name), brotliCompressSync(Buffer.concat([stampOf(version), bytes])));
}

/** Into a built package at `root`. */
function writePackaged(root: string, name: string, madeOf: string, bytes: Uint8Array): void {
  const file = path.join(root, "sandbox", "wasm", "clang", "prebuilt", name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, Buffer.concat([stampOf(madeOf), bytes]));
}
