/**
 * The file of a language pack:
 *
 *     "dikast pack 1\n" | u32 index length | index (JSON) | u32 packed length of each file | each file (zstd)
 *
 * A pack's hash is that of its index, which has the hash of each file. It therefore does not depend on the compressor.
 * Packs arrive from other machines, so every length is bounded before it is used.
 */
import { createHash } from "node:crypto";
import { constants, zstdCompressSync, zstdDecompressSync } from "node:zlib";
import { type FilePart, readPart } from "../../system/files/index.ts";
import { PACK_LANGUAGES, type PackLanguageId } from "../../protocol/model/language-table.ts";
import { SandboxError } from "../sandbox.ts";
import { unlessMalformed } from "../../protocol/model/decoding.ts";

export const PACK_EXTENSION = ".dikast-pack";
const MIB = 1024 * 1024;
/** The bounds are several times what a compiler with its standard library needs. */
export const PACK_BYTES_MAX = 256 * MIB;
const FILES_MAX = 4096;
const FILE_BYTES_MAX = 256 * MIB;
const UNPACKED_BYTES_MAX = 1024 * MIB;
const INDEX_BYTES_MAX = 2 * MIB;
const SOURCES_MAX = 32;
const FILE_NAME = /^(?!.*\.\.)[\w+$-][\w.+$/-]{0,199}$/;
const PRINTABLE = /^[ -~]{1,300}$/;
const SHA256 = /^[0-9a-f]{64}$/;

const MAGIC = Buffer.from("dikast pack 1\n");

export interface PackDescription {
  readonly language: PackLanguageId;
  /** For people, such as "Go 1.26.3". */
  readonly version: string;
  /** The addresses of the packages whose contents are in the pack. */
  readonly sources: readonly string[];
}

export interface Pack extends PackDescription {
  readonly hash: string;
  /** Sorted. */
  readonly names: readonly string[];
  has(name: string): boolean;
  /** Decompresses and checks the file on every call. @throws SandboxError if it is missing or damaged. */
  read(name: string): Uint8Array;
}

export interface PackFile extends Pack {
  readonly path: string;
  readonly sizeBytes: number;
}

type Entry = readonly [name: string, sizeBytes: number, sha256: string];

interface Index extends PackDescription {
  readonly files: readonly Entry[];
}

/** @throws SandboxError if the files are beyond the bounds of a pack. */
export function encodePack(description: PackDescription, files: ReadonlyMap<string, Uint8Array>): Buffer {
  const sorted = [...files].sort(([a], [b]) => (a < b ? -1 : 1));
  const { language, version, sources } = description;
  const entries = sorted.map(([name, bytes]): Entry => [name, bytes.length, sha256(bytes)]);
  const index = Buffer.from(JSON.stringify({ language, version, sources, files: entries }));
  parseIndex(index, `the ${language} pack`);
  const params = { [constants.ZSTD_c_compressionLevel]: 9, [constants.ZSTD_c_windowLog]: 25 };
  const packed = sorted.map(([, bytes]) => zstdCompressSync(bytes, { params }));
  return Buffer.concat([MAGIC, u32(index.length), index, ...packed.map(({ length }) => u32(length)), ...packed]);
}

/** A pack in memory, for tests. */
export function packOf(language: PackLanguageId, files: ReadonlyMap<string, Uint8Array>): Pack {
  const bytes = encodePack({ language, version: "test", sources: [] }, files);
  return decodePack(`the ${language} pack`, bytes.length, (at, length) => bytes.subarray(at, at + length));
}

/** Reads only the index. @throws SandboxError if the file cannot be read or is not a pack. */
export function openPack(path: string): PackFile {
  const { sizeBytes } = partOf(path, 0, 0);
  const readAt = (at: number, length: number): Buffer => {
    const { bytes } = partOf(path, at, length);
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  };
  return { ...decodePack(path, sizeBytes, readAt), path, sizeBytes };
}

/** Reads every file once. @throws SandboxError if one is damaged. */
export function verifyPack(pack: Pack): void {
  for (const name of pack.names) pack.read(name);
}

