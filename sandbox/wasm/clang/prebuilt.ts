/**
 * Parts of the toolchain that are the same on every machine. They are shipped so that the first compile need not wait a
 * minute for them. A file that was built from other versions is ignored and built again.
 *
 * - `runtime.br` holds the objects of `runtime/`. A test checks that they are reproducible.
 * - `sites.br` lists where the compiler's own module is counted.
 * - `calls.br` lists the calls that are open in the compiler's snapshot. It is never built automatically.
 * - The precompiled header and the snapshot have 100 MB, so only the published package has them (`npm run build`).
 *
 * Run `node scripts/prebuild-runtime.ts` after a change to the headers, the runtime, the flags or the compiler.
 */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { brotliCompressSync, brotliDecompressSync } from "node:zlib";
import type { DiskCache } from "../interpreter/disk-cache.ts";
import { packedFile, unpackCached } from "./packed-file.ts";
import type { OpenCall } from "./resumable.ts";

export const PREBUILT_PATH = path.join(import.meta.dirname, "prebuilt", "runtime.br");
const SITES_PATH = path.join(import.meta.dirname, "prebuilt", "sites.br");
const CALLS_PATH = path.join(import.meta.dirname, "prebuilt", "calls.br");
const UNPACKED_BYTES_MAX = 8 * 1024 * 1024;

/** First line of the unpacked file; the objects follow one after the other. */
interface Contents {
  readonly profile: string;
  readonly objects: readonly { readonly name: string; readonly sizeBytes: number }[];
}

const hashOf = (profile: string): string => createHash("sha256").update(profile).digest("hex");

export function packRuntime(profile: string, objects: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const contents: Contents = {
    profile: hashOf(profile),
    objects: Array.from(objects, ([name, bytes]) => ({ name, sizeBytes: bytes.length })),
  };
  return brotliCompressSync(Buffer.concat([Buffer.from(`${JSON.stringify(contents)}\n`), ...objects.values()]));
}

/** By file name; empty when there are none for this profile. */
export function prebuiltRuntime(profile: string): ReadonlyMap<string, Uint8Array> {
  const objects = new Map<string, Uint8Array>();
  try {
    const unpacked = brotliDecompressSync(readFileSync(PREBUILT_PATH), { maxOutputLength: UNPACKED_BYTES_MAX });
    let at = unpacked.indexOf("\n") + 1;
    const contents = JSON.parse(unpacked.subarray(0, at).toString()) as Contents;
    if (contents.profile !== hashOf(profile)) return objects;
    for (const { name, sizeBytes } of contents.objects) {
      objects.set(name, unpacked.subarray(at, at + sizeBytes));
      at += sizeBytes;
    }
    return objects;
  } catch {
    // The caller builds the objects instead.
    return new Map();
  }
}

const STAMP_BYTES = 32;

const stampOf = (madeOf: string): Buffer => createHash("sha256").update(madeOf).digest();

/** Returns undefined if the file is absent, damaged, or built from other inputs. */
function stamped(read: () => Buffer, madeOf: string): Uint8Array | undefined {
  try {
    const bytes = read();
    return bytes.subarray(0, STAMP_BYTES).equals(stampOf(madeOf)) ? bytes.subarray(STAMP_BYTES) : undefined;
  } catch {
    return undefined;
  }
}

const unpack = (file: string): Buffer =>
  brotliDecompressSync(readFileSync(file), { maxOutputLength: UNPACKED_BYTES_MAX });

/** @param version of the compiler's module and of the way it is counted. */
export function prebuiltSites(version: string): Uint8Array | undefined {
  return stamped(() => unpack(SITES_PATH), version);
}

export function writePrebuiltSites(version: string, sites: Uint8Array): void {
  writeFileSync(SITES_PATH, brotliCompressSync(Buffer.concat([stampOf(version), sites])));
}

/** @param version as for `prebuiltSites`. */
export function prebuiltCalls(version: string): readonly OpenCall[] | undefined {
  const bytes = stamped(() => unpack(CALLS_PATH), version);
  return bytes && (JSON.parse(Buffer.from(bytes).toString()) as readonly OpenCall[]);
}

export function writePrebuiltCalls(version: string, calls: readonly OpenCall[]): void {
  writeFileSync(CALLS_PATH, brotliCompressSync(Buffer.concat([stampOf(version), Buffer.from(JSON.stringify(calls))])));
}

/** One of the files that only the published package has. A damaged one is ignored, and the caller builds it instead. */
export function packaged(name: string, madeOf: string, cache: DiskCache): Uint8Array | undefined {
  const file = packedFile(name);
  return file === undefined ? undefined : stamped(() => unpackCached(file, cache), madeOf);
}

/** Into a built package at `root`. */
export function writePackaged(root: string, name: string, madeOf: string, bytes: Uint8Array): void {
  const file = path.join(root, "sandbox", "wasm", "clang", "prebuilt", name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, Buffer.concat([stampOf(madeOf), bytes]));
}
