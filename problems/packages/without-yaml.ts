/**
 * Recognizes packages that have no problem.yaml, which DOMjudge does not need.
 *
 * A *package* is a problem's folder in the ICPC's format, with its tests in `data/` and its solutions in
 * `submissions/`. `INI` is the name of DOMjudge's own file of settings. Any other folder of tests is imported as a
 * *plain* one.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { exists, ifMissing } from "../../system/files/index.ts";
import { INI } from "./domjudge-ini.ts";

/** A checker at the top of the folder. A package would ignore it, so such a folder is imported as a plain one. */
const LOOSE_CHECKER = /^(?:check(?:er)?|chk|interactor)\.(?:cpp|cc)$/i;

export async function isPackageWithoutYaml(folder: string): Promise<boolean> {
  return (await isIniPackage(folder)) || (await hasPackageFolders(folder));
}

/** DOMjudge's oldest packages have no `data` either, and are imported as plain tests. */
async function isIniPackage(folder: string): Promise<boolean> {
  return (await exists(join(folder, INI))) && (await exists(join(folder, "data")));
}

/**
 * Whether the solutions are sorted into folders and `data/secret` has tests. The two folders' names are not enough,
 * because a teacher's folder may have `data/1.in` and `submissions/ann.py`.
 */
export async function hasPackageFolders(folder: string): Promise<boolean> {
  const submissions = await readdir(join(folder, "submissions"), { withFileTypes: true }).catch(ifMissing([]));
  if (!submissions.some((entry) => entry.isDirectory())) return false;
  if ((await readdir(folder)).some((name) => LOOSE_CHECKER.test(name))) return false;

  const hidden = await readdir(join(folder, "data", "secret"), { recursive: true }).catch(ifMissing([]));
  return hidden.some((name) => name.endsWith(".in"));
}
