/** clang's large files: packed in the published package, and in `@yowasp/clang` in a checkout. */
import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Cache, CompilerFile, Host } from "../host.ts";
import { packedFile, packedHeader, unpackCached, unpackFile } from "./packed-file.ts";
import { recorded, unrecorded } from "./recording.ts";

/** Its rewritten form is cached, so the original is rarely read twice. */
const COMPILER = "llvm.core.wasm";
const OF_THE_PACKAGE: readonly string[] = [COMPILER, "llvm-resources.tar"];

export const compilerFile: Host["compilerFile"] = (name, cache) => {
  const file = unrecorded(() => find(name, cache));
  if (file === undefined) return undefined;
  recorded(`${name}.sha256`, Buffer.from(file.hash));
  return {
    hash: file.hash,
    read: () =>
      recorded(
        name,
        unrecorded(() => file.read()),
      ),
  };
};

function find(name: string, cache: Cache): CompilerFile | undefined {
  const packed = packedFile(name);
  if (packed !== undefined) {
    const read = (): Buffer => (name === COMPILER ? unpackFile(packed) : unpackCached(packed, cache));
    return { hash: packedHeader(packed).sha256, read };
  }
  if (!OF_THE_PACKAGE.includes(name)) return undefined;
  const file = path.join(path.dirname(fileURLToPath(import.meta.resolve("@yowasp/clang"))), name);
  return { hash: hashOfFile(file, cache), read: () => readFileSync(file) };
}

const sha256 = (data: string | Uint8Array): string => createHash("sha256").update(data).digest("hex");

/** The SHA-256 in hexadecimal. It is computed again if the file's metadata has changed. */
export function hashOfFile(file: string, cache: Cache): string {
  const { dev, ino, size, mtimeNs, ctimeNs } = statSync(file, { bigint: true });
  const state = sha256([dev, ino, size, mtimeNs, ctimeNs].join("\0"));
  const made = cache.readOrMake(`shipped-${path.basename(file)}-${state.slice(0, 32)}`, () =>
    Buffer.from(sha256(readFileSync(file))),
  );
  return Buffer.from(made).toString();
}
