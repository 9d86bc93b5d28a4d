/** Converts problem packages to the streams that are distributed, and back. */
import { createHash, randomUUID } from "node:crypto";
import { type FileHandle, mkdir, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { pipe } from "it-pipe";
import type { Hash } from "../../../protocol/model/ids.ts";
import {
  type BundleIndex,
  BundleError,
  type BundlePlan,
  compressBundle,
  contentHashOf,
  decompressBundle,
  packBundle,
  planOpenBundle,
  planPackageBundle,
  type ExtraFiles,
  unpackBundle,
} from "../../../problems/packages/bundle/index.ts";
import { opening, sealing } from "./sealed-stream.ts";
import type { LockedBundle } from "../../../protocol/model/messages/manifest.ts";
import { hashOf } from "../../../protocol/model/hashing.ts";
import { testsKeyOf } from "../../../protocol/model/secrecy.ts";
import { writeAll } from "../../../system/files/index.ts";
import { BUNDLE_BYTES_MAX, BUNDLE_CHUNK_BYTES } from "../network/limits.ts";

/** Stores a stream under its content hash (`src/node/bundles`). */
export interface BundleSink {
  /** Where it stores them. Work files go there too, because the system's temporary folder is often small. */
  readonly directory?: string;
  add(source: AsyncIterable<Uint8Array>): Promise<Hash>;
}

export interface PackOptions {
  readonly id: string;
  readonly name: string;
  /** The package's folder. */
  readonly directory: string;
  /** 32 random bytes for this problem only. */
  readonly key: Uint8Array;
  /** Generated files, which replace the package's files of the same path. */
  readonly extra?: ExtraFiles;
  /** Files of the package that must be included, wherever they are. */
  readonly needed?: readonly string[];
  /** Selects among `bundledFiles`, by default all. A contest takes none of them, and lists its files in `needed`. */
  readonly keeps?: (path: string) => boolean;
  /** By default, as much as nodes download. */
  readonly compressedBytesMax?: number;
  /** Finds a locked bundle that can stand for the planned one, which is then not packed. */
  readonly findTests?: ((plan: BundlePlan) => Promise<LockedBundle | undefined>) | undefined;
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: { readonly doneBytes: number; readonly totalBytes: number }) => void;
}

export interface PackedProblem {
  readonly id: string;
  readonly name: string;
  readonly openBundle: Hash;
  readonly sealedBundle: Hash;
  readonly sealedBytes: number;
  /** The hash of the plain content, which does not depend on the key. */
  readonly contentHash: Hash;
  readonly files: number;
}

/**
 * Packs one problem into its sealed and its open bundle. Equal packages and keys give equal bytes.
 * @throws PackageError, BundleError, errors of the disk, or the signal's reason.
 */
export async function packProblem(options: PackOptions, sink: BundleSink): Promise<PackedProblem> {
  const { id, name, key } = options;
  const plan = await planOf(options);
  const { sealedBundle, sealedBytes } = await sealBundle(plan, key, sink, options);
  const { contentHash } = plan;
  const part = { version: 1 as const, id, name, sealedBundle, sealedBytes, contentHash };
  const openBundle = await sink.add(packBundle(await planOpenBundle(part)));
  return { id, name, openBundle, sealedBundle, sealedBytes, contentHash, files: plan.index.files.length };
}

/** Packs tests under a key of their own. `options.key` is the problem's root key. @throws as `packProblem`. */
export async function packLocked(options: PackOptions, sink: BundleSink): Promise<LockedBundle> {
  const plan = await planOf(options);
  const stored = await options.findTests?.(plan);
  if (stored !== undefined) return stored;
  const key = testsKeyOf(options.key, plan.contentHash);
  const { sealedBundle } = await sealBundle(plan, key, sink, options);
  return { bundle: sealedBundle, content: plan.contentHash, keyHash: hashOf(key) };
}

export async function planOf({ directory, extra, needed, keeps }: PackOptions): Promise<BundlePlan> {
  return await planPackageBundle(directory, extra, needed, keeps);
}

