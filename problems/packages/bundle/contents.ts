/**
 * The files of a package that can affect a contest, whether they are used or not. Stored contests have fingerprints of
 * exactly these. `../audiences/` decides what is distributed.
 */
import { FOLDERS, NOTES, ROOT_FILES, SETTINGS } from "../handed-out.ts";
import type { PackageTree } from "../tree.ts";

/** Paths inside the package, in bytewise order. */
export function bundledFiles(tree: PackageTree): string[] {
  const paths = [
    ...tree.list("").flatMap((entry) => (entry.type === "file" && ROOT_FILES.has(entry.name) ? [entry.path] : [])),
    ...tree.list("data").flatMap((entry) => (entry.type === "file" && SETTINGS.test(entry.path) ? [entry.path] : [])),
    ...FOLDERS.flatMap((folder) => tree.below(folder))
      .map((entry) => entry.path)
      .filter((path) => !(path.startsWith("data/") && NOTES.test(path))),
  ];
  return paths.sort();
}
