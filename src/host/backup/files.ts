/** Lists and reads the plain files of a backup. A running contest has temporary files that come and go. */
import { hash, randomUUID } from "node:crypto";
import type { Stats } from "node:fs";
import { open, readdir, realpath } from "node:fs/promises";
import path from "node:path";
import { ifMissing, statOf } from "../../../system/files/index.ts";
import { DATA_BYTES, FRAME, frame } from "./format.ts";

export interface FoundFile {
  readonly file: string;
  /** Its name in the backup. */
  readonly name: string;
  readonly stats: Stats;
}

/** The steps of a file's times: FAT and HFS+ count in seconds, and the others in the system clock's ticks. */
const COARSE_TICK_MS = 2_000;
const FINE_TICK_MS = 20;

function unlessLinkToItself(error: NodeJS.ErrnoException): undefined {
  if (error.code !== "ELOOP") throw error;
}

/** Follows links, except those that lead back to a folder in `above`. */
export async function filesAt(
  file: string,
  name: string,
  isLeftOut: (file: string) => boolean = () => false,
  above: readonly string[] = [],
): Promise<readonly FoundFile[]> {
  const stats = await statOf(file).catch(unlessLinkToItself);
  if (stats?.isFile() === true) return [{ file, name, stats }];
  const real = stats?.isDirectory() === true ? await realpath(file).catch(ifMissing(undefined)) : undefined;
  if (real === undefined || above.includes(real)) return [];
  const found: (readonly FoundFile[])[] = [];
  for (const entry of (await readdir(file).catch(ifMissing<string[]>([]))).sort()) {
    const inner = path.join(file, entry);
    if (!isLeftOut(inner)) found.push(await filesAt(inner, path.posix.join(name, entry), isLeftOut, [...above, real]));
  }
  return found.flat();
}

export function sizesAndTimes(files: readonly FoundFile[]): string {
  return files.map(({ name, stats }) => [name, stats.size, stats.mtimeMs, stats.ctimeMs].join()).join("\n");
}

/** A file that has only just changed can change again without getting a new time, so its stamp matches no other. */
export function stampOf(files: readonly FoundFile[]): string {
  const isFresh = ({ stats: { ctimeMs } }: FoundFile): boolean =>
    Math.abs(Date.now() - ctimeMs) < (ctimeMs % 1_000 === 0 ? COARSE_TICK_MS : FINE_TICK_MS);
  return files.some(isFresh) ? randomUUID() : hash("sha256", sizesAndTimes(files), "base64");
}

export async function* framesOfFiles(files: readonly FoundFile[]): AsyncGenerator<Buffer> {
  for (const { file, name } of files) {
    await using handle = await open(file).catch(ifMissing(undefined));
    if (handle === undefined) continue;
    yield frame(FRAME.file, name);
    for await (const chunk of handle.createReadStream({ highWaterMark: DATA_BYTES }))
      yield frame(FRAME.data, chunk as Buffer);
  }
}