function decodePack(label: string, sizeBytes: number, readAt: (at: number, length: number) => Buffer): Pack {
  const head = readAt(0, MAGIC.length + 4);
  if (head.length < MAGIC.length + 4 || !head.subarray(0, MAGIC.length).equals(MAGIC)) {
    const isNewer = /^dikast pack \d/.test(head.toString("latin1")) && head.length === MAGIC.length + 4;
    throw invalid(label, isNewer ? "it needs a newer version of dikast" : "it does not begin like one");
  }
  if (sizeBytes > PACK_BYTES_MAX) throw invalid(label, `it is larger than ${PACK_BYTES_MAX / MIB} MiB`);
  const indexBytes = head.readUInt32LE(MAGIC.length);
  if (indexBytes > INDEX_BYTES_MAX) throw invalid(label, "its index is too large");
  const encoded = readAt(head.length, indexBytes);
  const { files, ...description } = parseIndex(encoded, label);
  const lengths = readAt(head.length + indexBytes, 4 * files.length);
  if (lengths.length < 4 * files.length) throw invalid(label, "it is incomplete");

  const places = new Map<string, { readonly at: number; readonly length: number; readonly entry: Entry }>();
  let at = head.length + indexBytes + lengths.length;
  for (const [position, entry] of files.entries()) {
    const length = lengths.readUInt32LE(4 * position);
    places.set(entry[0], { at, length, entry });
    at += length;
  }
  if (at !== sizeBytes) throw invalid(label, at > sizeBytes ? "it is incomplete" : "it has extra bytes at the end");

  return {
    ...description,
    hash: sha256(encoded),
    names: [...places.keys()],
    has: (name) => places.has(name),
    read: (name) => {
      const place = places.get(name);
      if (place === undefined) throw invalid(label, `it has no ${name}`);
      const bytes = decompress(readAt(place.at, place.length), place.entry);
      if (bytes === undefined) throw invalid(label, `${name} is damaged`);
      return bytes;
    },
  };
}

function decompress(packed: Buffer, [, sizeBytes, hash]: Entry): Uint8Array | undefined {
  // With one chunk of the whole size, the output is not copied again.
  return unlessMalformed(() => {
    const bytes = zstdDecompressSync(packed, { maxOutputLength: sizeBytes + 1, chunkSize: sizeBytes + 64 });
    return bytes.length === sizeBytes && sha256(bytes) === hash ? bytes : undefined;
  });
}

function parseIndex(encoded: Buffer, label: string): Index {
  let parsed: Partial<Record<keyof Index, unknown>> | null;
  try {
    parsed = JSON.parse(encoded.toString("utf8")) as typeof parsed;
  } catch {
    throw invalid(label, "its index is damaged");
  }
  const { language, version, sources, files } = parsed ?? {};
  const known = PACK_LANGUAGES.find((id) => id === language);
  if (known === undefined) throw invalid(label, "this version of dikast does not know its language");
  if (!isPrintable(version) || !isListOf(sources, SOURCES_MAX, isPrintable))
    throw invalid(label, "its description is invalid");
  if (!isListOf(files, FILES_MAX, isEntry))
    throw invalid(label, "it has too many files, or one with an invalid name or size");
  if (files.some(([name], position) => name <= (files[position - 1]?.[0] ?? "")))
    throw invalid(label, "its files are not sorted");
  if (files.reduce((sum, [, sizeBytes]) => sum + sizeBytes, 0) > UNPACKED_BYTES_MAX)
    throw invalid(label, `it unpacks to more than ${UNPACKED_BYTES_MAX / MIB} MiB`);
  return { language: known, version, sources, files };
}

function isListOf<T>(value: unknown, max: number, isItem: (item: unknown) => item is T): value is readonly T[] {
  return Array.isArray(value) && value.length <= max && value.every(isItem);
}

function isPrintable(value: unknown): value is string {
  return typeof value === "string" && PRINTABLE.test(value);
}

function isEntry(value: unknown): value is Entry {
  if (!Array.isArray(value) || value.length !== 3) return false;
  const [name, size, hash] = value as unknown[];
  const isSize = typeof size === "number" && Number.isInteger(size) && size >= 0 && size <= FILE_BYTES_MAX;
  return isSize && typeof name === "string" && FILE_NAME.test(name) && typeof hash === "string" && SHA256.test(hash);
}

function partOf(path: string, at: number, length: number): FilePart {
  try {
    return readPart(path, at, length);
  } catch (cause) {
    const { code = "an unknown error" } = cause as NodeJS.ErrnoException;
    throw new SandboxError("DIKAST_SANDBOX_PACK", `cannot read the language pack ${path} (${code})`, { cause });
  }
}

function invalid(label: string, reason: string): SandboxError {
  return new SandboxError("DIKAST_SANDBOX_PACK", `${label} is not a valid language pack: ${reason}`);
}

function u32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}

function sha256(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}
