/**
 * The compiler's large files as the published package ships them: compressed, and with a checksum.
 *
 * Format: one line of JSON (`PackedHeader`), then a Zstandard frame. `scripts/pack-compiler.ts` writes these files.
 */
import { createHash } from "node:crypto";
import { closeSync, existsSync, openSync, readFileSync, readSync } from "node:fs";
import path from "node:path";
import { zstdDecompressSync } from "node:zlib";
import type { Cache } from "../host.ts";

export interface PackedHeader {
  /** SHA-256 of the unpacked file. */
  readonly sha256: string;
  readonly bytes: number;
  /** Present if the frame holds this many bitstream tokens instead of the file itself. */
  readonly tokens?: number;
}

/** A token holds up to this many bits, below a leading 1 that gives their number. */
export const TOKEN_BITS = 7;
/** Followed by a 32-bit count and that many bytes, which are copied as they are. */
export const RAW_BYTES_TOKEN = 0;

const HEADER_BYTES_MAX = 256;
const UNPACKED_BYTES_MAX = 256 * 1024 * 1024;

/** The packed form of the file `name`. A checkout has only the precompiled header in this form. */
export function packedFile(name: string): string | undefined {
  const file = path.join(import.meta.dirname, "..", "..", "clang", "prebuilt", `${name}.packed`);
  return existsSync(file) ? file : undefined;
}

/** Reads only the first line. */
export function packedHeader(file: string): PackedHeader {
  const [descriptor, start] = [openSync(file, "r"), Buffer.alloc(HEADER_BYTES_MAX)];
  try {
    readSync(descriptor, start);
    return headerIn(start);
  } finally {
    closeSync(descriptor);
  }
}

function headerIn(packed: Buffer): PackedHeader {
  return JSON.parse(packed.toString("latin1", 0, packed.indexOf("\n"))) as PackedHeader;
}

/** @throws if the file is unreadable or does not match its checksum. */
export function unpackFile(file: string): Buffer {
  try {
    const packed = readFileSync(file);
    const { sha256, bytes, tokens } = headerIn(packed);
    const size = Math.min(tokens ?? bytes, UNPACKED_BYTES_MAX);
    // With a single chunk, the result is not copied.
    const frame = zstdDecompressSync(packed.subarray(packed.indexOf("\n") + 1), {
      chunkSize: size + 64,
      maxOutputLength: size + 64,
    });
    const unpacked = tokens === undefined ? frame : fromTokens(frame, Math.min(bytes, UNPACKED_BYTES_MAX));
    if (createHash("sha256").update(unpacked).digest("hex") !== sha256) throw new RangeError("wrong checksum");
    return unpacked;
  } catch (cause) {
    throw new Error(`${file} is damaged; install dikast again`, { cause });
  }
}

/** Like `unpackFile`, but keeps the result, because reading it is several times as fast as unpacking it. */
export function unpackCached(file: string, cache: Cache): Buffer {
  const key = `unpacked-${path.basename(file)}-${packedHeader(file).sha256.slice(0, 32)}`;
  const { buffer, byteOffset, length } = cache.readOrMakeQuickly(key, () => unpackFile(file));
  return Buffer.from(buffer, byteOffset, length);
}

function fromTokens(tokens: Buffer, bytes: number): Buffer {
  const output = Buffer.alloc(bytes);
  let [at, pending, pendingBits] = [0, 0, 0];
  for (let index = 0; index < tokens.length; ) {
    const token = tokens[index++] ?? 0;
    if (token === RAW_BYTES_TOKEN) {
      const end = index + 4 + tokens.readUInt32LE(index);
      at += tokens.copy(output, at, index + 4, end);
      index = end;
      continue;
    }
    const bits = 31 - Math.clz32(token);
    pending |= (token ^ (1 << bits)) << pendingBits;
    pendingBits += bits;
    // Written on every token, and kept only once it is full: a branch here would be mispredicted half of the time.
    output[at] = pending;
    at += pendingBits >> 3;
    pending >>= pendingBits & 8;
    pendingBits &= 7;
  }
  return output;
}