export interface SealedBundle {
  readonly sealedBundle: Hash;
  readonly sealedBytes: number;
}

async function sealBundle(
  plan: BundlePlan,
  key: Uint8Array,
  sink: BundleSink,
  options: Pick<PackOptions, "name" | "compressedBytesMax" | "signal" | "onProgress">,
): Promise<SealedBundle> {
  return await sealStream(compressBundle(watched(packBundle(plan), plan.sizeBytes, options)), key, sink, options);
}

/**
 * Seals a compressed bundle. It waits in a work file first, because the sealed header needs its size. The nonce is
 * derived from the compressed bytes, so that another version of Zstandard cannot reuse a nonce for different text.
 */
export async function sealStream(
  compressed: AsyncIterable<Uint8Array>,
  key: Uint8Array,
  sink: BundleSink,
  { name, signal, compressedBytesMax = BUNDLE_BYTES_MAX }: Pick<PackOptions, "name" | "signal" | "compressedBytesMax">,
): Promise<SealedBundle> {
  await using work = await openWorkFile(sink.directory ?? tmpdir());
  const hash = createHash("sha256");
  let plainBytes = 0;
  for await (const bytes of compressed) {
    await writeAll(work, bytes, plainBytes);
    hash.update(bytes);
    plainBytes += bytes.length;
    if (plainBytes > compressedBytesMax)
      throw new BundleError(
        "DIKAST_BUNDLE_TOO_LARGE",
        `the problem "${name}" exceeds ${compressedBytesMax / 2 ** 20} MiB even when compressed; remove or shorten some of its tests`,
      );
  }
  let sealedBytes = 0;
  const sealedBundle = await pipe(
    contentOf(work, plainBytes),
    sealing({ key, plainBytes, contentHash: hash.digest() }),
    async function* counted(source) {
      for await (const bytes of source) {
        signal?.throwIfAborted();
        sealedBytes += bytes.length;
        yield bytes;
      }
    },
    (source) => sink.add(source),
  );
  return { sealedBundle, sealedBytes };
}

/** The file loses its name at once, so that not even a killed process leaves unencrypted tests in the folder. */
async function openWorkFile(directory: string): Promise<FileHandle> {
  await mkdir(directory, { recursive: true });
  const name = path.join(directory, `${randomUUID()}.partial`);
  const file = await open(name, "wx+", 0o600);
  await rm(name);
  return file;
}

async function* contentOf(file: FileHandle, length: number): AsyncGenerator<Uint8Array> {
  for (let position = 0; position < length; ) {
    const piece = new Uint8Array(Math.min(BUNDLE_CHUNK_BYTES, length - position));
    const { bytesRead } = await file.read(piece, 0, piece.length, position);
    if (bytesRead === 0) throw new BundleError("DIKAST_BUNDLE_CUT", "its work file ends too early");
    position += bytesRead;
    yield piece.subarray(0, bytesRead);
  }
}

/**
 * Unpacks a sealed stream atomically into a folder that must not exist yet. With `contentHash`, only that content is
 * accepted.
 * @throws BundleError, or errors of the source or the disk.
 */
export async function openSealed(
  source: AsyncIterable<Uint8Array>,
  key: Uint8Array,
  directory: string,
  contentHash?: Hash,
): Promise<BundleIndex> {
  return await pipe(source, opening(key), decompressBundle, (plain) =>
    unpackBundle(plain, directory, (index) => {
      if (contentHash !== undefined && contentHashOf(index) !== contentHash)
        throw new BundleError("DIKAST_BUNDLE_OTHER_CONTENT", "does not have the announced content");
    }),
  );
}

async function* watched(
  source: AsyncIterable<Uint8Array>,
  totalBytes: number,
  { onProgress, signal }: Pick<PackOptions, "signal" | "onProgress">,
): AsyncGenerator<Uint8Array> {
  let doneBytes = 0;
  for await (const bytes of source) {
    signal?.throwIfAborted();
    yield bytes;
    doneBytes += bytes.length;
    onProgress?.({ doneBytes, totalBytes });
  }
}
