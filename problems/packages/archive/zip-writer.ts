/** Writes zip archives, byte for byte the same for the same files. */
import type { Readable } from "node:stream";
import { ZipFile } from "yazl";
import { PathSet, validatePath } from "../paths.ts";
import { ZipError } from "./errors.ts";

export interface ZipInput {
  /** Relative, `/`-separated, and valid on every system. */
  readonly path: string;
  readonly bytes: Uint8Array;
}

/**
 * yazl compresses all the files that it has been given at once, each with 270 kB of state and on the threads that the
 * store uses too. It also searches all its entries after each one. It therefore sees one batch at a time.
 */
const BATCH_FILES = 32;
/** yazl's `Entry.FILE_DATA_DONE`. */
const WRITTEN = 3;

/** These fields are private to yazl; `test/problems/packages/zip-batches.test.ts` fails if they change. */
interface Entries {
  entries: { readonly state: number; doFileDataPump: unknown }[];
}

/**
 * Streams the archive in the order of `files`.
 * @throws ZipError if a path is invalid on some system, or appears twice.
 */
export async function* zipFiles(files: Iterable<ZipInput> | AsyncIterable<ZipInput>): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile();
  const taken = new PathSet();
  // An arbitrary day. The writer uses local time, so this gives the same bytes in every time zone.
  const mtime = new Date(2000, 0, 1);
  const output = zip.outputStream as Readable;
  const inner = zip as unknown as Entries;
  const written: Entries["entries"] = [];

  for await (const { path, bytes } of files) {
    const fault = validatePath(path) ?? taken.add(path);
    if (fault !== undefined) throw new ZipError("DIKAST_ZIP_BAD_NAME", `"${path}" ${fault}`);
    const content = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    zip.addBuffer(content, path, { mtime, mode: 0o100644, forceDosTimestamp: true });
    if (inner.entries.length < BATCH_FILES) continue;
    for await (const piece of output.iterator({ destroyOnReturn: false })) {
      yield piece as Uint8Array;
      if (inner.entries.at(-1)?.state === WRITTEN) break;
    }
    // The central directory needs the entries, but not this function, which holds the file and 16 kB of zlib's output.
    for (const entry of inner.entries) entry.doFileDataPump = undefined;
    written.push(...inner.entries.splice(0));
  }

  // The central directory lists them all.
  inner.entries = [...written, ...inner.entries];
  zip.end();
  for await (const piece of output as AsyncIterable<Uint8Array>) yield piece;
}
