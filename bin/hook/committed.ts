/** The files of a commit, for the code that chooses and reads solutions. */
import path from "node:path";
import { DISK, type Files } from "../solution/files.ts";
import type { GitRepository } from "./git.ts";

/** The path of a file as Git writes it. */
export function pathIn({ top }: GitRepository, file: string): string {
  return path.relative(top, file).replaceAll(path.sep, "/");
}

/**
 * Its paths are absolute. A file that the commit lacks comes from the disk, because a solution that has passed its
 * tests must not fail for a library that is ignored, linked, in a submodule or outside the repository.
 */
export function committedFiles(repository: GitRepository, commit: string): Files {
  let folders: ReadonlySet<string> | undefined;
  const listings = new Map<string, readonly string[]>();
  const contents = new Map<string, Uint8Array>();
  const committedIn = async (folder: string): Promise<readonly string[]> => {
    const inside = pathIn(repository, path.join(folder, "file"));
    // Every `import sys` could mean a folder, and asking Git about each would be slow.
    folders ??= new Set([".", ...(await repository.folders(commit))]);
    if (!folders.has(path.posix.dirname(inside))) return [];
    const files = listings.get(folder) ?? (await repository.filesBeside(commit, inside));
    listings.set(folder, files);
    return files.map((file) => path.posix.basename(file));
  };
  const isCommitted = async (file: string): Promise<boolean> =>
    (await committedIn(path.dirname(file))).includes(path.basename(file));
  return {
    list: async (folder) => [...(await committedIn(folder)), ...(await DISK.list(folder))],
    isFile: async (file) => (await isCommitted(file)) || (await DISK.isFile(file)),
    read: async (file, bytesMax) => {
      if (!(await isCommitted(file))) return await DISK.read(file, bytesMax);
      const content = contents.get(file) ?? (await repository.content(commit, pathIn(repository, file), bytesMax));
      contents.set(file, content);
      return content;
    },
  };
}
