/** Unpacks zip archives from strangers, to a folder or into memory. */
import { randomUUID } from "node:crypto";
import { mkdir, open, readdir, rm } from "node:fs/promises";
import { dirname, join, parse } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { crc32, createInflateRaw } from "node:zlib";
import type { ZipFile } from "yauzl";
import { handledElsewhere } from "../../../system/errors/index.ts";
import { PACKAGE_ZIP, type ZipBounds } from "./bounds.ts";
import { ZipError } from "./errors.ts";
import { damaged, listZip, type ZipEntry } from "./zip-listing.ts";
import { exists, isFile, replaceFile } from "../../../system/files/index.ts";

/** Whether a file begins like a zip archive. File types are detected by content, not by name. */
export async function isZipFile(file: string): Promise<boolean> {
  if (!(await isFile(file))) return false;
  const handle = await open(file);
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(4), 0, 4, 0);
    // `PK`, then a local header or the end of an empty directory.
    return bytesRead === 4 && (buffer.readUInt32LE() === 0x04034b50 || buffer.readUInt32LE() === 0x06054b50);
  } finally {
    await handle.close();
  }
}

/**
 * Unpacks atomically into `directory`, which must not exist yet. @throws ZipError with a `DIKAST_ZIP_*` code, or a disk
 * error.
 */
export async function unpackZip(
  source: string | Uint8Array,
  directory: string,
  bounds: ZipBounds = PACKAGE_ZIP,
): Promise<{ readonly files: number; readonly bytes: number }> {
  if (await exists(directory))
    throw new ZipError(
      "DIKAST_ZIP_TARGET_EXISTS",
      `"${directory}" already exists; choose another folder, or remove it`,
    );
  const { zip, entries } = await listZip(source, bounds);
  const partial = join(dirname(directory), `.${randomUUID()}.partial`);
  try {
    await mkdir(partial, { recursive: true });
    for (const entry of entries) await writeEntry(zip, entry, partial);
    await replaceFile(partial, directory);
  } catch (error) {
    await rm(partial, { recursive: true, force: true });
    throw error;
  } finally {
    zip.close();
  }
  return { files: entries.length, bytes: entries.reduce((sum, entry) => sum + entry.sizeBytes, 0) };
}

/** A small archive in memory, by path, in bytewise order of paths. @throws ZipError. */
export async function readZip(
  source: string | Uint8Array,
  bounds: ZipBounds,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const { zip, entries } = await listZip(source, bounds);
  try {
    const files = new Map<string, Uint8Array>();
    for (const entry of entries) {
      const pieces: Uint8Array[] = [];
      for await (const piece of contentOf(zip, entry)) pieces.push(piece);
      files.set(entry.path, new Uint8Array(Buffer.concat(pieces)));
    }
    return files;
  } finally {
    zip.close();
  }
}

/**
 * Unpacks a package below `parent`, and returns its folder. An archive may hold one folder, or the package's files
 * directly, in which case the folder takes the archive's name.
 */
export async function unpackPackageZip(file: string, parent: string): Promise<string> {
  const directory = join(parent, packageName(parse(file).name));
  await unpackZip(file, directory).catch((error: unknown) => {
    throw error instanceof ZipError ? naming(file, error) : error;
  });
  const [only, second] = await readdir(directory, { withFileTypes: true });
  if (only === undefined || second !== undefined || !only.isDirectory()) return directory;
  return join(directory, only.name);
}

/** The paths in a package's zip, without unpacking it. @throws ZipError */
export async function filesInZip(file: string): Promise<string[]> {
  const { zip, entries } = await listZip(file, PACKAGE_ZIP);
  zip.close();
  return entries.map(({ path }) => path);
}

/** Whether a message lacks its subject, as in "is not a zip file". */
function beginsWithVerb(message: string): boolean {
  return /^(?:is|holds|would) /.test(message);
}

/** Adds the file's name and a remedy to the error. */
function naming(file: string, { code, message, cause }: ZipError): ZipError {
  const named = beginsWithVerb(message) ? `${file} ${message}` : `${file}: ${message}`;
  const isBroken = code === "DIKAST_ZIP_NO_ARCHIVE" || code === "DIKAST_ZIP_DAMAGED";
  return new ZipError(code, isBroken ? `${named}; download or create the file again` : named, { cause });
}

/** Turns a folder's name into a valid short name. */
function packageName(stem: string): string {
  return (
    stem
      .replaceAll(/[^A-Za-z0-9._-]+/g, "-")
      .replace(/^[^A-Za-z0-9]+/, "")
      .slice(0, 60) || "package"
  );
}

async function writeEntry(zip: ZipFile, entry: ZipEntry, directory: string): Promise<void> {
  const path = join(directory, ...entry.path.split("/"));
  await mkdir(dirname(path), { recursive: true });
  const file = await open(path, "wx", 0o644);
  try {
    for await (const piece of contentOf(zip, entry)) await file.writeFile(piece);
  } finally {
    await file.close();
  }
}

/** Streams the entry's content, never beyond its declared size. */
async function* contentOf(zip: ZipFile, entry: ZipEntry): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  let checksum = 0;
  try {
    const stored = await zip.openReadStreamPromise(entry.raw, { decodeFileData: false });
    for await (const piece of entry.raw.compressionMethod === 0 ? stored : inflated(stored)) {
      const part = piece as Uint8Array;
      bytes += part.length;
      if (bytes > entry.sizeBytes) break;
      checksum = crc32(part, checksum);
      yield part;
    }
  } catch (error) {
    throw damaged(error);
  }
  if (bytes !== entry.sizeBytes || checksum !== entry.raw.crc32)
    throw new ZipError("DIKAST_ZIP_DAMAGED", `"${entry.path}" is damaged: its size or checksum is wrong`);
}

function inflated(stored: Readable): Readable {
  const inflate = createInflateRaw();
  // Its error reaches the reader of `inflate`.
  pipeline(stored, inflate).catch(handledElsewhere);
  return inflate;
}
