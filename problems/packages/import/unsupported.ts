/** Explains files that were meant as a package but cannot be read as one. */
import { basename } from "node:path";
import { headOf } from "./formats.ts";
import { usualForm } from "../misnamed.ts";

/** The magic bytes of other archives, and their offset. */
const ARCHIVES: readonly (readonly [name: string, at: number, mark: string])[] = [
  ["a RAR archive", 0, "Rar!"],
  ["a 7-Zip archive", 0, "7z\u00BC\u00AF"],
  ["a gzip archive", 0, "\u001F\u008B"],
  ["a bzip2 archive", 0, "BZh"],
  ["an XZ archive", 0, "\u00FD7zXZ"],
  ["a tar archive", 257, "ustar"],
];
const HEAD_BYTES = 512;
const SETTINGS = ["problem.yaml", "problem.xml", "task.yaml", "init.yml"];

/** Advice for a settings file whose name an editor, Windows or habit has changed. */
export function whyMisnamed(name: string): string | undefined {
  const meant = SETTINGS.find((each) => usualForm(each) === usualForm(name));
  if (meant === undefined || meant === name) return undefined;
  return `must be named ${meant}, in lower case and without another extension`;
}

/** Returns undefined if the file does not look like a package. */
export async function whyUnsupported(file: string): Promise<string | undefined> {
  const name = basename(file);
  const misnamed = whyMisnamed(name);
  if (misnamed !== undefined) return `"${name}" ${misnamed}`;
  if (/\.cdf$/i.test(name)) return `"${name}" is a contest of Lemon, which is not supported; import its data folder`;
  if (!/\.(?:zip|rar|7z|tar|t?gz|bz2|t?xz)$/i.test(name)) return undefined;
  const head = await headOf(file, HEAD_BYTES);
  const known = ARCHIVES.find(([, at, mark]) => head.startsWith(mark, at));
  if (known !== undefined) return `"${name}" is ${known[0]}: unpack it and use the folder`;
  if (head === "") return `"${name}" is empty: download it again`;
  if (/^\s*<(?:!doctype|html)/i.test(head))
    return `"${name}" is a web page, not a zip archive: you may have to log in to download it`;
  return `"${name}" is not a zip archive, or is incomplete: download it again`;
}
