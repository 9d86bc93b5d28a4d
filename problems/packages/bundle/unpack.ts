/** Unpacks an untrusted bundle into a folder. */
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { open, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ByteSource } from "./byte-source.ts";
import { BundleError } from "./errors.ts";
import { type BundleEntry, type BundleIndex, decodeIndex, indexLengthOf, PREAMBLE_BYTES } from "./format.ts";
import { replaceFileSync } from "../../../system/files/index.ts";

/** Files up to this size are written synchronously, which takes at most a millisecond. */
const SMALL_BYTES = 1024 * 1024;

/**
 * Unpacks atomically into `directory`, which must not exist yet. Every name, size and hash is checked, nothing is
 * written outside it, and nothing is executable. `accept` may throw before the first file is written.
 * @throws BundleError with a `DIKAST_BUNDLE_*` code if the bundle is damaged or hostile, or an error of the source or
 * the disk.
 */
export async function unpackBundle(
  source: AsyncIterable<Uint8Array>,
  directory: string,
  accept: (index: BundleIndex) => void = () => undefined,
): Promise<BundleIndex> {
  if (existsSync(directory))
    throw new BundleError(
      "DIKAST_BUNDLE_TARGET_EXISTS",
      `"${directory}" already exists; choose another folder, or remove it`,
    );
  const parent = dirname(directory);
  mkdirSync(parent, { recursive: true });
  const partial = join(parent, `.${randomUUID()}.partial`);
  const bytes = new ByteSource(source);
  try {
    mkdirSync(partial);
    const index = await readIndex(bytes);
    accept(index);
    const folders = new Set([partial]);
    for (const entry of index.files) {
      const path = join(partial, ...entry.path.split("/"));
      makeFolder(dirname(path), folders);
      if (entry.size <= SMALL_BYTES) await writeSmall(bytes, entry, path);
      else await writeLarge(bytes, entry, path);
    }
    if (!(await bytes.atEnd())) throw new BundleError("DIKAST_BUNDLE_BAD_FORMAT", "continues after its last file");
    replaceFileSync(partial, directory);
    return index;
  } catch (error) {
    await bytes.stop();
    await rm(partial, { recursive: true, force: true });
    throw error;
  }
}

/** Reads only the list of files. @throws BundleError as `unpackBundle`. */
export async function readBundleIndex(source: AsyncIterable<Uint8Array>): Promise<BundleIndex> {
  const bytes = new ByteSource(source);
  try {
    return await readIndex(bytes);
  } finally {
    await bytes.stop();
  }
}

/** Reads the list of files and one of them, and stops there. @throws BundleError as `unpackBundle`. */
export async function readBundleFile(
  source: AsyncIterable<Uint8Array>,
  path: string,
): Promise<{ readonly index: BundleIndex; readonly bytes: Uint8Array }> {
  const stream = new ByteSource(source);
  try {
    const index = await readIndex(stream);
    for (const entry of index.files) {
      const bytes = await stream.read(entry.size);
      checkHash(createHash("sha256").update(bytes).digest(), entry);
      if (entry.path === path) return { index, bytes };
    }
    throw new BundleError("DIKAST_BUNDLE_BAD_FORMAT", `has no file "${path}"`);
  } finally {
    await stream.stop();
  }
}

/** Unpacks a small bundle into memory: at most `bytesMax` bytes of files. @throws BundleError as `unpackBundle`. */
export async function readBundle(
  source: AsyncIterable<Uint8Array>,
  bytesMax: number,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const bytes = new ByteSource(source);
  try {
    const index = await readIndex(bytes);
    const files = new Map<string, Uint8Array>();
    let left = bytesMax;
    for (const entry of index.files) {
      left -= entry.size;
      if (left < 0) throw new BundleError("DIKAST_BUNDLE_TOO_LARGE", `holds more than ${bytesMax} bytes`);
      const content = await bytes.read(entry.size);
      checkHash(createHash("sha256").update(content).digest(), entry);
      files.set(entry.path, content);
    }
    if (!(await bytes.atEnd())) throw new BundleError("DIKAST_BUNDLE_BAD_FORMAT", "continues after its last file");
    return files;
  } finally {
    await bytes.stop();
  }
}

async function readIndex(bytes: ByteSource): Promise<BundleIndex> {
  const length = indexLengthOf(await bytes.read(PREAMBLE_BYTES));
  return decodeIndex(await bytes.read(length));
}

function makeFolder(folder: string, made: Set<string>): void {
  if (made.has(folder)) return;
  mkdirSync(folder, { recursive: true });
  made.add(folder);
}

/**
 * Writes synchronously. A node opens its problems while it is busy electing leaders, so every asynchronous write would
 * queue behind other work, and hundreds of tests would delay the statements by seconds.
 */
async function writeSmall(bytes: ByteSource, entry: BundleEntry, path: string): Promise<void> {
  const content = await bytes.read(entry.size);
  checkHash(createHash("sha256").update(content).digest(), entry);
  writeFileSync(path, content, { flag: "wx", mode: 0o644 });
}

async function writeLarge(bytes: ByteSource, entry: BundleEntry, path: string): Promise<void> {
  const file = await open(path, "wx", 0o644);
  try {
    const hash = createHash("sha256");
    for await (const piece of bytes.take(entry.size)) {
      hash.update(piece);
      await file.writeFile(piece);
    }
    checkHash(hash.digest(), entry);
  } finally {
    await file.close();
  }
}

function checkHash(actual: Uint8Array, entry: BundleEntry): void {
  if (!Buffer.from(entry.sha256).equals(actual))
    throw new BundleError("DIKAST_BUNDLE_DAMAGED", `"${entry.path}" does not match its checksum`);
}
