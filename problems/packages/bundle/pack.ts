/** From a folder to the bytes of a bundle, as a stream: memory is bounded by one piece, whatever the folder's size. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { join } from "node:path";
import { fromHex, toHex } from "../../../protocol/model/bytes.ts";
import type { Hash } from "../../../protocol/model/ids.ts";
import type { KnownHashes } from "../../../system/files/index.ts";
import { compareNames, scanPackage } from "../tree.ts";
import { bundledFiles } from "./contents.ts";
import { BundleError } from "./errors.ts";
import { type BundleEntry, type BundleIndex, contentBytesOf, contentHashOf, encodeHead } from "./format.ts";

export interface BundlePlan {
  readonly index: BundleIndex;
  /** Everything before the first file. */
  readonly head: Uint8Array;
  readonly sizeBytes: number;
  readonly contentHash: Hash;
  /** Opens a file of the index. */
  readonly open: (path: string) => AsyncIterable<Uint8Array>;
}

/** Generated files, which replace any of the same path. */
export type ExtraFiles = Readonly<Record<string, Uint8Array>>;

/**
 * Plans a problem's bundle: the `bundledFiles` that `keeps` selects, `extra`, and the paths in `needed`. It reads
 * every file once to hash it.
 * @throws PackageError if the folder is not a package or is too large; BundleError if a name is not portable.
 */
export async function planPackageBundle(
  directory: string,
  extra: ExtraFiles = {},
  needed: readonly string[] = [],
  keeps: (path: string) => boolean = () => true,
): Promise<BundlePlan> {
  const tree = await scanPackage(directory);
  const missing = needed.find((path) => !tree.has(path));
  if (missing !== undefined)
    throw new BundleError("DIKAST_BUNDLE_CHANGED", `"${missing}" is gone: read the package again`);
  return await planBundle(tree.directory, [...bundledFiles(tree).filter(keeps), ...needed], extra);
}

/** The index of a package's `bundledFiles`. It reads only those that `known` does not know. @throws as above */
export async function indexOfPackage(directory: string, known: KnownHashes): Promise<BundleIndex> {
  const tree = await scanPackage(directory);
  const files: BundleEntry[] = [];
  for (const [path, name] of byBundlePath(bundledFiles(tree))) {
    const file = join(tree.directory, name);
    const sha256 = await known.of(file, async () => toHex((await measure(createReadStream(file))).sha256));
    files.push({ path, size: tree.sizeOf(name), sha256: fromHex(sha256) });
  }
  return { version: 1, files: files.sort((a, b) => compareNames(a.path, b.path)) };
}

/** A bundle of some files of a folder and of `extra`. */
export async function planBundle(
  directory: string,
  files: readonly string[],
  extra: ExtraFiles = {},
): Promise<BundlePlan> {
  const onDisk = byBundlePath(files);
  const paths = [...new Set([...onDisk.keys(), ...Object.keys(extra)])].sort();
  const open = (path: string): AsyncIterable<Uint8Array> => {
    const made = Object.hasOwn(extra, path) ? extra[path] : undefined;
    return made === undefined ? createReadStream(join(directory, onDisk.get(path) ?? path)) : oneOf(made);
  };
  const entries: BundleEntry[] = [];
  for (const path of paths) entries.push({ path, ...(await measure(open(path))) });
  const index: BundleIndex = { version: 1, files: entries };
  const head = encodeHead(index);
  return { index, head, sizeBytes: head.length + contentBytesOf(index), contentHash: contentHashOf(index), open };
}

/**
 * Streams the bundle. It reads every file again. @throws BundleError `DIKAST_BUNDLE_CHANGED` if one differs from the
 * plan.
 */
export async function* packBundle(plan: BundlePlan): AsyncGenerator<Uint8Array> {
  yield plan.head;
  for (const entry of plan.index.files) {
    const hash = createHash("sha256");
    let left = entry.size;
    for await (const piece of plan.open(entry.path)) {
      left -= piece.length;
      if (left < 0) break;
      hash.update(piece);
      yield piece;
    }
    if (left !== 0 || !hash.digest().equals(entry.sha256))
      throw new BundleError("DIKAST_BUNDLE_CHANGED", `"${entry.path}" changed while it was packed: pack again`);
  }
}

/** macOS may store accented letters decomposed. A bundle has one spelling on every system. */
function byBundlePath(files: readonly string[]): ReadonlyMap<string, string> {
  return new Map(files.map((file) => [file.normalize("NFC"), file]));
}

async function measure(content: AsyncIterable<Uint8Array>): Promise<{ size: number; sha256: Uint8Array }> {
  const hash = createHash("sha256");
  let size = 0;
  for await (const piece of content) {
    hash.update(piece);
    size += piece.length;
  }
  return { size, sha256: new Uint8Array(hash.digest()) };
}

async function* oneOf(content: Uint8Array): AsyncGenerator<Uint8Array> {
  yield await Promise.resolve(content);
}
