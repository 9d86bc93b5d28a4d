/** Lists and reads the plain files of a backup. A running contest has temporary files that come and go. */
import { hash, randomUUID } from "node:crypto";
import type { Stats } from "node:fs";
import { type FileHandle, open, readdir, realpath } from "node:fs/promises";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { ifMissing, statOf } from "../../../system/files/index.ts";
import { DATA_BYTES, FRAME, frame } from "./format.ts";
import { codeOf, type Failures, PartlyReadError, type UnreadableFile } from "./unreadable.ts";

export interface FoundFile {
  readonly file: string;
  /** Its name in the backup. */
  readonly name: string;
  /** Absent if it could not even be listed. It may then be a folder, and `code` says why. */
  readonly stats?: Stats;
  readonly code?: string;
}

/** A restore refuses deeper names, and one such name would spoil the whole backup. */
export const FOLDER_DEPTH_MAX = 100;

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
  if (name.split("/").length > FOLDER_DEPTH_MAX) return [{ file, name, code: "ENAMETOOLONG" }];
  let real: string | undefined;
  let entries: string[];
  try {
    const stats = await statOf(file).catch(unlessLinkToItself);
    // Node cannot open a file whose name is not UTF-8.
    if (stats === undefined && name.includes("\uFFFD")) return [{ file, name, code: "EILSEQ" }];
    if (stats?.isFile() === true) return [{ file, name, stats }];
    real = stats?.isDirectory() === true ? await realpath(file).catch(ifMissing(undefined)) : undefined;
    if (real === undefined || above.includes(real)) return [];
    entries = await readdir(file).catch(ifMissing<string[]>([]));
  } catch (error) {
    return [{ file, name, code: codeOf(error) }];
  }
  const found: (readonly FoundFile[])[] = [];
  for (const [entry, alike] of Map.groupBy(entries.sort(), (each) => each)) {
    const inner = { file: path.join(file, entry), name: path.posix.join(name, entry) };
    if (isLeftOut(inner.file)) continue;
    // Names that are not UTF-8 can read alike, and a restore refuses a backup that has a name twice.
    if (alike.length > 1) found.push([{ ...inner, code: "EILSEQ" }]);
    else found.push(await filesAt(inner.file, inner.name, isLeftOut, [...above, real]));
  }
  return found.flat();
}

export function sizesAndTimes(files: readonly FoundFile[]): string {
  return files.map(({ name, stats }) => [name, stats?.size, stats?.mtimeMs, stats?.ctimeMs].join()).join("\n");
}

/** A file that has only just changed can change again without getting a new time, so its stamp matches no other. */
export function stampOf(files: readonly FoundFile[]): string {
  const isFresh = ({ stats }: FoundFile): boolean =>
    stats !== undefined &&
    Math.abs(currentTime() - stats.ctimeMs) < (stats.ctimeMs % 1_000 === 0 ? COARSE_TICK_MS : FINE_TICK_MS);
  return files.some(isFresh) ? randomUUID() : hash("sha256", sizesAndTimes(files), "base64");
}

export function unreadableAmong(files: readonly FoundFile[], failures: Failures): readonly UnreadableFile[] {
  return files.flatMap(({ file, name, code = failures.get(file) }) => (code === undefined ? [] : { file, name, code }));
}

/** Leaves out the files that cannot be read, and adds them to `failures`. @throws PartlyReadError */
export async function* framesOfFiles(
  files: readonly FoundFile[],
  failures: Failures = new Map(),
): AsyncGenerator<Buffer> {
  const buffer = Buffer.allocUnsafe(DATA_BYTES);
  for (const { file, name, code } of files) {
    if (code !== undefined || failures.has(file)) continue;
    let handle: FileHandle | undefined;
    let hasBegun = false;
    try {
      handle = await open(file).catch(ifMissing(undefined));
      if (handle === undefined) continue;
      // Windows opens a locked file, and refuses only to read it.
      let { bytesRead } = await handle.read(buffer);
      hasBegun = true;
      yield frame(FRAME.file, name);
      while (bytesRead > 0) {
        yield frame(FRAME.data, buffer.subarray(0, bytesRead));
        ({ bytesRead } = await handle.read(buffer));
      }
    } catch (error) {
      // A stream that ends early throws its own error into this generator.
      if ((error as NodeJS.ErrnoException).syscall !== "read" && hasBegun) throw error;
      failures.set(file, codeOf(error));
      if (hasBegun) throw new PartlyReadError(file);
    } finally {
      await Promise.allSettled([handle?.close()]);
    }
  }
}
