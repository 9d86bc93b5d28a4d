/**
 * Keeps a stopped contest from writing into its folder. Once the folder is unlocked, it may be restored, deleted or
 * opened by another process. A late write could then bring back a roster with passwords, or replace newer data.
 */
import path from "node:path";

interface Folder {
  readonly writes: Set<Promise<unknown>>;
  isClosed: boolean;
}

const folders = new Map<string, Folder>();

/**
 * Call this after locking a folder, and the returned function before unlocking it. That function refuses new writes,
 * and resolves when those that have begun are done.
 */
export function allowWrites(directory: string): () => Promise<void> {
  const folder: Folder = { writes: new Set(), isClosed: false };
  folders.set(path.resolve(directory), folder);
  return async () => {
    folder.isClosed = true;
    await Promise.allSettled(folder.writes);
  };
}

/** Stopping waits for `write`, so it must wait only for the disk. @throws if the folder's contest has stopped */
export async function writeIn<T>(directory: string, write: () => Promise<T>): Promise<T> {
  const folder = folders.get(path.resolve(directory));
  if (folder?.isClosed === true) throw new Error("the contest has stopped");
  const written = write();
  folder?.writes.add(written);
  return await written.finally(() => folder?.writes.delete(written));
}
