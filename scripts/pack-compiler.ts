/** Compresses the compiler and its precompiled files for the published package (see `host/node/packed-file.ts`). */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { constants, zstdCompress } from "node:zlib";
import { type PackedHeader, packedHeader, unpackFile } from "../sandbox/wasm/host/node/packed-file.ts";
import { defaultCacheDirectory } from "../sandbox/wasm/evaluator/index.ts";
import { DiskCache } from "../sandbox/wasm/interpreter/disk-cache.ts";
import { bitstreamTokens } from "./bitstream.ts";

/** The precompiled files start with a stamp that says what they were made from (`clang/prebuilt.ts`). */
const STAMP_BYTES = 32;
/** 128 MiB, the largest window that a decoder accepts by default. */
const WINDOW_LOG = 27;
const HEADER_LEVEL = 19;

const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

/** @param tokens replace `content` in the frame. */
export async function pack(content: Uint8Array, level: number, tokens?: Uint8Array): Promise<Buffer> {
  const header: PackedHeader = {
    sha256: sha256(content),
    bytes: content.length,
    ...(tokens && { tokens: tokens.length }),
  };
  const params = {
    [constants.ZSTD_c_compressionLevel]: level,
    [constants.ZSTD_c_windowLog]: WINDOW_LOG,
    [constants.ZSTD_c_enableLongDistanceMatching]: 1,
  };
  const frame = await promisify(zstdCompress)(tokens ?? content, {
    params,
    pledgedSrcSize: (tokens ?? content).length,
    chunkSize: 2 ** 20,
  });
  return Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), frame]);
}

/** Writes the precompiled header for the repository, unless `file` has it: another Node may compress it differently. */
export async function packHeader(file: string, header: Uint8Array): Promise<void> {
  if (existsSync(file) && packedHeader(file).sha256 === sha256(header)) return;
  writeFileSync(file, await pack(header, HEADER_LEVEL, bitstreamTokens(header, STAMP_BYTES)));
}

/**
 * Replaces the snapshot in `folder` by its packed form, and adds the compiler's files. High levels take
 * minutes, so the results are cached.
 */
export async function packCompiler(folder: string, level: number): Promise<void> {
  const snapshot = path.join(folder, "snapshot");
  const cache = new DiskCache(defaultCacheDirectory());
  const clang = path.dirname(fileURLToPath(import.meta.resolve("@yowasp/clang")));
  const files = [snapshot, path.join(clang, "llvm.core.wasm"), path.join(clang, "llvm-resources.tar")];
  const packOne = async (file: string): Promise<void> => {
    const [name, content] = [path.basename(file), readFileSync(file)];
    const key = `packed${level}-${name}-${sha256(content).slice(0, 32)}`;
    let packed = cache.read(key);
    if (packed === undefined) {
      packed = await pack(content, level);
      cache.write(key, packed);
    }
    const target = path.join(folder, `${name}.packed`);
    writeFileSync(target, packed);
    // Throws unless it gives back the same bytes.
    unpackFile(target);
  };
  await Promise.all(files.map(packOne));
  rmSync(snapshot);
}
