/** Files that cannot be read, such as a document that Office has locked. A backup keeps their last good copies. */
import { open } from "node:fs/promises";
import { FRAME, frame, framesIn } from "./format.ts";

/** More names would not fit in a message. */
const NAMED_MAX = 5;

export interface UnreadableFile {
  readonly file: string;
  /** Its name in the backup. It may be a folder's. */
  readonly name: string;
  /** The system's error code. */
  readonly code: string;
}

/** The error code of each file that has failed during one backup, by its path. */
export type Failures = Map<string, string>;

export const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? "EIO";

/** A lock comes and goes without changing the file's times, so the files that failed last time are tried first. */
export async function stillFailing(files: readonly string[]): Promise<Failures> {
  const failures: Failures = new Map();
  for (const file of files) {
    try {
      await using handle = await open(file);
      await handle.read(Buffer.alloc(1));
    } catch (error) {
      // A folder is listed again anyway.
      if (codeOf(error) !== "EISDIR") failures.set(file, codeOf(error));
    }
  }
  return failures;
}

/** A file failed after its beginning had been passed on. */
export class PartlyReadError extends Error {}

/** Repeats the work until no file fails halfway. Each attempt leaves out the files that have failed so far. */
export async function withWholeFiles<T>(work: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof PartlyReadError)) throw error;
    }
  }
}

/**
 * Picks these files, and everything in these folders, from the frames of an earlier backup. `outside` are the names of
 * folders from elsewhere, which are in the folder of the drafts only in the backup.
 */
export async function* lastCopies(
  earlier: AsyncIterable<Buffer>,
  unreadable: readonly UnreadableFile[],
  outside: readonly string[] = [],
): AsyncGenerator<Buffer> {
  const names = new Set(unreadable.map(({ name }) => name));
  const isWanted = (name: string): boolean => {
    const upwards = name.split("/").map((_, skipped, steps) => steps.slice(0, steps.length - skipped).join("/"));
    const nearest = upwards.find((each) => names.has(each) || outside.includes(each));
    return nearest !== undefined && names.has(nearest);
  };
  let isCopying = false;
  for await (const { type, bytes } of framesIn(earlier)) {
    if (type !== FRAME.data) isCopying = type === FRAME.file && isWanted(bytes.toString());
    if (isCopying) yield frame(type, bytes);
  }
}

export function unreadableText(
  files: readonly Pick<UnreadableFile, "file" | "code">[],
  problem = "cannot be read",
): string {
  const named = files.slice(0, NAMED_MAX).map(({ file, code }) => `${file} (${code})`);
  const more = files.length > named.length ? ` and ${files.length - named.length} more` : "";
  return `${named.join(", ")}${more} ${problem}`;
}
