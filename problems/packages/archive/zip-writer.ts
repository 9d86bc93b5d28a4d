/** Writes zip archives, byte for byte the same for the same files. */
import { ZipFile } from "yazl";
import { PathSet, validatePath } from "../paths.ts";
import { ZipError } from "./errors.ts";

export interface ZipInput {
  /** Relative, `/`-separated, and valid on every system. */
  readonly path: string;
  readonly bytes: Uint8Array;
}

/**
 * Streams the archive in the order of `files`, which are all held in memory.
 * @throws ZipError if a path is invalid on some system, or appears twice.
 */
export async function* zipFiles(files: Iterable<ZipInput> | AsyncIterable<ZipInput>): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile();
  const taken = new PathSet();
  // An arbitrary day. The writer uses local time, so this gives the same bytes in every time zone.
  const mtime = new Date(2000, 0, 1);
  for await (const { path, bytes } of files) {
    const fault = validatePath(path) ?? taken.add(path);
    if (fault !== undefined) throw new ZipError("DIKAST_ZIP_BAD_NAME", `"${path}" ${fault}`);
    const content = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    zip.addBuffer(content, path, { mtime, mode: 0o100644, forceDosTimestamp: true });
  }
  zip.end();
  for await (const piece of zip.outputStream as AsyncIterable<Uint8Array>) yield piece;
}
