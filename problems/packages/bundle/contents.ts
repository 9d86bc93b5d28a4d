/**
 * Which files of a problem package leave the organizer's machine. This is an allowlist, so whatever else an author
 * keeps with the problem (`submissions`, `generators`, `solution`, notes) is not distributed.
 */
import { FOLDERS, NOTES, ROOT_FILES, SETTINGS } from "../handed-out.ts";
import type { PackageTree } from "../tree.ts";

/** Paths inside the package of everything that contestants and judges need, in bytewise order. */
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
