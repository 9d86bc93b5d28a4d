/**
 * Parts of the toolchain that are the same on every machine. They are shipped so that the first compile need not wait a
 * minute for them. A file that was built from other versions is ignored and built again.
 *
 * - `runtime.br` holds the objects of `runtime/`. A test checks that they are reproducible.
 * - `sites.br` lists where the compiler's own module is counted.
 * - `calls.br` lists the calls that are open in the compiler's snapshot. It is never built automatically.
 * - `stdc++.pch.packed` is the precompiled header. Each new one adds 12 MB to the repository, so collect its changes.
 * - The snapshot takes only seconds to make, so only the published package has it (`npm run build`).
 *
 * Run `node scripts/prebuild-runtime.ts` after a change to the headers, the runtime, the flags or the compiler.
 */
import type { DiskCache } from "../interpreter/disk-cache.ts";
import type { OpenCall } from "./resumable.ts";
import { compilerFile, createSha256, installedFile } from "../host/index.ts";
import { logRoutine, SYSTEM_ERRORS } from "../../../system/errors/index.ts";

export const RUNTIME_FILE = "clang/prebuilt/runtime.br";
export const SITES_FILE = "clang/prebuilt/sites.br";
export const CALLS_FILE = "clang/prebuilt/calls.br";

/** First line of the unpacked file; the objects follow one after the other. */
export interface Contents {
  readonly profile: string;
  readonly objects: readonly { readonly name: string; readonly sizeBytes: number }[];
}

export const hashOf = (profile: string): string => createSha256().update(profile).digest("hex");

/** By file name; empty when there are none for this profile. */
export function prebuiltRuntime(profile: string): ReadonlyMap<string, Uint8Array> {
  const objects = new Map<string, Uint8Array>();
  try {
    const unpacked = installedFile(RUNTIME_FILE);
    let at = unpacked.indexOf("\n") + 1;
    const contents = JSON.parse(unpacked.subarray(0, at).toString()) as Contents;
    if (contents.profile !== hashOf(profile)) return objects;
    for (const { name, sizeBytes } of contents.objects) {
      objects.set(name, unpacked.subarray(at, at + sizeBytes));
      at += sizeBytes;
    }
    return objects;
  } catch (error) {
    // The caller builds the objects instead.
    logRoutine([SYSTEM_ERRORS, "SyntaxError"], "read the prebuilt runtime")(error);
    return new Map();
  }
}

const STAMP_BYTES = 32;

export const stampOf = (madeOf: string): Buffer => createSha256().update(madeOf).digest();

/** Returns undefined if the file is absent, damaged, or built from other inputs. */
function stamped(read: () => Buffer, madeOf: string): Uint8Array | undefined {
  try {
    const bytes = read();
    return bytes.subarray(0, STAMP_BYTES).equals(stampOf(madeOf)) ? bytes.subarray(STAMP_BYTES) : undefined;
  } catch (error) {
    logRoutine(SYSTEM_ERRORS, "read a prebuilt file")(error);
    return undefined;
  }
}

/** @param version of the compiler's module and of the way it is counted. */
export function prebuiltSites(version: string): Uint8Array | undefined {
  return stamped(() => installedFile(SITES_FILE), version);
}

/** @param version as for `prebuiltSites`. */
export function prebuiltCalls(version: string): readonly OpenCall[] | undefined {
  const bytes = stamped(() => installedFile(CALLS_FILE), version);
  return bytes && (JSON.parse(Buffer.from(bytes).toString()) as readonly OpenCall[]);
}

/** One of the packed files. A damaged one is ignored, and the caller builds it instead. */
export function packaged(name: string, madeOf: string, cache: DiskCache): Uint8Array | undefined {
  return stamped(() => compilerFile(name, cache)?.read() ?? Buffer.alloc(0), madeOf);
}
